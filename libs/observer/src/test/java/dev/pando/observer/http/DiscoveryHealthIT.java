package dev.pando.observer.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.cluster.discovery.Discovery;
import dev.pando.cluster.discovery.DiscoveryStrategy;
import dev.pando.cluster.discovery.Endpoint;
import dev.pando.cluster.discovery.StaticHosts;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.discovery.Topology;
import dev.pando.core.Node;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A node that should have peers and has none is never healthy, and a first node gets ready.
@Timeout(180)
final class DiscoveryHealthIT {
    /// Fails to resolve without a query to DNS.
    private static final Endpoint UNRESOLVABLE = new Endpoint("no::address", 7800);

    private final List<Node> nodes = new ArrayList<>();

    private record Reported(List<Endpoint> endpoints) implements DiscoveryStrategy {
        @Override
        public String name() {
            return "the test";
        }

        @Override
        public Duration interval() {
            return Duration.ofMillis(200);
        }

        @Override
        public Discovery open(Seat seat) {
            return _ -> List.copyOf(endpoints);
        }
    }

    @AfterEach
    void close() {
        nodes.reversed().forEach(Node::close);
    }

    private HealthChecks start(DiscoveryStrategy strategy) {
        return start(FreePorts.take(1).getFirst(), Cookie.random(), strategy);
    }

    private HealthChecks start(int port, Cookie cookie, DiscoveryStrategy strategy) {
        Node node = Node.start("node" + nodes.size());
        nodes.add(node);
        Cluster cluster =
                Cluster.of(node, ClusterConfig.of("test").cookie(cookie).listen("127.0.0.1", port));
        Topologies topologies =
                Topologies.of(cluster, Topology.of("pods", strategy).connect(Duration.ofSeconds(1)));
        node.start(Supervisor.of(Strategy.REST_FOR_ONE, cluster, topologies));
        return HealthChecks.of(node)
                .check("cluster", ReadinessCheck.joined(topologies))
                .discovery(topologies)
                .inhibit("cluster", "discovery");
    }

    private static void awaitOnlyProblem(HealthChecks health, String... texts) {
        Poll.eventually(
                () -> assertThat(health.problems()).singleElement().asString().contains(texts));
    }

    private static void awaitHealthy(HealthChecks health) {
        Poll.eventually(() -> assertThat(health.problems()).isEmpty());
    }

    @Test
    void aNodeIsNotReadyWhileNoDiscoveredNameResolves() {
        List<Endpoint> listed = new CopyOnWriteArrayList<>(List.of(UNRESOLVABLE));
        HealthChecks health = start(new Reported(listed));
        awaitOnlyProblem(health, "cluster: ", "no name resolves", "CLUSTER_DOMAIN");

        listed.clear();
        awaitHealthy(health);
    }

    @Test
    @Tag("thorough")
    void theFirstNodeOfAFixedListGetsReadyAndWarnsWhileNoNameResolves() {
        awaitOnlyProblem(start(StaticHosts.of(UNRESOLVABLE.toString())), "discovery: ", "no name resolves");
    }

    @Test
    @Tag("thorough")
    void bothEqualHalvesWarnUntilTheyMeet() {
        List<Integer> ports = FreePorts.take(4);
        var all = new Reported(new CopyOnWriteArrayList<>());
        List<Cookie> cookies = List.of(Cookie.random(), Cookie.random());
        List<HealthChecks> health = IntStream.range(0, 4)
                .mapToObj(i -> start(ports.get(i), cookies.get(i / 2), all))
                .toList();
        health.forEach(DiscoveryHealthIT::awaitHealthy);
        ports.forEach(port -> all.endpoints().add(new Endpoint("127.0.0.1", port)));

        for (int i = 0; i < 4; i++) {
            awaitOnlyProblem(health.get(i), "discovery: ", "cannot connect", ":" + ports.get(3 - i));
        }

        for (int i = 2; i < 4; i++) {
            nodes.get(i).close();
            start(ports.get(i), cookies.getFirst(), all);
        }
        health.subList(0, 2).forEach(DiscoveryHealthIT::awaitHealthy);
    }
}
