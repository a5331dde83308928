package dev.pando.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.internal.jgroups.EngineConfig;
import dev.pando.cluster.internal.jgroups.JGroupsEngine;
import dev.pando.cluster.spi.Firewall;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Protocols;
import dev.pando.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/// Nodes over JGroups on free ports of this machine, closed in the end. Safe for several threads.
public final class LocalCluster implements AutoCloseable {

    private final Cookie cookie = Cookie.random();
    private final List<Integer> ports;
    private final List<Node> nodes = new ArrayList<>();

    /// A node that has joined, and the engine it has joined by.
    public record Party(Node node, Cluster cluster, JGroupsEngine engine) {
        public NodeName name() {
            return node.name();
        }
    }

    public LocalCluster(int size) {
        ports = FreePorts.take(size);
    }

    public int port(int index) {
        return ports.get(index);
    }

    /// Holds a port until the socket is closed.
    public static ServerSocket occupy(int port) throws IOException {
        return new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    }

    /// Every node knows all others' ports.
    public ClusterConfig config(int index) {
        return ClusterConfig.of("test")
                .cookie(cookie)
                .hosts(ports.stream().map(port -> "127.0.0.1:" + port).toList())
                .listen("127.0.0.1", port(index));
    }

    public Party join(int index) {
        return join(config(index), "node" + index);
    }

    public Party join(ClusterConfig config, String name) {
        return join(config, name, Firewall.open());
    }

    public Party join(ClusterConfig config, String name, Firewall firewall) {
        Node node = node(name);
        List<JGroupsEngine> engines = new ArrayList<>();
        Cluster cluster = Cluster.of(node, () -> {
            engines.add(new JGroupsEngine(forEngine(config), firewall));
            return engines.getLast();
        });
        ChildSpec member = cluster.childSpec();
        node.start(member.behaviour(), member.name().orElseThrow());
        return new Party(node, cluster, engines.getLast());
    }

    /// What an engine is made from.
    public static EngineConfig forEngine(ClusterConfig config) {
        return config.forEngine();
    }

    /// A node that is closed with the others.
    public Node node(String name) {
        Node node = Node.start(name, Protocols.of(Echo.class));
        synchronized (nodes) {
            nodes.add(node);
        }
        return node;
    }

    public static void assertTogether(List<Party> parties) {
        for (Party party : parties) {
            assertThat(party.cluster().awaitMembers(parties.size(), Waits.DEADLINE))
                    .as("%s sees %s", party.name(), party.cluster().nodes())
                    .isTrue();
        }
    }

    @Override
    public void close() {
        List<Node> open;
        synchronized (nodes) {
            open = List.copyOf(nodes.reversed());
        }
        open.forEach(Node::close);
    }
}
