package com.example.auction;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.auction.Lot.Status;
import dev.pando.entities.testkit.SimulatedEntities;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Three nodes and their database, in virtual time.
class PaymentTest {

    private static final long SEED = 17;

    @Test
    void theHighestBidderWithFundsPaysOnceDespiteACrash() {
        try (var cluster = SimulatedEntities.start(SEED, 3, Auction.class, Account.class, Sales.class)) {
            Auction clock = new Auction("clock");
            cluster.call(new Account("ada"), new Account.Deposit(800));
            cluster.call(new Account("bob"), new Account.Deposit(100));
            cluster.call(clock, new Auction.Open("sam", "A clock", Duration.ofSeconds(10)));
            cluster.call(clock, new Auction.Bid("ada", 500));
            cluster.call(clock, new Auction.Bid("bob", 900));

            cluster.nodes().crash(cluster.nodeOf(clock).orElseThrow());
            cluster.runFor(Duration.ofSeconds(30));

            assertThat(cluster.call(clock, new Auction.Get()).status()).isEqualTo(Status.SOLD);
            assertThat(balance(cluster, "ada")).isEqualTo(300);
            assertThat(balance(cluster, "bob")).isEqualTo(100);
            assertThat(balance(cluster, "sam")).isEqualTo(500);
            Sales today = cluster.callOn(
                    cluster.nodeOf(clock).orElseThrow(),
                    pando -> pando.ids(Sales.class).findFirst().orElseThrow());
            assertThat(cluster.call(today, new Sales.Get())).isEqualTo(new Sales.Total(1, 500));
        }
    }

    private static long balance(SimulatedEntities cluster, String user) {
        return cluster.call(new Account(user), new Account.Get());
    }
}
