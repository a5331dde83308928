package dev.pando.bench.cluster;

import dev.pando.bench.child.PortPair;
import dev.pando.bench.child.Side;
import dev.pando.bench.measure.Waits;
import dev.pando.bench.node.PandoEcho;
import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.cluster.Groups;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Protocols;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import java.util.List;
import java.util.Locale;

/// One of Pando's two nodes, joined by JGroups.
public record PandoPairNode(Node node, Groups groups) implements AutoCloseable {

    private static final String HOST = "127.0.0.1";

    /// Waits for nobody.
    public static PandoPairNode far(PortPair ports) {
        PandoPairNode far = join(Side.FAR, ports);
        far.node.start(new PandoGroupWatcher(far.groups), PandoGroupWatcher.NAME);
        return far;
    }

    /// Waits until there is a session with the far one.
    public static PandoPairNode near(PortPair ports) {
        return join(Side.NEAR, ports);
    }

    public static NodeName name(Side side) {
        return NodeName.of(side.name().toLowerCase(Locale.ROOT));
    }

    private static PandoPairNode join(Side side, PortPair ports) {
        Node node = Node.start(
                name(side).toString(),
                Protocols.of(
                        PandoEcho.class,
                        PandoMessageCounter.class,
                        PandoMessageCounter.Message.class,
                        PandoMessageCounter.Total.class,
                        PandoGroupWatcher.class));
        Cluster cluster = Cluster.of(
                node,
                ClusterConfig.of("bench")
                        .cookie(new Cookie(PortPair.COOKIE))
                        .listen(HOST, ports.port(side))
                        .hosts(List.of(HOST + ":" + ports.far())));
        Groups groups = Groups.of(cluster);
        // Together, so that the far one finds no node without groups.
        node.start(Supervisor.of(Strategy.ONE_FOR_ONE, cluster.childSpec(), groups.childSpec()));
        if (side == Side.NEAR && !cluster.awaitMembers(2, Waits.LIMIT)) {
            throw new IllegalStateException("no session with the far node");
        }
        return new PandoPairNode(node, groups);
    }

    @Override
    public void close() {
        node.close();
    }
}
