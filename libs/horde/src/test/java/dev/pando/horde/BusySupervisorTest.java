package dev.pando.horde;

import static dev.pando.horde.CounterNode.TIMEOUT;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.ChildSpec;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import dev.pando.testkit.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Load is no failure, and the costs of a supervisor grow neither with its age nor with its nodes.
@Tag("slow")
final class BusySupervisorTest {

    private Duration specTime = Duration.ZERO;
    private long bytes;

    private SimulatedNodes<DistributedSupervisor> start(int size, int workers) {
        var nodes = SimulatedNodes.start(
                Simulation.of(1), size, Protocols.of(CounterNode.Counter.class), Resources::none, (node, cluster) -> {
                    var supervisor =
                            DistributedSupervisor.of(cluster, "counters", Placement.quorum("n1", "n2", "n3"), id -> {
                                if (specTime.isPositive()) {
                                    Self.sleep(specTime);
                                }
                                return ChildSpec.of(id, new CounterNode.Counter());
                            });
                    node.start(Supervisor.of(Strategy.ONE_FOR_ONE, supervisor));
                    return supervisor;
                });
        nodes.runFor(ofSeconds(5));
        request(nodes, "old", workers);
        nodes.runFor(ofSeconds(2));
        return nodes;
    }

    private static void request(SimulatedNodes<DistributedSupervisor> nodes, String prefix, int workers) {
        var first = nodes.member("n1");
        nodes.run(
                first.node(),
                () -> IntStream.range(0, workers)
                        .forEach(i -> first.app().router().cast(prefix + i, new CounterNode.Work(Duration.ZERO))));
    }

    private static List<Pid> workersOf(TestCluster.Member<DistributedSupervisor> member) {
        return member.app().children().stream()
                .flatMap(child -> child.pid().stream())
                .filter(member.node()::isHere)
                .toList();
    }

    @Test
    void aLongFailoverStopsNoHealthyWorker() {
        try (var nodes = start(3, 150)) {
            var first = nodes.member("n1");
            List<Pid> healthy = workersOf(first);

            specTime = Duration.ofMillis(500);
            nodes.crash("n3");
            nodes.runFor(ofSeconds(90));

            assertThat(healthy).isNotEmpty().allMatch(first.node()::isAlive);
            assertThat(first.app().children())
                    .hasSize(150)
                    .allMatch(child -> child.pid().isPresent());
        }
    }

    @Test
    void aSupervisorWithABacklogStopsItsWorkersBeforeTheMajorityTakesThemOver() {
        try (var nodes = start(3, 30)) {
            var first = nodes.member("n1");
            List<Pid> running = workersOf(first);
            specTime = Duration.ofMillis(500);
            request(nodes, "new", 300);

            nodes.simulation().cut(List.of("n1"), List.of("n2", "n3"));
            assertThat(nodes.until(() -> nodes.member("n2").cluster().nodes().size() == 1, TIMEOUT))
                    .isTrue();
            nodes.runFor(first.app().quorum().orElseThrow().margin().minusSeconds(2));

            assertThat(running).isNotEmpty().noneMatch(first.node()::isAlive);
        }
    }

    @ParameterizedTest
    @CsvSource({"500, 5000", "2000, 1500"})
    void aCrashLoopBlocksNoFailover(int upMillis, int downMillis) {
        try (var nodes = start(3, 30)) {
            nodes.crash("n3");
            for (int i = 0; i < 8; i++) {
                nodes.runFor(Duration.ofMillis(downMillis));
                nodes.restart("n3");
                nodes.runFor(Duration.ofMillis(upMillis));
                nodes.crash("n3");
            }

            assertThat(workersOf(nodes.member("n1")).size()
                            + workersOf(nodes.member("n2")).size())
                    .isEqualTo(30);
        }
    }

    @Test
    void onlyVotersListTheWorkersOfOtherNodes() {
        assertThat(joinBytes(9)).isLessThan(2 * joinBytes(3));
    }

    private long joinBytes(int size) {
        try (var nodes = start(size, 400)) {
            bytes = 0;
            nodes.simulation().tap((_, to, frame) -> bytes += to.equals("n" + (size + 1)) ? frame.length : 0);
            nodes.addNode();
            nodes.runFor(ofSeconds(2));
            return bytes;
        }
    }

    @Test
    void aWorkerDoesNotGrowWithItsMoves() {
        try (var nodes = start(3, 1)) {
            nodes.simulation().tap((_, _, frame) -> bytes += frame.length);
            var first = nodes.member("n1");
            List<Long> costs = new ArrayList<>();
            for (int round = 0; round < 4; round++) {
                bytes = 0;
                nodes.run(
                        first.node(),
                        () -> IntStream.range(0, 40)
                                .forEach(i -> first.app().move("old0", NodeName.of("n" + (1 + i % 2)), TIMEOUT)));
                costs.add(bytes);
            }

            assertThat(costs.getLast()).isLessThan(costs.get(1) * 11 / 10);
        }
    }
}
