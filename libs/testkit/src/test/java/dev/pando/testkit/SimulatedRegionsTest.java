package dev.pando.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Distance;
import dev.pando.cluster.Job;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Protocols;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SimulatedRegionsTest implements Setup<Cluster> {

    record Length(String text) implements Job<Integer> {
        @Override
        public Integer run() {
            return text.length();
        }
    }

    @Override
    public Protocols protocols() {
        return Protocols.of(Length.class);
    }

    @Override
    public Regions regions() {
        return Regions.threeContinents();
    }

    @Override
    public Cluster boot(Node node, Cluster cluster) {
        return cluster;
    }

    @SimulatedCluster(nodes = 9, seeds = 1)
    void nodesRotateThroughRegionsAndZones(TestCluster<Cluster> nodes) {
        assertThat(nodes.inRegion("us")).containsExactly("n2", "n5", "n8");
        assertThat(nodes.inZone("ap-c")).containsExactly("n9");
        assertThat(nodes.addNode().cluster().labels()).isEqualTo(Map.of("region", "eu", "zone", "eu-a"));
        nodes.converge(ofSeconds(10), () -> new Verdict(List.of()));

        Cluster first = nodes.member("n1").app();
        assertThat(first.distance(NodeName.of("n1"))).contains(Distance.SAME_NODE);
        assertThat(first.distance(NodeName.of("n10"))).contains(Distance.SAME_ZONE);
        assertThat(first.distance(NodeName.of("n4"))).contains(Distance.SAME_REGION);
        assertThat(first.distance(NodeName.of("n2"))).contains(Distance.OTHER_REGION);
        assertThat(first.distance(NodeName.of("n11"))).isEmpty();
    }

    @SimulatedCluster(nodes = 4, seeds = 3)
    void aCallTakesTheRoundTripOfItsRegionsAlsoAfterAHeal(SimulatedNodes<Cluster> nodes) {
        nodes.heal();

        assertThat(timeOfCall(nodes, "n1", "n4")).isLessThan(ofMillis(5));
        assertThat(timeOfCall(nodes, "n1", "n2")).isBetween(ofMillis(80), ofMillis(105));
        assertThat(timeOfCall(nodes, "n3", "n1")).isBetween(ofMillis(200), ofMillis(225));
    }

    @SimulatedCluster(nodes = 6, seeds = 2)
    void aPartitionedRegionKeepsOnlyItsOwnNodes(TestCluster<Cluster> nodes) {
        Cluster first = nodes.member("n1").app();

        nodes.partitionRegion("eu");
        nodes.runFor(ofSeconds(30));
        assertThat(first.nodes()).containsExactly(NodeName.of("n4"));

        nodes.heal();
        assertThat(nodes.until(nodes::isWhole, ofSeconds(30))).isTrue();
    }

    @SimulatedCluster(nodes = 10, seeds = 1)
    void aLostZoneTakesAllItsNodes(TestCluster<Cluster> nodes) {
        nodes.crashZone("eu-a");

        assertThat(nodes.alive())
                .extracting(TestCluster.Member::name)
                .hasSize(8)
                .doesNotContain("n1", "n10");
        assertThat(nodes.until(nodes::isWhole, ofSeconds(2))).isTrue();
    }

    @SimulatedCluster(seeds = 1)
    void aTapSeesTheBytesOnEachLink(SimulatedNodes<Cluster> nodes) {
        List<String> links = new ArrayList<>();
        nodes.simulation().tap((from, to, frame) -> {
            if (new String(frame, ISO_8859_1).contains("MARKER")) {
                links.add(from + " to " + to);
            }
        });

        timeOfCall(nodes, "n1", "n3");

        assertThat(links).containsExactly("n1 to n3");
    }

    @SimulatedCluster(seeds = 1)
    void misuseIsAnErrorThatListsTheChoices(SimulatedNodes<Cluster> nodes) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> nodes.partitionRegion("europe"))
                .withMessageContainingAll("europe", "[ap, eu, us]");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> regions().roundTrip("eu", "asia", ofMillis(1)))
                .withMessageContainingAll("asia", "[eu, us, ap]");
        assertThatIllegalStateException().isThrownBy(() -> nodes.simulation().regions(Regions.of("eu")));
    }

    @Test
    void placementAndLabelsOverrideTheRotation() {
        Regions regions = regions().zones(1).place("alpha", "us", "west").label("n4", "disk", "ssd");

        assertThat(regions.labels("alpha")).isEqualTo(Map.of("region", "us", "zone", "west"));
        assertThat(regions.labels("n4")).isEqualTo(Map.of("region", "eu", "zone", "eu-a", "disk", "ssd"));
        assertThat(regions.labels("beta")).isEmpty();
    }

    private static Duration timeOfCall(SimulatedNodes<Cluster> nodes, String from, String to) {
        TestCluster.Member<Cluster> caller = nodes.member(from);
        long before = nodes.simulation().nanos();
        nodes.call(caller.node(), () -> caller.app().call(NodeName.of(to), new Length("MARKER"), ofSeconds(5)));
        return Duration.ofNanos(nodes.simulation().nanos() - before);
    }
}
