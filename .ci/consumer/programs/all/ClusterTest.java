import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.pando.cluster.Cluster;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.testkit.Setup;
import dev.pando.testkit.SimulatedCluster;
import dev.pando.testkit.TestCluster;

class ClusterTest implements Setup<Cluster> {

    @Override
    public Protocols protocols() {
        return Protocols.of();
    }

    @Override
    public Cluster boot(Node node, Cluster cluster) {
        return cluster;
    }

    @SimulatedCluster(nodes = 3, seeds = 1)
    void threeNodesMeet(TestCluster<Cluster> cluster) {
        assertEquals(3, cluster.alive().size());
    }
}
