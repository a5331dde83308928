package com.example.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.auction.Lot.Offer;
import com.example.auction.Lot.Status;
import dev.pando.RefusedException;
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
        auction.call(new Auction.Bid("ada", 500));
        assertThatThrownBy(() -> auction.call(new Auction.Bid("bob", 500))).isInstanceOf(RefusedException.class);

        assertThat(auction.state().offers()).containsExactly(new Offer("ada", 500));
    }

    @Test
    void theSellerCannotBid() {
        assertThatThrownBy(() -> auction.call(new Auction.Bid("sam", 500))).isInstanceOf(RefusedException.class);
    }

    @Test
    void theDeadlineEndsTheBiddingAndChargesTheHighestBidder() {
        auction.call(new Auction.Bid("ada", 500));
        auction.advance(DURATION);

        assertThatThrownBy(() -> auction.call(new Auction.Bid("bob", 900))).isInstanceOf(RefusedException.class);
        assertThat(auction.jobs()).containsExactly(new Auction.Payment("ada", "sam", 500));
    }

    @Test
    void aDeclinedPaymentPassesTheLotToTheNextBidder() {
        auction.call(new Auction.Bid("ada", 500));
        auction.call(new Auction.Bid("bob", 900));
        auction.advance(DURATION);

        auction.complete(new Auction.Payment("bob", "sam", 900), new Auction.Charged(false));
        auction.complete(new Auction.Payment("ada", "sam", 500), new Auction.Charged(true));

        assertThat(auction.state().status()).isEqualTo(Status.SOLD);
        assertThat(auction.state().offers()).containsExactly(new Offer("ada", 500));
    }

    @Test
    void aPaymentInDoubtChargesNobodyElseAndWaitsForAnOperator() {
        auction.call(new Auction.Bid("ada", 500));
        auction.call(new Auction.Bid("bob", 900));
        auction.advance(DURATION);

        auction.fail(new Auction.Payment("bob", "sam", 900), "timeout");
        auction.advance(Auction.RETENTION);
        assertThat(auction.state().status()).isEqualTo(Status.IN_DOUBT);
        assertThat(auction.jobs()).isEmpty();

        auction.call(new Auction.Charged(true));
        assertThat(auction.state().status()).isEqualTo(Status.SOLD);
    }

    @Test
    void aFinishedAuctionIsRemovedLater() {
        auction.advance(DURATION);
        assertThat(auction.state().status()).isEqualTo(Status.UNSOLD);

        auction.advance(Auction.RETENTION);
        assertThat(auction.exists()).isFalse();
    }
}
