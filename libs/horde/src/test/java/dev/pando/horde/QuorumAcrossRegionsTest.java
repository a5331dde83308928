package dev.pando.horde;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.horde.GroupRouterTest.Clerk;
import dev.pando.testkit.Regions;
import dev.pando.testkit.Setup;
import dev.pando.testkit.SimulatedCluster;
import dev.pando.testkit.SimulatedNodes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// A quorum with the default margin, whose voters are in three regions.
@Tag("slow")
class QuorumAcrossRegionsTest implements Setup<DistributedSupervisor> {

    private static final String ID = "clerk";

    @Override
    public Protocols protocols() {
        return Protocols.of(Clerk.class);
    }

    @Override
    public Regions regions() {
        return Regions.threeContinents();
    }

    @Override
    public DistributedSupervisor boot(Node node, Cluster cluster) {
        return DistributedSupervisor.start(
                cluster, "clerks", Placement.quorum(NodeName.of("n1"), NodeName.of("n2"), NodeName.of("n3")));
    }

    /// The worst case: the owner's timeout begins only when the others have dropped it and stop their heartbeats.
    @SimulatedCluster(seeds = 5)
    void theMarginCoversAnOwnerThatDetectsAOneWayPartitionLast(SimulatedNodes<DistributedSupervisor> nodes) {
        Pid first = start(nodes);
        String owner = first.node().name();
        List<String> others =
                nodes.names().stream().filter(name -> !name.equals(owner)).toList();

        nodes.cutOneWay(List.of(owner), others);

        assertThat(isTakenOver(nodes, first, ofSeconds(50))).isTrue();
        assertThat(nodes.member(owner).node().isAlive(first)).isFalse();
    }

    @SimulatedCluster(seeds = 2)
    void aCrashedRegionFailsOverAfterTheLongerMargin(SimulatedNodes<DistributedSupervisor> nodes) {
        Pid first = start(nodes);

        nodes.crash(first.node().name());

        assertThat(isTakenOver(nodes, first, ofSeconds(23))).isFalse();
        assertThat(isTakenOver(nodes, first, ofSeconds(6))).isTrue();
    }

    private static Pid start(SimulatedNodes<DistributedSupervisor> nodes) {
        nodes.runFor(ofSeconds(10));
        DistributedSupervisor supervisor = nodes.member("n1").app();
        Pid child = nodes.call(
                nodes.member("n1").node(),
                () -> supervisor.startOrGet(ChildSpec.of(ID, new Clerk())).pid());
        nodes.runFor(ofSeconds(1));
        return child;
    }

    private static boolean isTakenOver(SimulatedNodes<DistributedSupervisor> nodes, Pid first, Duration within) {
        return nodes.until(
                () -> nodes.alive().stream()
                        .flatMap(member -> member.app().lookup(ID).stream())
                        .anyMatch(pid -> !pid.node().equals(first.node())),
                within);
    }
}
