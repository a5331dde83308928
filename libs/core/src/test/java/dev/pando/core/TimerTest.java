package dev.pando.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.tools.Logs;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.slf4j.event.Level;

final class TimerTest {

    private static final Duration SOON = Duration.ofMillis(5);
    private static final Duration LATE = Duration.ofHours(1);

    @AutoClose
    private final Node node = Node.start("alpha");

    @Test
    void aMessageSentLaterArrivesOnce() {
        Steps.run(node, () -> {
            Self.sendAfter(SOON, "late");

            assertThat(Steps.next(String.class)).isEqualTo("late");
            assertThat(Self.receive(String.class, Steps.SHORT_WAIT)).isEmpty();
        });
    }

    @Test
    void aCancelledMessageDoesNotArrive() {
        Steps.run(node, () -> {
            Self.Timer timer = Self.sendAfter(Duration.ofMillis(20), "late");

            assertThat(timer.cancel()).isTrue();
            assertThat(timer.cancel()).isFalse();
            assertThat(Self.receive(String.class, Steps.SHORT_WAIT.multipliedBy(2)))
                    .isEmpty();
        });
    }

    @Test
    void cancellingReportsWhetherTheMessageWasSent() {
        Steps.run(node, () -> {
            Self.Timer timer = Self.sendAfter(SOON, "late");
            Steps.next(String.class);

            assertThat(timer.cancel()).isFalse();
        });
    }

    @Test
    void aNameIsResolvedWhenTheTimeHasCome() {
        Name later = new Name("later");
        CompletableFuture<Object> received = new CompletableFuture<>();
        node.sendAfter(Duration.ofMillis(50), later, "for whoever has the name then");

        node.start(new Receiver(received), later);

        assertThat(Steps.get(received, "message")).isEqualTo("for whoever has the name then");
    }

    /// Hands on whatever it is told.
    private record Receiver(CompletableFuture<Object> received) implements GenServer<String, Integer> {
        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(String message, Integer state) {
            received.complete(message);
            return Step.noReply(state);
        }
    }

    @Test
    void aMessageForAnotherProcessArrivesDuringTheShutdown() {
        CompletableFuture<Object> received = new CompletableFuture<>();
        Pid receiver = node.start(new Receiver(received));
        node.start(new SendsWhenItStops(receiver, received));

        node.close();

        assertThat(received).isCompletedWithValue("farewell");
    }

    private record SendsWhenItStops(Pid receiver, CompletableFuture<Object> received)
            implements GenServer<String, Integer> {
        @Override
        public Integer init() {
            Self.trapExits(true);
            return 0;
        }

        @Override
        public Step<Integer> handle(String message, Integer state) {
            return Step.noReply(state);
        }

        @Override
        public void terminate(ExitReason reason, Integer state) {
            Self.sendAfter(SOON, receiver, "farewell");
            Steps.get(received, "message");
        }
    }

    @Test
    void aMessageForNobodyIsNoFailure() {
        try (Logs logged = Logs.capture(Level.WARN, "dev.pando.core")) {
            node.sendAfter(Duration.ZERO, new Name("nobody"), "lost");
            Steps.run(node, () -> Self.sleep(Steps.SHORT_WAIT));

            assertThat(logged.with("alpha")).noneMatch(line -> line.contains("crashed"));
        }
    }

    @Test
    void anIntervalGoesOnUntilItIsCancelled() {
        Steps.run(node, () -> {
            Self.Timer timer = Self.sendEvery(SOON, "again");
            for (int i = 0; i < 5; i++) {
                assertThat(Steps.next(String.class)).isEqualTo("again");
            }

            assertThat(timer.cancel()).isTrue();
            assertThat(timer.cancel()).isFalse();
            while (Self.receive(String.class, Duration.ZERO).isPresent()) {
                // what was sent before
            }
            assertThat(Self.receive(String.class, Steps.SHORT_WAIT)).isEmpty();
        });
    }

    @Test
    void theFirstMessageOfAnIntervalComesAfterOneInterval() {
        Steps.run(node, () -> {
            Self.Timer timer = Self.sendEvery(LATE, "again");

            assertThat(Self.receive(String.class, Steps.SHORT_WAIT)).isEmpty();
            assertThat(timer.cancel()).isTrue();
        });
    }

    @Test
    void missedIntervalsAreLeftOut() {
        Hands hands = new Hands();
        try (Node slow = Node.start(NodeName.of("slow"), Protocols.none(), Resources.none(), hands.host())) {
            Steps.run(slow, () -> {
                Self.sendEvery(Duration.ofMillis(20), "again");
                hands.advance(Duration.ofSeconds(100), Thread.currentThread());

                assertThat(Steps.next(String.class)).isEqualTo("again");
                assertThat(Self.receive(String.class, Duration.ZERO)).isEmpty();
            });
        }
    }

