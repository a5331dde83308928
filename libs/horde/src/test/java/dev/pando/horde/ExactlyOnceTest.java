package dev.pando.horde;

import static dev.pando.horde.Wallets.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.pando.core.AnswerRetention;
import dev.pando.core.Call;
import dev.pando.core.Durability;
import dev.pando.core.DurableServer;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Ref;
import dev.pando.core.Resources;
import dev.pando.core.Step;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A request with an id is handled once, and its answer is kept for as long as that takes.
class ExactlyOnceTest {

    @AutoClose
    private final Wallets wallets = new Wallets();

    private final Node node = wallets.node();
    private final Router<String> router = wallets.router();

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    @Tag("slow")
    void aRetryBehindACrowdGetsItsFirstAnswer(String where) {
        String key = wallets.keyOn(where);
        var slow = wallets.begin(() -> router.call(key, new Wallet.AddSlowly(-1, Duration.ofSeconds(6)), TIMEOUT));
        wallets.nodes.runFor(Duration.ofSeconds(3));
        List<CompletableFuture<Object>> crowd = IntStream.range(0, 1_100)
                .mapToObj(i -> wallets.begin(() -> router.callOnce("k" + i, key, new Wallet.Add(i), TIMEOUT)))
                .toList();

        wallets.nodes.runFor(TIMEOUT);

        assertThat(slow).isCompletedWithValue(1);
        assertThat(crowd).allSatisfy(answer -> assertThat(answer.getNow("none")).isInstanceOf(Integer.class));
        assertThat(wallets.coins(key)).hasSize(1_101).doesNotHaveDuplicates();
    }

    @Test
    void anAnswerThatHasNotArrivedSurvivesACrashAndNewerAnswers() {
        Ref id = node.newRef();
        Duration repeats = Duration.ofMinutes(30);
        var slow = new Wallet.AddSlowly(0, Duration.ofSeconds(2));
        Pid first = wallets.call(() -> node.start(new Wallet("a", 2)));
        wallets.outcome(() -> node.callOnce(id, first, slow, Duration.ofSeconds(1), repeats));
        wallets.nodes.runFor(Duration.ofSeconds(5));

        Pid next = wallets.call(() -> node.start(new Wallet("a", 2)));
        wallets.nodes.runFor(Duration.ofMinutes(20));
        wallets.run(() ->
                IntStream.range(1, 9).forEach(i -> node.callOnce(node.newRef(), next, new Wallet.Add(i), TIMEOUT)));

        assertThat(wallets.outcome(() -> node.callOnce(id, next, slow, TIMEOUT)))
                .isEqualTo(1);
    }

