package dev.pando.cli.demo;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.cluster.discovery.StaticHosts;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.discovery.Topology;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The settings of a node process of the demo. It reads them from its standard input, where nobody else
/// can read the secrets.
///
/// @param hosts where the nodes with a ledger listen, and last the one without
/// @param members how many nodes with a ledger there are to be; each says so when it sees them all
/// @param names the folder where voters keep their logs, in profiles that have voters
/// @param http where it shows the cluster on a web page; 0 for nowhere
/// @param takeOver whether children of lost nodes are taken over; `false` only to prove that the demonstration
///     notices
record NodeSettings(
        DemoProfile profile,
        String name,
        int port,
        List<String> hosts,
        int members,
        String cookie,
        String ledgerUrl,
        String ledgerUser,
        String ledgerPassword,
        String names,
        int http,
        boolean takeOver) {

    private static final String CLUSTER = "pando-demo";
    private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);

    NodeSettings {
        hosts = List.copyOf(hosts);
    }

    /// Where a node shows the cluster.
    static InetSocketAddress page(int http) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), http);
    }

    /// The name of a node with a ledger; numbers start at 1.
    static String nodeName(int number) {
        return "node" + number;
    }

    /// Those of a node with a ledger, where the rest is the same.
    NodeSettings of(int number, int itsPort, int itsHttp) {
        return new NodeSettings(
                profile,
                nodeName(number),
                itsPort,
                hosts,
                members,
                cookie,
                ledgerUrl,
                ledgerUser,
                ledgerPassword,
                names,
                itsHttp,
                takeOver);
    }

    /// Where the nodes with a ledger listen.
    private List<String> peers() {
        return hosts.subList(0, members);
    }

    /// Starts a node's tree, and has the node find the others in the way of its profile.
    ///
    /// @param application what comes after the cluster
    Cluster join(Node node, Function<Cluster, List<ChildSpec>> application) {
        ClusterConfig config =
                ClusterConfig.of(CLUSTER).listen("127.0.0.1", port).cookie(new Cookie(cookie));
        Cluster cluster = Cluster.of(
                node,
                switch (profile) {
                    case SINGLE, HORDE -> config.hosts(hosts);
                    case MANUAL, GLOBAL -> config;
                });
        List<ChildSpec> tree = new ArrayList<>(List.of(cluster.childSpec()));
        if (profile == DemoProfile.GLOBAL) {
            StaticHosts known = new StaticHosts(peers(), DISCOVERY_INTERVAL);
            tree.add(Topologies.of(cluster, Topology.of("demo", known)).childSpec());
        }
        tree.addAll(application.apply(cluster));
        node.start(Supervisor.of(Strategy.ONE_FOR_ONE, tree.toArray(ChildSpec[]::new)));
        if (profile == DemoProfile.MANUAL) {
            peers().forEach(host -> cluster.connect(host, CONNECT_TIMEOUT));
        }
        return cluster;
    }
}