    @Test
    void anIntervalEndsWithItsProcess() {
        CompletableFuture<Self.Timer> timer = new CompletableFuture<>();
        Pid pid = node.spawn(() -> timer.complete(Self.sendEvery(SOON, "again")));

        Steps.end(node, pid);
        Steps.until("the end of its timer", () -> !Steps.get(timer, "timer").cancel());
    }

    /// However a process ends, nothing is left that would keep it, or a message to it, in memory.
    @TestFactory
    Stream<DynamicTest> allTimersEndWithTheirProcess() {
        return Map.<String, BiConsumer<Node, Pid>>of(
                        "stopped", (on, pid) -> on.stop(pid, Steps.LIMIT),
                        "killed", (on, pid) -> on.exit(pid, ExitReason.killed()),
                        "crashed",
                                (on, pid) -> on.cast(pid, new Pliable.Tell((_, _) -> {
                                    throw new IllegalStateException("as it should");
                                })),
                        "ended by a link",
                                (on, pid) -> on.spawn(() -> {
                                    Self.link(pid);
                                    throw Self.exit(ExitReason.shutdown());
                                }))
                .entrySet()
                .stream()
                .map(way -> DynamicTest.dynamicTest(way.getKey(), () -> {
                    Roster roster = Roster.jvm();
                    try (Node on = Node.start(NodeName.of("on"), Protocols.none(), Resources.none(), roster.host())) {
                        Pid pid = on.start(new Pliable());
                        on.sendAfter(LATE, pid, "from elsewhere");
                        on.call(pid, new Pliable.Ask((ask, state) -> {
                            Self.sendAfter(LATE, "later");
                            Self.sendAfter(LATE, Self.pid(), "later");
                            Self.sendEvery(LATE, "again");
                            Self.idleAfter(LATE);
                            return Step.reply(ask, state, state);
                        }));
                        assertThat(roster.timers()).hasValueGreaterThanOrEqualTo(4);

                        way.getValue().accept(on, pid);

                        Steps.until(
                                "the end of all timers", () -> roster.timers().get() == 0);
                        assertThat(on.sendAfter(LATE, pid, "for nobody").cancel())
                                .isFalse();
                    }
                }));
    }

    @Test
    void anIntervalOfNoTimeIsRefused() {
        Steps.run(node, () -> {
            assertThatThrownBy(() -> Self.sendEvery(Duration.ZERO, "again"))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("PT0S");
            assertThatThrownBy(() -> Self.sendEvery(SOON.negated(), "again"))
                    .isInstanceOf(IllegalArgumentException.class);
        });
    }

    @Test
    void aWaitEndsAtItsDeadlineAfterManyThatEndedEarly() {
        Steps.run(node, () -> {
            Pid self = Self.pid();
            for (int i = 0; i < 1000; i++) {
                Self.send(self, i);
                assertThat(Self.receive(Integer.class, Steps.LIMIT)).contains(i);
            }
            long before = System.nanoTime();

            assertThat(Self.receive(Integer.class, Steps.SHORT_WAIT)).isEmpty();

            assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThanOrEqualTo(Steps.SHORT_WAIT);
        });
    }

    @Test
    void theTimerOfAnEarlierWaitIsSetAgainForTheCurrentOne() {
        Steps.run(node, () -> {
            Self.send(Self.pid(), "first");
            assertThat(Self.receive(String.class, Steps.SHORT_WAIT)).contains("first");

            assertThat(Self.receive(String.class, Steps.SHORT_WAIT.multipliedBy(2)))
                    .isEmpty();
            assertThat(Self.receive(String.class, SOON)).isEmpty();
        });
    }

    /// Counts its ticks, which are not part of its protocol.
    record Cleaner(CompletableFuture<Integer> third) implements GenServer<Cast, Integer> {

        record Tick() implements Notice {}

        @Override
        public Integer init() {
            Self.sendEvery(SOON, new Tick());
            return 0;
        }

        @Override
        public Step<Integer> handleInfo(Signal signal, Integer rounds) {
            int next = signal instanceof Tick ? rounds + 1 : rounds;
            if (next == 3) {
                third.complete(next);
            }
            return Step.noReply(next);
        }

        @Override
        public Step<Integer> handle(Cast message, Integer rounds) {
            return Step.noReply(rounds);
        }
    }

    @Test
    void aServerHandlesAPeriodicNoticeOutsideItsProtocol() {
        Cleaner cleaner = new Cleaner(new CompletableFuture<>());

        node.start(cleaner);

        assertThat(Steps.get(cleaner.third(), "third tick")).isEqualTo(3);
    }
}
