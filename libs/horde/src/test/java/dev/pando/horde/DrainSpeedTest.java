package dev.pando.horde;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.Behaviour;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.Handoff;
import dev.pando.core.NodeName;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Step;
import dev.pando.testkit.Regions;
import dev.pando.testkit.Setup;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A drain slows down for a target that falls behind, and not for slow workers or a distant region.
@Tag("slow")
final class DrainSpeedTest {
    private static final int WORKERS = 300;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Placement FIRST_NODE =
            (_, candidates) -> Optional.of(candidates.getFirst().node());
    private static final SupervisorOptions DEFAULTS = SupervisorOptions.of(FIRST_NODE);

    record Slow(int exportMillis, int restoreMillis) implements GenServer<Slow.Touch, Long>, Handoff<Long, Long> {
        record Touch() implements Cast {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Touch touch, Long state) {
            return Step.noReply(state);
        }

        @Override
        public Long export(Long state) {
            Self.sleep(Duration.ofMillis(exportMillis));
            return state;
        }

        @Override
        public Long restore(Long state, int version) {
            Self.sleep(Duration.ofMillis(restoreMillis));
            return state;
        }
    }

    @ParameterizedTest
    @CsvSource({"200, 0", "0, 200"})
    void slowCallbacksRunConcurrently(int exportMillis, int restoreMillis) {
        try (var nodes = start(Regions.none(), new Slow(exportMillis, restoreMillis), DEFAULTS)) {
            // A first round of exports shows how large the states are.
            assertThat(drain(nodes)).isLessThan(Duration.ofMillis(2L * exportMillis + restoreMillis + 100));
        }
    }

    @Test
    void aDrainToAnotherRegionTakesOneRoundTrip() {
        try (var nodes = start(Regions.threeContinents(), new Slow(0, 0), DEFAULTS)) {
            assertThat(drain(nodes)).isLessThan(Continents.ROUND_TRIP.multipliedBy(2));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void mostWorkersKeepRunningWhileTheirTargetStalls(boolean drainsAtShutdown) {
        SupervisorOptions options = drainsAtShutdown ? DEFAULTS : DEFAULTS.drain(Duration.ZERO);
        try (var nodes = start(Regions.none(), new Slow(0, 0), options)) {
            assertThat(suspendedDuringStall(nodes, 900)).isBetween(1L, 64L);
            assertThat(drain(nodes)).isLessThan(Duration.ofMillis(200));
        }
    }

    @Test
    void aStalledTargetHoldsUpNoMovesToAnother() {
        try (var nodes = start(Regions.none(), new Slow(0, 0), SupervisorOptions.of(Placement.consistentHash()))) {
            nodes.addNode();
            nodes.runFor(Duration.ofSeconds(3));
            DistributedSupervisor leaver = nodes.member("n1").app();
            LongSupplier onThird = () -> leaver.children().stream()
                    .filter(child -> child.owner().equals(NodeName.of("n3")))
                    .count();

            assertThat(suspendedDuringStall(nodes, 100)).isPositive();
            long duringStall = onThird.getAsLong();
            drain(nodes);

            assertThat(duringStall).isGreaterThan(64).isEqualTo(onThird.getAsLong());
        }
    }

    /// Restores its state through a pool that serves 100 workers a second.
    record Pooled() implements GenServer<Slow.Touch, Long>, Handoff<Long, Long> {
        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Slow.Touch touch, Long state) {
            return Step.noReply(state);
        }

        @Override
        public Long export(Long state) {
            return state;
        }

        @Override
        public Long restore(Long state, int version) {
            long now = Self.node().host().clock().nanos();
            long done = Self.resource(AtomicLong.class).updateAndGet(last -> Math.max(last, now) + 10_000_000);
            Self.sleep(Duration.ofNanos(done - now));
            return state;
        }
    }

    @Test
    void aRedistributionDoesNotOverrunATargetWhoseRestoresShareAPool() {
        int workers = 800;
        try (var nodes = start(Regions.none(), DEFAULTS)) {
            DistributedSupervisor first = nodes.member("n1").app();
            DistributedSupervisor second = nodes.member("n2").app();
            nodes.run(first.node(), () -> first.drain(TIMEOUT));
            startWorkers(nodes, new Pooled(), workers);
            nodes.run(first.node(), () -> first.undrain(TIMEOUT));
            nodes.runFor(Duration.ofSeconds(1));

            second.node().spawn(() -> second.redistribute(TIMEOUT));
            nodes.runFor(TIMEOUT);

            assertThat(second.children().stream()
                            .filter(child -> child.owner().equals(first.node().name()))
                            .count())
                    .isEqualTo(workers);
        }
    }

    private static long suspendedDuringStall(SimulatedNodes<DistributedSupervisor> nodes, int afterMillis) {
        DistributedSupervisor leaver = nodes.member("n1").app();
        nodes.pause("n2", Duration.ofSeconds(1));
        leaver.node().spawn(() -> leaver.drain(TIMEOUT));
        nodes.runFor(Duration.ofMillis(afterMillis));
        return leaver.children().stream()
                .filter(child -> child.state() == ChildState.HANDING_OVER)
                .count();
    }

    private static SimulatedNodes<DistributedSupervisor> start(
            Regions regions, Slow worker, SupervisorOptions options) {
        var nodes = start(regions, options);
        startWorkers(nodes, worker, WORKERS);
        return nodes;
    }

    private static SimulatedNodes<DistributedSupervisor> start(Regions regions, SupervisorOptions options) {
        var nodes = SimulatedNodes.start(
                Simulation.of(1),
                2,
                Setup.of(
                        Protocols.of(Slow.class, Pooled.class),
                        () -> Resources.of(AtomicLong.class, new AtomicLong(Long.MIN_VALUE)),
                        regions,
                        (_, cluster) -> DistributedSupervisor.start(cluster, "slow", options)));
        nodes.runFor(Duration.ofSeconds(3));
        return nodes;
    }

    private static void startWorkers(SimulatedNodes<DistributedSupervisor> nodes, Behaviour worker, int count) {
        DistributedSupervisor first = nodes.member("n1").app();
        for (int i = 0; i < count; i++) {
            ChildSpec spec = ChildSpec.of("w" + i, worker);
            first.node().spawn(() -> first.startOrGet(spec));
        }
        nodes.runFor(Duration.ofSeconds(1));
        assertThat(first.children()).hasSize(count);
    }

    private static Duration drain(SimulatedNodes<DistributedSupervisor> nodes) {
        DistributedSupervisor leaver = nodes.member("n1").app();
        var clock = leaver.node().host().clock();
        return nodes.call(leaver.node(), () -> {
            long start = clock.nanos();
            assertThat(leaver.drain(TIMEOUT)).isZero();
            return Duration.ofNanos(clock.nanos() - start);
        });
    }
}
