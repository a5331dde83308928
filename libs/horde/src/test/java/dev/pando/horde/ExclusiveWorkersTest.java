package dev.pando.horde;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Behaviour;
import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.Down;
import dev.pando.core.ExclusiveHandoff;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Registration;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.tools.Logs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/// A worker that holds something exclusive keeps its state and its messages through a move.
@Tag("slow")
final class ExclusiveWorkersTest {

    /// The cause of a session's end.
    enum Release {
        TERMINATE,
        HELPER,
        MONITOR
    }

    sealed interface Message {}

    record Add() implements Message, Cast {}

    record Count() implements Message, Call<Integer> {}

    static final class Provider {
        final List<String> events = new ArrayList<>();
        final Set<String> brokenNodes = new HashSet<>();
        Release release = Release.TERMINATE;
        Duration delay = Duration.ZERO;
        Duration cleanup = Duration.ZERO;
        Duration roundTrip = Duration.ZERO;
        private long freeNanos = Long.MIN_VALUE;

        void logIn() {
            if (Self.node().host().clock().nanos() < freeNanos) {
                events.add("refused");
                throw new IllegalStateException("logged in already");
            }
            freeNanos = Long.MAX_VALUE;
            events.add("in " + Self.node().name().name());
        }

        void logOut() {
            freeNanos = Self.node().host().clock().nanos() + delay.toNanos();
            events.add("out");
        }
    }

    record Helper() implements GenServer<Add, Provider> {
        @Override
        public Provider init() {
            Self.trapExits(true);
            assertThat(Self.resource(HordeRegistry.class).register("helper", Self.pid(), 0))
                    .isInstanceOf(Registration.Registered.class);
            return Self.resource(Provider.class);
        }

        @Override
        public Step<Provider> handle(Add add, Provider provider) {
            return Step.noReply(provider);
        }

        @Override
        public void terminate(ExitReason reason, Provider provider) {
            Self.sleep(ofSeconds(1));
            provider.logOut();
        }
    }

    interface Counter extends GenServer<Message, Integer>, Handoff.AsIs<Integer> {
        @Override
        default Integer init() {
            return open(0);
        }

        @Override
        default Integer restore(Integer count, int version) {
            Self.sleep(Self.resource(Provider.class).roundTrip);
            if (Self.resource(Provider.class)
                    .brokenNodes
                    .contains(Self.node().name().name())) {
                throw new IllegalStateException("a broken build");
            }
            return open(count);
        }

        default int open(int count) {
            return count;
        }

        @Override
        default Step<Integer> handle(Message message, Integer count) {
            return message instanceof Count call ? Step.reply(call, count, count) : Step.noReply(count + 1);
        }
    }

    interface Gateway extends Counter {
        @Override
        default int open(int count) {
            Provider provider = Self.resource(Provider.class);
            provider.logIn();
            Pid owner = Self.pid();
            switch (provider.release) {
                case TERMINATE -> {}
                case HELPER -> Self.startLink(new Helper());
                case MONITOR ->
                    Self.spawn(() -> {
                        var _ = Self.monitor(owner);
                        var _ = Self.receive(Down.class);
                        provider.logOut();
                    });
            }
            return count;
        }

        @Override
        default void terminate(ExitReason reason, Integer count) {
            Provider provider = Self.resource(Provider.class);
            if (provider.release == Release.TERMINATE) {
                provider.logOut();
            }
            Self.sleep(provider.cleanup);
        }
    }

    record HoldsNothing() implements Counter {}

    record DeclaredCounter() implements Counter, ExclusiveHandoff<Integer, Integer> {}

    record Undeclared() implements Gateway {}

    record Declared() implements Gateway, ExclusiveHandoff<Integer, Integer> {}

    private final Provider provider = new Provider();

    /// Starts a worker that gets 100 casts by its latest pid within 20 s.
    private OneWorker start(Behaviour behaviour) {
        var worker = new OneWorker(behaviour, provider);
        var sender = worker.nodes.member("n2");
        sender.node().spawn(() -> {
            Pid latest = sender.app().lookup(OneWorker.ID).orElseThrow();
            for (int i = 0; i < 100; i++) {
                latest = sender.app().lookup(OneWorker.ID).orElse(latest);
                Self.cast(latest, new Add());
                Self.sleep(ofMillis(200));
            }
        });
        worker.nodes.runFor(ofMillis(1_900));
        return worker;
    }

    private static int finalCount(OneWorker worker) {
        worker.nodes.runFor(ofSeconds(20));
        return worker.call(new Count());
    }

