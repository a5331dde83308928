package dev.pando.testkit;

import dev.pando.cluster.topics.Topics;
import dev.pando.core.ExitReason;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import java.time.Duration;

/// Simulated nodes with supervised topics and no protocols of their own.
final class TopicNodes {

    static final Name SERVER = new Name("pando.topics");

    /// Longer than any message takes, and shorter than any timeout.
    static final Duration DELIVERY = Duration.ofMillis(500);

    /// Longer than it takes to notice a lost node, or to reconnect.
    static final Duration DETECTION = Duration.ofSeconds(30);

    static SimulatedNodes<Topics> start(long seed, int count) {
        var nodes =
                SimulatedNodes.start(Simulation.of(seed), count, Protocols.none(), Resources::none, (node, cluster) -> {
                    Topics topics = Topics.of(cluster);
                    node.start(Supervisor.of(Strategy.ONE_FOR_ONE, topics).intensity(100, Duration.ofSeconds(1)));
                    return topics;
                });
        nodes.runFor(DELIVERY);
        return nodes;
    }

    static void crashServer(SimulatedNodes<Topics> nodes, String on) {
        Node node = nodes.member(on).node();
        node.whereis(SERVER).ifPresent(server -> node.exit(server, ExitReason.killed()));
    }

    private TopicNodes() {}
}
