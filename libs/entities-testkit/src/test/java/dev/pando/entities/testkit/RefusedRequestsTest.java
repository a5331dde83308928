package dev.pando.entities.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.Ask;
import dev.pando.DeadLetter;
import dev.pando.Entity;
import dev.pando.EntityException;
import dev.pando.Pando;
import dev.pando.RefusedException;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.core.wire.WireException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A refusal changes nothing, and is the same in a unit test and on any node.
@Tag("slow")
final class RefusedRequestsTest {

    private static final Wallet ADA = new Wallet("ada");
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    /// No request or state has this type.
    record Shortfall(long cents) {}

    record Fee(long cents) {}

    record Wallet(String id) implements Entity<Wallet.Request, Long> {
        sealed interface Request extends Ask<Wallet, Void> {}

        record Add(long cents) implements Request {}

        record Tell(List<Long> amounts) implements Request {}

        record AddLater(long cents) implements Request {}

        record AskAda(long cents) implements Request {}

        record RefuseInFuture() implements Request {}

        record PayFee() implements Request {}

        record RefuseBadly(boolean generic) implements Request {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Request request, Long balance) {
            switch (request) {
                case Add(long cents) -> {
                    return Step.reply(request, add(balance, cents));
                }
                case PayFee _ -> {
                    return Step.reply(
                            request, add(balance, -Self.resource(Fee.class).cents()));
                }
                case Tell(List<Long> amounts) ->
                    amounts.forEach(cents -> effects().send(ADA, new Add(cents)));
                case AddLater(long cents) -> effects().setTimer("add", Duration.ZERO, new Add(cents));
                case AskAda(long cents) -> Pando.current().call(ADA, new Add(cents));
                case RefuseInFuture _ ->
                    CompletableFuture.failedFuture(new RefusedException("too little", new Shortfall(1)))
                            .join();
                case RefuseBadly(boolean generic) ->
                    throw new RefusedException("no", generic ? Optional.of(1) : Thread.currentThread());
            }
            return Step.reply(request, balance);
        }

        private long add(long balance, long cents) {
            if (balance + cents < 0) {
                effects().send(this, new Add(1_000_000));
                throw new RefusedException("too little", new Shortfall(-balance - cents));
            }
            return balance + cents;
        }
    }

    private final SimulatedEntities cluster = SimulatedEntities.start(1, NODES.size(), Wallet.class);

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void eachNodeGetsTheMessageAndTheValueAlsoThroughAnotherEntity() {
        for (String node : NODES) {
            assertRefused(5, () -> cluster.runOn(node, pando -> pando.call(new Wallet("bob"), new Wallet.AskAda(-5))));
            assertRefused(5, () -> cluster.runOn(node, pando -> pando.call(ADA, new Wallet.Add(-5))));
        }
        cluster.runFor(Duration.ofSeconds(1));
        assertThat(cluster.tables().rows()).isEmpty();
    }

    @Test
    void aFutureDoesNotHideARefusal() {
        assertRefused(1, () -> cluster.call(ADA, new Wallet.RefuseInFuture()));
    }

    @Test
    void anIdempotencyKeyRepeatsTheRefusalAfterAFailover() {
        assertRefused(5, () -> cluster.runOn("n1", pando -> pando.callOnce("key", ADA, new Wallet.Add(-5))));
        cluster.call(ADA, new Wallet.Add(10));
        String holder = cluster.nodeOf(ADA).orElseThrow();
        cluster.nodes().crash(holder);

        assertRefused(
                5,
                () -> cluster.runOn(
                        holder.equals("n1") ? "n2" : "n1", pando -> pando.callOnce("key", ADA, new Wallet.Add(-5))));
        assertThat(cluster.state(ADA)).isEqualTo(10);
    }

    @Test
    void refusedMessagesAndTimersAreDeadLettersAtOnceAndHoldNothingBack() {
        cluster.call(new Wallet("bob"), new Wallet.Tell(List.of(-5L, -6L, 20L)));
        cluster.call(ADA, new Wallet.AddLater(-100));
        cluster.runFor(Duration.ofSeconds(1));

        assertThat(cluster.state(ADA)).isEqualTo(20);
        List<DeadLetter> letters = cluster.callOn("n1", pando -> pando.deadLetters(0, 9));
        assertThat(letters).extracting(DeadLetter::name).containsOnly("Wallet/bob", "add");
        assertThat(letters)
                .hasSize(3)
                .allMatch(dead -> dead.attempts() == 1 && dead.error().contains("too little"));

        cluster.runOn("n1", pando -> letters.forEach(dead -> pando.retryDeadLetter(dead.number())));
        cluster.runFor(Duration.ofSeconds(1));
        assertThat(cluster.state(ADA)).isEqualTo(9);
    }

    @Test
    void refusedCallsAndSendsCountNoFailure() {
        cluster.call(ADA, new Wallet.Add(1));
        cluster.runOn(cluster.nodeOf(ADA).orElseThrow(), pando -> {
            pando.send(ADA, new Wallet.Add(-5));
            assertRefused(4, () -> pando.call(ADA, new Wallet.Add(-5)));
            assertThat(pando.runtime()
                            .counters()
                            .recent()
                            .figures(pando.node().host().clock().nanos()))
                    .hasSize(2)
                    .allMatch(figures -> figures.failures() == 0);
        });
    }

    @Test
    void aUnitTestGetsTheSameRefusalWithItsResources() {
        var wallet = EntityTester.of(ADA).withResource(new Fee(3));

        assertRefused(3, () -> wallet.call(new Wallet.PayFee()));
        assertThat(wallet.messages()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValueThatIsGenericOrNotSerializableFailsInAUnitTestToo(boolean generic) {
        assertThatThrownBy(() -> EntityTester.of(ADA).call(new Wallet.RefuseBadly(generic)))
                .isInstanceOf(WireException.class);
        assertThatThrownBy(() -> cluster.call(ADA, new Wallet.RefuseBadly(generic)))
                .isInstanceOf(EntityException.class)
                .hasMessageContaining("cannot send its refusal");
    }

    private static void assertRefused(long shortfall, Runnable call) {
        assertThatThrownBy(call::run)
                .hasMessage("too little")
                .isInstanceOfSatisfying(RefusedException.class, refusal -> {
                    assertThat(refusal.value(Fee.class)).isEmpty();
                    assertThat(refusal.value(Shortfall.class)).contains(new Shortfall(shortfall));
                });
    }
}