    @ParameterizedTest
    @CsvSource({"TERMINATE, 0", "TERMINATE, 3600", "HELPER, 0", "MONITOR, 0"})
    void aDeclaredWorkerEndsBeforeItsRestore(Release release, int cleanupSeconds) {
        provider.release = release;
        provider.cleanup = ofSeconds(cleanupSeconds);
        try (OneWorker worker = start(new Declared())) {
            assertThat(worker.move()).isTrue();

            assertThat(finalCount(worker)).isEqualTo(100);
            assertThat(provider.events).containsExactly("in n1", "out", "in n2");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false, TERMINATE, 0",
        "false, TERMINATE, 12000",
        "false, HELPER, 50",
        "false, MONITOR, 50",
        "true, TERMINATE, 12000"
    })
    void aShutdownRetriesUntilTheSessionIsReleased(boolean isDeclared, Release release, int delayMillis) {
        provider.release = release;
        provider.delay = ofMillis(delayMillis);
        try (OneWorker worker = start(isDeclared ? new Declared() : new Undeclared())) {
            assertThat(worker.shutDown()).isLessThan(provider.delay.plusSeconds(2));

            assertThat(finalCount(worker)).isEqualTo(100);
            assertThat(provider.events).containsOnlyOnce("out").endsWith("in n2");
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void failedRestoresCostNoStateInWhateverOrderTheirClaimsArrive(int seed) {
        var random = new SplittableRandom(seed);
        List<String> names = List.of("n1", "n2", "n3", "n4").subList(0, random.nextInt(3, 5));
        provider.brokenNodes.addAll(names.subList(1, names.size()));
        provider.brokenNodes.remove(names.get(random.nextInt(1, names.size())));
        provider.roundTrip = ofMillis(random.nextInt(300));
        provider.delay = ofMillis(random.nextInt(600));
        try (var worker = new OneWorker(random.nextBoolean() ? new Declared() : new HoldsNothing(), provider)) {
            names.stream().skip(2).forEach(_ -> worker.nodes.addNode());
            worker.nodes.runFor(ofSeconds(3));
            worker.cast(new Add());
            for (String from : names) {
                names.stream()
                        .filter(to -> !to.equals(from) && random.nextBoolean())
                        .forEach(to -> worker.nodes.simulation().slow(from, to, ofMillis(random.nextInt(800))));
            }

            worker.shutDown();

            assertThat(finalCount(worker)).isOne();
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, 40);
    }

    @Test
    void aLateReleaseDoesNotBlameTheBuild() {
        provider.delay = ofSeconds(5);
        try (OneWorker worker = start(new Declared());
                Logs logged = Logs.capture(Level.WARN, "dev.pando")) {
            worker.shutDown();

            assertThat(provider.events).contains("refused");
            assertThat(logged.with("this build")).isEmpty();
        }
    }

    @Test
    void aWorkerWhoseTargetStopsTooIsRestoredForItsLastTerminate() {
        provider.delay = ofSeconds(2);
        try (var worker = new OneWorker(new Declared(), provider)) {
            for (String name : List.of("n1", "n2")) {
                Node node = worker.nodes.member(name).node();
                var _ = node.host().scheduler().start("main", node::close);
            }
            worker.nodes.runFor(ofSeconds(10));

            assertThat(provider.events).containsSubsequence("in n1", "out", "refused", "in n1");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8})
    void aFailedMoveRestoresAtHome(int delaySeconds) {
        provider.brokenNodes.add("n2");
        provider.delay = ofSeconds(delaySeconds);
        try (OneWorker worker = start(new Declared())) {
            Pid old = worker.on("n1", workers -> workers.lookup(OneWorker.ID)).orElseThrow();

            assertThat(worker.move()).isFalse();

            assertThat(finalCount(worker)).isEqualTo(100);
            assertThat(provider.events).containsOnlyOnce("out").endsWith("in n1");
            assertThat(worker.nodes.member("n1").node().isAlive(old)).isFalse();
        }
    }

    @Test
    void anUndeclaredWorkerKeepsItsProcessWhenAMoveFails() {
        try (OneWorker worker = start(new Undeclared())) {
            assertThat(worker.move()).isFalse();

            assertThat(finalCount(worker)).isEqualTo(100);
            assertThat(provider.events).containsExactly("in n1", "refused");
        }
    }

    @Test
    void aDrainThatCannotEvenStartTheWorkerKeepsItsState() {
        provider.delay = ofSeconds(8);
        try (OneWorker worker = start(new Undeclared())) {
            int left = worker.on("n1", workers -> workers.drain(ofSeconds(5)));

            assertThat(left).isOne();
            assertThat(finalCount(worker)).isEqualTo(100);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 16", "false, 1"})
    void aStateThatNoNodeRestoresCostsNoLaterMessage(boolean holdsSession, int secondsMax) {
        provider.brokenNodes.add("n2");
        try (OneWorker worker = start(holdsSession ? new Undeclared() : new HoldsNothing())) {
            assertThat(worker.shutDown()).isLessThan(ofSeconds(secondsMax));

            assertThat(finalCount(worker)).isEqualTo(90);
        }
    }

    @Test
    void aBrokenBuildHaltsUntilItCanRestore() {
        provider.brokenNodes.add("n3");
        try (Logs logged = Logs.capture(Level.INFO, "dev.pando");
                OneWorker worker = start(new DeclaredCounter())) {
            for (int i = 0; i < 40; i++) {
                ChildSpec spec = ChildSpec.of("further" + i, new DeclaredCounter());
                worker.on("n1", workers -> workers.startOrGet(spec));
            }
            worker.nodes.addNode();
            worker.nodes.runFor(ofSeconds(3));

            worker.shutDown();

            assertThat(finalCount(worker)).isEqualTo(100);
            assertThat(logged.with("does not get ready"))
                    .singleElement()
                    .asString()
                    .contains("n3");
            provider.brokenNodes.clear();
            worker.nodes.runFor(ofSeconds(10));
            assertThat(logged.with("takes workers of")).hasSize(1);
            assertThat(logged.with("lost state")).isEmpty();
        }
    }

    @Test
    void terminateEndsTheRetries() {
        provider.brokenNodes.add("n2");
        try (OneWorker worker = start(new Declared())) {
            var old = worker.nodes.member("n1").node();
            var _ = old.host().scheduler().start("main", old::close);
            worker.nodes.runFor(ofSeconds(1));

            boolean hasEnded = worker.on("n2", workers -> workers.terminate(OneWorker.ID, ofSeconds(5)));
            worker.nodes.runFor(ofSeconds(30));

            assertThat(hasEnded).isTrue();
            assertThat(worker.nodes.member("n2").app().children()).isEmpty();
        }
    }
}
