package dev.pando.observer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MonitorMetersTest {

    private static List<NodeName> peers(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> NodeName.of("n" + i)).toList();
    }

    private static long peersIn(SimpleMeterRegistry registry) {
        return registry.getMeters().stream()
                .map(meter -> meter.getId().getTag("peer"))
                .filter(peer -> peer != null)
                .distinct()
                .count();
    }

    /// Nodes of a large cluster come and go under new names, and each has several meters on each other one.
    @Test
    void theNumberOfMetersIsBounded() {
        try (Node node = Node.start("alpha")) {
            Cluster cluster = Cluster.of(node, () -> {
                throw new IllegalStateException("never joined");
            });
            SimpleMeterRegistry registry = new SimpleMeterRegistry();
            MonitorMeters meters = new MonitorMeters(cluster, registry, 3);

            meters.see(peers(0, 150), false);
            assertThat(peersIn(registry)).isEqualTo(MonitorMeters.PEERS_MAX);

            meters.see(peers(1_000, 1_002), false);
            assertThat(peersIn(registry)).isEqualTo(2);
        }
    }
}
