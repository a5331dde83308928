package dev.pando.proof.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.internal.ClusterAccess;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.horde.Placement;
import dev.pando.horde.SupervisorOptions;
import dev.pando.horde.internal.SupervisorAccess;
import dev.pando.proof.simulate.OrdinaryWorker.Services;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import dev.pando.tools.TestEffort;
import java.time.Duration;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The [LimitCrossings]. They scale the largest message down, which the generated applications cannot do on the public
/// API.
@Tag("slow")
final class MoveLimitsTest {

    static LongStream seeds() {
        return Simulation.seeds(TestEffort.of(6, 200));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aMoveLosesNothingBelowItsLimitsAndCountsEachLossAbove(long seed) {
        Simulation simulation = Simulation.of(seed);
        Duration drain = Duration.ofSeconds(simulation.random("drain").nextInt(4, 21));
        var options = SupervisorOptions.of(
                        seed % 2 == 0 ? Placement.quorum("n1", "n2", "n3") : Placement.consistentHash())
                .drain(drain);
        try (var nodes = SimulatedNodes.start(
                simulation,
                3,
                Protocols.of(LimitProbe.class, LimitProbe.Result.class),
                Resources::none,
                (_, cluster) -> {
                    ClusterAccess.limitMessages(cluster, LimitCrossings.MESSAGE_BYTES_MAX);
                    return Services.start(cluster, options, Map.of());
                })) {
            nodes.runFor(Duration.ofSeconds(15));

            long lost = new LimitCrossings(nodes, "n1", "n2").run(drain);

            nodes.runFor(Duration.ofSeconds(2));
            assertThat(nodes.alive())
                    .extracting(
                            member -> SupervisorAccess.recentLosses(member.app().workers())
                                    .map(SupervisorAccess.Finding::count)
                                    .orElse(0L))
                    .containsOnly(lost);
        }
    }
}