    @Test
    void routedRequestsAndTimersDoNotDisplaceTheAnswersOfCallOnce() {
        Pid wallet = wallets.call(() -> node.start(new Wallet("a", 1)));
        Router<String> toIt = Router.to(node, (_, _) -> wallet);
        Ref timer = node.newRef();
        Callable<Integer> fire =
                () -> node.callOnce(timer, wallet, new Wallet.Add(0), TIMEOUT, TIMEOUT, AnswerRetention.QUEUED);

        wallets.run(() -> {
            assertThat(toIt.callOnce("key", "a", new Wallet.Add(1), TIMEOUT)).isEqualTo(1);
            assertThat(fire.call()).isEqualTo(2);
            IntStream.range(0, 5).forEach(_ -> toIt.call("a", new Wallet.Add(2), TIMEOUT));
            assertThat(toIt.callOnce("key", "a", new Wallet.Add(1), TIMEOUT)).isEqualTo(1);
            IntStream.range(0, 5).forEach(i -> toIt.callOnce("key " + i, "a", new Wallet.Add(3), TIMEOUT));
            assertThat(fire.call()).isEqualTo(2);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void answersThatHaveArrivedLeaveTheStore(String where) {
        String key = wallets.keyOn(where);

        wallets.run(() -> IntStream.range(0, 100).forEach(i -> router.call(key, new Wallet.Add(i), TIMEOUT)));

        assertThat(wallets.storedAnswers).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    @Tag("slow")
    void answersLeaveTheStoreAlsoIfTheServerNeverRunsForLong() {
        for (int i = 0; i < 10; i++) {
            wallets.run(() -> {
                Pid wallet = node.start(new Wallet("a"));
                Router.<String>to(node, (_, _) -> wallet).call("a", new Wallet.Add(1), TIMEOUT);
                node.stop(wallet, TIMEOUT);
            });
            wallets.nodes.runFor(Duration.ofMinutes(20));
        }

        assertThat(wallets.storedAnswers).hasSizeLessThanOrEqualTo(5);
    }

    @Test
    void aRoutedReadWritesNothingUnlessItHasAKey() {
        wallets.pid("a");
        int before = wallets.writes;

        wallets.run(() -> IntStream.range(0, 20).forEach(_ -> router.call("a", new Wallet.Read(), TIMEOUT)));
        assertThat(wallets.writes).isEqualTo(before);

        wallets.run(() -> router.callOnce("key", "a", new Wallet.Read(), TIMEOUT));
        assertThat(wallets.writes).isEqualTo(before + 1);
    }

    @Test
    void aRoutedReadIsNeverOlderThanAConfirmedChange() {
        wallets.pid("a");
        wallets.run(() -> node.call(node.start(new Wallet("a")), new Wallet.Add(7)));

        assertThat(wallets.coins("a")).containsExactly(7);
    }

    @Test
    void aChangeThatALaterCallbackMakesForAnOpenRequestIsNotMadeTwice() {
        Pid first = wallets.pid("a");
        var _ = wallets.begin(() -> router.call("a", new Wallet.AddLater(7), TIMEOUT));
        wallets.nodes.runFor(Duration.ofSeconds(1));

        wallets.run(() -> node.exit(first, ExitReason.killed()));
        wallets.nodes.runFor(TIMEOUT);

        assertThat(wallets.coins("a")).containsExactly(7);
    }

    @Test
    void aChangeWithWhichTheServerStopsUnansweredIsNotMadeTwice() {
        assertThat(wallets.outcome(() -> router.call("a", new Wallet.AddAndLeave(7), TIMEOUT)))
                .isInstanceOf(ExitReason.Timeout.class);

        assertThat(wallets.coins("a")).containsExactly(7);
    }

    @Test
    void aHandlerWhoseOwnCallFailsIsNotRetried() {
        Pid counter = wallets.pid("counter");

        assertThat(wallets.outcome(() -> router.call("a", new Wallet.CallNobody(counter), TIMEOUT)))
                .isInstanceOfSatisfying(
                        ExitReason.Crash.class,
                        crash -> assertThat(crash.message()).contains("nobody"));

        assertThat(wallets.coins("counter")).hasSize(1);
    }

    @Test
    void aQueuedRequestThatWasLeftOpenDoesNotBlockItsQueue() {
        Ref id = node.newRef();
        var leave = new Wallet.AddAndLeave(7);
        Callable<Integer> fire =
                () -> node.callOnce(id, node.start(new Wallet("a")), leave, TIMEOUT, TIMEOUT, AnswerRetention.QUEUED);
        assertThat(wallets.outcome(fire)).isInstanceOf(ExitReason.NoProcess.class);

        assertThat(wallets.outcome(fire)).isNull();

        assertThat(wallets.coins("a")).containsExactly(7);
    }

    @Test
    void aHandlerCannotDeleteItsOwnState() {
        Node own = wallets.simulation.start("own", Protocols.of(Wallet.class), Resources.of(wallets.store));

        wallets.simulation.run(
                own,
                () -> assertThatExceptionOfType(ExitException.class)
                        .isThrownBy(() -> own.call(own.start(new Wallet("a")), new Wallet.DeleteOwnState()))
                        .withMessageContaining("delete the state in terminate"));
    }

    /// A build that has dropped the request of [Printing], and the type of its answer.
    record Plain() implements DurableServer<Plain.Get, String> {
        record Get() implements Call<String> {}

        @Override
        public Durability durability() {
            return Durability.of("text");
        }

        @Override
        public String init() {
            return "lost";
        }

        @Override
        public Step<String> handle(Get get, String text) {
            return Step.reply(get, text, text);
        }
    }

    record Printing() implements DurableServer<Printing.Print, String> {
        record Print() implements Call<Paper> {}

        record Paper(String text) {}

        @Override
        public Durability durability() {
            return Durability.of("text");
        }

        @Override
        public String init() {
            return "stored";
        }

        @Override
        public Step<String> handle(Print print, String text) {
            return Step.reply(print, new Paper(text), text);
        }
    }

    @Test
    void anAnswerOfAnUnknownTypeFailsOnlyTheCallerThatAsksForIt() {
        Simulation simulation = wallets.simulation;
        Node older = simulation.start("older", Protocols.of(Printing.class), Resources.of(wallets));
        Node newer = simulation.start("newer", Protocols.of(Plain.class), Resources.of(wallets));
        Ref id = Ref.ofKey("print");
        simulation.run(older, () -> older.callOnce(id, older.start(new Printing()), new Printing.Print(), TIMEOUT));

        simulation.run(newer, () -> {
            Pid server = newer.start(new Plain());
            assertThatExceptionOfType(ExitException.class)
                    .isThrownBy(() -> newer.callOnce(id, server, new Plain.Get(), TIMEOUT))
                    .withMessageContainingAll("was handled before", "Paper");
            assertThat(newer.call(server, new Plain.Get())).isEqualTo("stored");
        });
    }
}
