package dev.pando.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Groups;
import dev.pando.core.ExitReason;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Large clusters that are partitioned into halves, or lose many nodes at once.
@Tag("slow")
final class ManyNodesTest {

    private static final String GROUP = "all";
    private static final Duration HEALED = Duration.ofSeconds(15);

    @Test
    void fiftyNodesAreOneClusterWithin15SecondsOfTheHeal() {
        assertOneAgain(50);
    }

    @Test
    @Tag("thorough")
    void twoHundredNodesAreOneClusterWithin15SecondsOfTheHeal() {
        assertOneAgain(200);
    }

    /// The simulation models the engine's detection time. `CrashDetectionIT` tests the real engine.
    @Test
    @Tag("thorough")
    void aHundredNodesDetectTenCrashesWithinHalfASecond() {
        try (var nodes =
                SimulatedNodes.start(Simulation.of(1), 100, Protocols.none(), Resources::none, (_, _) -> true)) {
            assertThat(nodes.until(nodes::isWhole, HEALED)).isTrue();

            // The oldest node and those next to it.
            List.copyOf(nodes.names().subList(0, 10)).forEach(nodes::crash);
            nodes.runFor(Duration.ofMillis(500));

            assertThat(nodes.alive())
                    .hasSize(90)
                    .allSatisfy(node -> assertThat(node.cluster().nodes()).hasSize(89));
        }
    }

    /// Each node has a member in one group, and lists those of all nodes.
    private static void assertOneAgain(int size) {
        try (SimulatedNodes<Groups> nodes =
                SimulatedNodes.start(Simulation.of(1), size, Protocols.none(), Resources::none, (node, cluster) -> {
                    Groups groups = Groups.start(cluster);
                    groups.join(GROUP, node.spawn(() -> Self.receive(ExitReason.class)));
                    return groups;
                })) {
            Simulation simulation = nodes.simulation();
            assertThat(simulation.until(() -> list(nodes, size), HEALED)).isTrue();

            List<String> half = nodes.names().subList(0, size / 2);
            nodes.partition(half);
            assertThat(simulation.until(() -> list(nodes, size / 2), Duration.ofSeconds(10)))
                    .as("each half lists its own members alone")
                    .isTrue();

            nodes.heal();
            assertThat(simulation.until(() -> nodes.isWhole() && list(nodes, size), HEALED))
                    .as("all nodes list all members again")
                    .isTrue();
        }
    }

    private static boolean list(SimulatedNodes<Groups> nodes, int members) {
        return nodes.alive().stream().allMatch(node -> node.app().members(GROUP).size() == members);
    }
}
