package com.example.auction;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.auction.Lot.Offer;
import com.example.auction.Lot.Status;
import dev.pando.entities.testkit.EntityTester;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// One handler, without Spring or a node.
class AuctionTest {

    private static final Duration DURATION = Duration.ofMinutes(5);

    private final EntityTester<Auction, Auction.Request, Lot> auction = EntityTester.of(new Auction("clock"));

    @BeforeEach
    void open() {
        auction.call(new Auction.Open("sam", "A clock", DURATION));
    }

    @Test
    void aBidMustExceedThePrice() {
        assertThat(auction.call(new Auction.Bid("ada", 500))).isInstanceOf(Auction.Accepted.class);
        assertThat(auction.call(new Auction.Bid("bob", 500))).isInstanceOf(Auction.Refused.class);

        assertThat(auction.state().offers()).containsExactly(new Offer("ada", 500));
    }

    @Test
    void theSellerCannotBid() {
        assertThat(auction.call(new Auction.Bid("sam", 500))).isInstanceOf(Auction.Refused.class);
    }

    @Test
    void theDeadlineEndsTheBiddingAndChargesTheHighestBidder() {
        auction.call(new Auction.Bid("ada", 500));
        auction.advance(DURATION);

        assertThat(auction.call(new Auction.Bid("bob", 900))).isInstanceOf(Auction.Refused.class);
        assertThat(auction.messages())
                .containsExactly(new EntityTester.Message(new Account("ada"), new Account.Charge("clock", "sam", 500)));
    }

    @Test
    void aFinishedAuctionIsRemovedLater() {
        auction.advance(DURATION);
        assertThat(auction.state().status()).isEqualTo(Status.UNSOLD);

        auction.advance(Auction.RETENTION);
        assertThat(auction.exists()).isFalse();
    }
}
