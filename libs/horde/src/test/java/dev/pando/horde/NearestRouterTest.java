package dev.pando.horde;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Groups;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.horde.GroupRouterTest.Clerk;
import dev.pando.testkit.Regions;
import dev.pando.testkit.Setup;
import dev.pando.testkit.SimulatedCluster;
import dev.pando.testkit.SimulatedNodes;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/// `n1` and `n4` are in the zone `eu-a`, `n7` in `eu-c`. `n2` and `n5` are in `us`, `n3` and `n6` in `ap`.
@Tag("slow")
class NearestRouterTest implements Setup<Groups> {

    private static final String GROUP = "clerks";

    @Override
    public Protocols protocols() {
        return Protocols.of(Clerk.class);
    }

    @Override
    public Regions regions() {
        return Regions.threeContinents().place("n4", "eu", "eu-a");
    }

    @Override
    public Groups boot(Node node, Cluster cluster) {
        return Groups.start(cluster);
    }

    private static GroupRouter<Integer> routerWithMembersOn(SimulatedNodes<Groups> nodes, List<String> names) {
        for (String name : names) {
            Node node = nodes.member(name).node();
            nodes.run(node, () -> nodes.member(name).app().join(GROUP, node.start(new Clerk())));
        }
        nodes.runFor(ofSeconds(2));
        return GroupRouter.nearest(nodes.member("n1").node(), nodes.member("n1").app(), GROUP);
    }

    private static Set<String> targets(GroupRouter<Integer> router) {
        return IntStream.range(0, 100)
                .mapToObj(router::lookup)
                .flatMap(member -> member.stream().map(pid -> pid.node().name()))
                .collect(Collectors.toSet());
    }

    private static void leave(SimulatedNodes<Groups> nodes, String name) {
        Groups groups = nodes.member(name).app();
        nodes.run(nodes.member(name).node(), () -> groups.leave(GROUP, groups.localMembers(GROUP)));
        nodes.runFor(ofSeconds(1));
    }

    @SimulatedCluster(nodes = 7, seeds = 2)
    void itWidensFromNodeToZoneToRegionToTheLowestRoundTrip(SimulatedNodes<Groups> nodes) {
        GroupRouter<Integer> router = routerWithMembersOn(nodes, nodes.names());

        for (Set<String> nearest :
                List.of(Set.of("n1"), Set.of("n4"), Set.of("n7"), Set.of("n2", "n5"), Set.of("n3", "n6"))) {
            assertThat(targets(router)).isEqualTo(nearest);
            nearest.stream().sorted().forEach(name -> leave(nodes, name));
        }

        assertThat(targets(router)).isEmpty();
    }

    @SimulatedCluster(nodes = 7, seeds = 2)
    void aCallFailsOverToTheNextRegionAndReturnsWithAMember(SimulatedNodes<Groups> nodes) {
        GroupRouter<Integer> router = routerWithMembersOn(nodes, List.of("n7", "n2", "n3"));

        nodes.crashZone("eu-c");
        Pid answered = nodes.call(nodes.member("n1").node(), () -> router.call(1, new Clerk.Who(), ofSeconds(10)));
        assertThat(answered.node().name()).isEqualTo("n2");

        routerWithMembersOn(nodes, List.of("n4"));
        assertThat(targets(router)).containsExactly("n4");
    }

    @SimulatedCluster(seeds = 2)
    void keysMoveToAnotherRegionOnlyIfThatIsClearlyNearer(SimulatedNodes<Groups> nodes) {
        GroupRouter<Integer> router = routerWithMembersOn(nodes, List.of("n2", "n3"));
        assertThat(targets(router)).containsExactly("n2");

        nodes.simulation().slow("n1", "n2", ofMillis(145));
        nodes.runFor(ofSeconds(20));
        assertThat(targets(router)).containsExactly("n2");

        nodes.simulation().slow("n1", "n2", ofMillis(300));
        nodes.runFor(ofSeconds(20));
        assertThat(targets(router)).containsExactly("n3");
    }
}
