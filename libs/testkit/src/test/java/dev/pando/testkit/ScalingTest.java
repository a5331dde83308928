package dev.pando.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cluster.NodeDown;
import dev.pando.core.Cast;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Adding nodes to a cluster under test, and shutting them down gracefully.
final class ScalingTest {

    private static final Duration BOUND = Duration.ofSeconds(60);

    private final List<String> terminated = new ArrayList<>();

    /// Takes three seconds to stop.
    private record Slow(List<String> terminated) implements GenServer<Cast, Integer> {
        @Override
        public Integer init() {
            return 0;
        }

        @Override
        public Step<Integer> handle(Cast message, Integer state) {
            return Step.noReply(state);
        }

        @Override
        public void terminate(ExitReason reason, Integer state) {
            Self.sleep(Duration.ofSeconds(3));
            terminated.add(Self.node().name().name());
        }
    }

    private SimulatedNodes<Boolean> start(long seed, int count) {
        return SimulatedNodes.start(Simulation.of(seed), count, Protocols.none(), Resources::none, (node, _) -> {
            if (node.name().name().equals("n5")) {
                throw new IllegalStateException("no licence");
            }
            node.start(new Slow(terminated));
            return true;
        });
    }

    @Test
    void anAddedNodeHasBootedAndJoins() {
        try (var nodes = start(1, 2)) {
            assertThat(nodes.addNode().isUp()).isTrue();

            nodes.converge(BOUND, Verdict::sound);
            assertThat(nodes.names()).containsExactly("n1", "n2", "n3");
            assertThat(nodes.member("n1").cluster().nodes()).hasSize(2);
        }
    }

    @Test
    void aFailedBootOfAnAddedNodeFailsTheTest() {
        try (var nodes = start(1, 4)) {
            assertThatThrownBy(nodes::addNode)
                    .isInstanceOf(SimulationFailure.class)
                    .hasMessageContaining("no licence");
        }
    }

    @Test
    void aGracefulShutdownRunsTerminateAndLeavesTheCluster() {
        try (var nodes = start(1, 2)) {
            List<NodeDown> downs = new ArrayList<>();
            var first = nodes.member("n1");
            first.node().spawn(() -> {
                first.cluster().monitorNodes(Self.pid());
                downs.add(Self.receive(NodeDown.class));
            });

            nodes.shutDown("n2");

            assertThat(terminated).containsExactly("n2");
            nodes.converge(BOUND, Verdict::sound);
            assertThat(downs).extracting(NodeDown::reason).containsExactly(NodeDown.Reason.LEFT);
        }
    }

    @Test
    void aNodeThatWasShutDownStaysDownThroughFaultsUntilItIsRestarted() {
        Simulation.seeds(10).forEach(seed -> {
            try (var nodes = start(seed, 3)) {
                nodes.shutDown("n1");
                nodes.faults(6, Duration.ofSeconds(10));
                nodes.heal();
                nodes.converge(BOUND, Verdict::sound);
                assertThat(nodes.alive()).extracting(TestCluster.Member::name).containsExactly("n2", "n3");

                nodes.restart("n1");

                nodes.converge(BOUND, Verdict::sound);
                assertThat(nodes.member("n1").cluster().nodes()).hasSize(2);
            }
        });
    }

    @Test
    void aCrashCutsAShutdownShort() {
        try (var nodes = start(1, 2)) {
            nodes.simulation().after(Duration.ofSeconds(1), () -> nodes.crash("n2"));

            nodes.shutDown("n2");

            nodes.converge(BOUND, Verdict::sound);
            assertThat(terminated).isEmpty();
        }
    }
}
