package dev.pando.testkit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.NodeDown;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Regions over JGroups.
@Tag("thorough")
@Execution(ExecutionMode.CONCURRENT)
final class RealRegionsIT {

    private static final NodeName N1 = NodeName.of("n1");
    private static final NodeName N3 = NodeName.of("n3");

    private static RealNodes<Cluster> start(int count, Queue<NodeDown> downs) {
        Regions regions = Regions.threeContinents();
        return RealNodes.start(1, count, Setup.of(Protocols.of(), Resources::none, regions, (node, cluster) -> {
            cluster.monitorNodes(node.spawn(() -> {
                while (true) {
                    downs.add(Self.receive(NodeDown.class));
                }
            }));
            return cluster;
        }));
    }

    @Test
    void aPartitionWithinTheCrossRegionTimeoutLosesNothingAndALongerOneIsDetected() {
        Queue<NodeDown> downs = new ConcurrentLinkedQueue<>();
        Queue<String> received = new ConcurrentLinkedQueue<>();
        try (RealNodes<Cluster> nodes = start(6, downs)) {
            Cluster first = nodes.member("n1").app();
            Pid far = nodes.member("n3").node().spawn(() -> received.add(Self.receive(String.class)));
            assertThat(nodes.until(() -> first.roundTrip(N3).isPresent(), ofSeconds(10)))
                    .isTrue();
            assertThat(first.roundTrip(N3).orElseThrow()).isGreaterThanOrEqualTo(ofMillis(200));

            nodes.partitionRegion("ap");
            first.node().send(far, "meanwhile");
            nodes.runFor(ofSeconds(11));
            assertThat(received).isEmpty();
            nodes.heal();
            assertThat(nodes.until(() -> !received.isEmpty(), ofSeconds(10))).isTrue();
            nodes.runFor(ofSeconds(3));
            assertThat(downs).isEmpty();

            // The time that a quorum's margin allows for the detection.
            nodes.partitionRegion("ap");
            assertThat(nodes.until(() -> downs.size() >= 2 * 2 * 4, ofSeconds(21)))
                    .isTrue();
            assertThat(nodes.member("n6").app().nodes()).containsExactly(N3);
            assertThat(first.nodes()).hasSize(3);

            nodes.heal();
            assertThat(nodes.until(nodes::isWhole, ofSeconds(30))).isTrue();
        }
    }

    @Test
    void aSilentNodeIsLostInItsOwnRegionAfterTheShortTimeoutWhereverTheCoordinatorIs() {
        try (RealNodes<Cluster> nodes = start(6, new ConcurrentLinkedQueue<>())) {
            Cluster neighbour = nodes.member("n6").app();

            nodes.partition(List.of("n3"));

            assertThat(nodes.until(() -> !neighbour.nodes().contains(N3), ofSeconds(10)))
                    .isTrue();
            assertThat(neighbour.nodes()).contains(N1);
            assertThat(nodes.member("n1").app().nodes()).contains(N3);
        }
    }
}
