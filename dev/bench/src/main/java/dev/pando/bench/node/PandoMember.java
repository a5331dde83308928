package dev.pando.bench.node;

import dev.pando.bench.child.NodePorts;
import dev.pando.bench.measure.Waits;
import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;

/// One of several nodes, over JGroups.
public record PandoMember(Node node, Cluster cluster) implements AutoCloseable {

    /// One that has yet to join: what others may ask for is started first.
    public static PandoMember of(NodeName name, int index, NodePorts ports, Protocols protocols) {
        return of(name, index, ports, protocols, Resources.none());
    }

    /// As the shorter form, with what its processes find on the node.
    public static PandoMember of(NodeName name, int index, NodePorts ports, Protocols protocols, Resources resources) {
        Node node = Node.start(name.toString(), protocols, resources);
        Cluster cluster = Cluster.of(
                node,
                ClusterConfig.of("bench")
                        .cookie(new Cookie(NodePorts.COOKIE))
                        .listen(NodePorts.HOST, ports.port(index))
                        .hosts(ports.hosts()));
        return new PandoMember(node, cluster);
    }

    public static NodeName name(int index) {
        return NodeName.of("node" + index);
    }

    public void join() {
        node.start(Supervisor.of(Strategy.ONE_FOR_ONE, cluster.childSpec()));
    }

    /// Waits for the sessions.
    ///
    /// @param nodes this one included
    public void await(int nodes) {
        if (!cluster.awaitMembers(nodes, Waits.LIMIT)) {
            throw new IllegalStateException("no session with each of " + nodes + " nodes");
        }
    }

    @Override
    public void close() {
        node.close();
    }
}
