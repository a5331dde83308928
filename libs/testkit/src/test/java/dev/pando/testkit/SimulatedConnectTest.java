package dev.pando.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// [Cluster#connect] among simulated nodes that do not discover each other.
@Tag("slow")
final class SimulatedConnectTest {

    private static final int NODES = 5;

    @Test
    void concurrentConnectsAlongAnyTreeMakeOneCluster() {
        Simulation.seeds(20).forEach(seed -> {
            try (Simulation simulation = Simulation.of(seed)) {
                simulation.requireDiscovery();
                List<Cluster> all = IntStream.range(0, NODES)
                        .mapToObj(i -> simulation.join(simulation.start("n" + i, Protocols.none(), Resources.none())))
                        .toList();
                var random = simulation.random("tree");
                for (int i = 1; i < NODES; i++) {
                    Cluster from = all.get(random.nextInt(i));
                    var address = simulation.address("n" + i);
                    from.node().spawn(() -> from.connect(address, Duration.ofSeconds(10)));
                }

                simulation.runFor(Duration.ofSeconds(20));

                assertThat(all)
                        .allSatisfy(cluster -> assertThat(cluster.nodes()).hasSize(NODES - 1));
            }
        });
    }
}
