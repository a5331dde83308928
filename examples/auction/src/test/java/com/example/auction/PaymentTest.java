package com.example.auction;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.auction.Lot.Status;
import dev.pando.entities.testkit.EntityTester;
import dev.pando.entities.testkit.SimulatedEntities;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Three nodes and their database, in virtual time.
class PaymentTest {

    private static final long SEED = 17;

    @Test
    void theHighestBidderWithFundsPaysOnceDespiteACrash() {
        try (var cluster = start(new PaymentProvider())) {
            Auction clock = new Auction("clock");
            cluster.call(new Account("ada"), new Account.Deposit(800));
            cluster.call(new Account("bob"), new Account.Deposit(100));
            cluster.call(clock, new Auction.Open("sam", "A clock", Duration.ofSeconds(10)));
            cluster.call(clock, new Auction.Bid("ada", 500));
            cluster.call(clock, new Auction.Bid("bob", 900));

            cluster.nodes().crash(cluster.nodeOf(clock).orElseThrow());
            cluster.runFor(Duration.ofSeconds(30));

            assertThat(cluster.state(clock).status()).isEqualTo(Status.SOLD);
            assertThat(balance(cluster, "ada")).isEqualTo(300);
            assertThat(balance(cluster, "bob")).isEqualTo(100);
            assertThat(balance(cluster, "sam")).isEqualTo(500);
            Sales today = cluster.callOn(
                    cluster.nodeOf(clock).orElseThrow(),
                    pando -> pando.ids(Sales.class).findFirst().orElseThrow());
            assertThat(cluster.state(today)).isEqualTo(new Sales.Total(1, 500));
        }
    }

    @Test
    void aRetryAfterALostAnswerPaysOnce() {
        var attempts = new AtomicInteger();
        var unreliable = new PaymentProvider() {
            @Override
            boolean pay(String idempotencyKey, String buyer, String seller, long cents) {
                boolean paid = super.pay(idempotencyKey, buyer, seller, cents);
                if (attempts.incrementAndGet() == 1) {
                    throw new IllegalStateException("the answer is lost");
                }
                return paid;
            }
        };
        try (var cluster = start(unreliable)) {
            Auction clock = new Auction("clock");
            cluster.call(new Account("ada"), new Account.Deposit(2000));
            cluster.call(clock, new Auction.Open("sam", "A clock", Duration.ofSeconds(10)));
            cluster.call(clock, new Auction.Bid("ada", 500));

            cluster.runFor(Duration.ofSeconds(15));

            assertThat(attempts).hasValue(2);
            assertThat(cluster.state(clock).status()).isEqualTo(Status.SOLD);
            assertThat(balance(cluster, "ada")).isEqualTo(1500);
        }
    }

    @Test
    void aChargeOfAnEarlierVersionIsStillAnswered() {
        var account = EntityTester.of(new Account("ada"));
        account.call(new Account.Deposit(800));
        account.call(new Account.Charge("clock", "sam", 500));
        account.call(new Account.Charge("vase", "sam", 500));

        assertThat(account.state()).isEqualTo(300);
        assertThat(account.messages())
                .containsExactly(
                        new EntityTester.Message(new Auction("clock"), new Auction.Charged(true)),
                        new EntityTester.Message(new Account("sam"), new Account.Deposit(500)),
                        new EntityTester.Message(new Auction("vase"), new Auction.Charged(false)));
    }

    private static SimulatedEntities start(PaymentProvider provider) {
        return SimulatedEntities.start(
                SEED, 3, builder -> builder.resource(provider), Auction.class, Account.class, Sales.class);
    }

    private static long balance(SimulatedEntities cluster, String user) {
        return cluster.state(new Account(user));
    }
}
