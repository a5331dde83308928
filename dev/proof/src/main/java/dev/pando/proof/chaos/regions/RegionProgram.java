package dev.pando.proof.chaos.regions;

import dev.pando.cli.Subcommand;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.cluster.spi.Firewall;
import dev.pando.core.StateStore;
import dev.pando.proof.chaos.testbed.Network;
import dev.pando.proof.chaos.testbed.Program;
import dev.pando.sql.SqlStateStore;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The JVM of one region of `pando chaos regions`: three nodes that share a database. It takes commands on standard
/// input, prints [Observation]s, and ends with its input.
@Command(name = "chaos-region", hidden = true)
public final class RegionProgram implements Subcommand, Callable<Integer> {

    static final String READY = "the region has started";

    /// Starts the clients.
    static final String LOAD = "load";

    /// Followed by a zone, whose node crashes.
    static final String CRASH = "crash ";

    /// Prints the children that run.
    static final String CENSUS = "census";

    private static final int FIRST_PORT = 7800;

    @Option(names = "--region", required = true)
    private Region region = Region.EU;

    @Option(names = "--folder", required = true)
    private Path folder = Path.of("");

    @Option(names = "--unscoped")
    private boolean unscoped;

    private final List<RegionNode> nodes = new ArrayList<>();
    private final Set<InetSocketAddress> crashed = ConcurrentHashMap.newKeySet();

    static Path cookieFile(Path folder) {
        return folder.resolve("cookie");
    }

    @Override
    public Integer call() throws IOException {
        StateStore database = SqlStateStore.at(folder.resolve(region.id()));
        Firewall firewall = sender -> !crashed.contains(sender);
        for (String zone : Region.ZONES) {
            nodes.add(new RegionNode(region, zone, config(zone), database, !unscoped, firewall));
        }
        nodes.forEach(RegionNode::join);
        Program.print(READY);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String command = commands.readLine(); command != null; command = commands.readLine()) {
            obey(command);
        }
        Runtime.getRuntime().halt(0);
        return 0;
    }

    private void obey(String command) {
        if (command.equals(LOAD)) {
            nodes.forEach(RegionNode::startClients);
        } else if (command.equals(CENSUS)) {
            nodes.forEach(RegionNode::printRunningChildren);
        } else if (command.startsWith(CRASH)) {
            String zone = command.substring(CRASH.length());
            crashed.add(new InetSocketAddress(Network.address(region.number()), port(zone)));
            nodes.get(Region.ZONES.indexOf(zone)).crash();
        } else {
            throw new IllegalArgumentException("unknown command: " + command);
        }
    }

    /// Without TLS, so that a marker is visible on the wire.
    private ClusterConfig config(String zone) {
        List<String> hosts = new ArrayList<>();
        for (Region other : Region.values()) {
            Region.ZONES.forEach(each -> hosts.add(Network.address(other.number()) + ":" + port(each)));
        }
        return ClusterConfig.of("chaos-regions")
                .insecure(true)
                .listen(Network.address(region.number()), port(zone))
                .hosts(hosts)
                .cookie(Cookie.ofFile(cookieFile(folder)));
    }

    private static int port(String zone) {
        return FIRST_PORT + Region.ZONES.indexOf(zone);
    }
}
