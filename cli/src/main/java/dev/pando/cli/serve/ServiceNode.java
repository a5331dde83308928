package dev.pando.cli.serve;

import dev.pando.cli.node.ClusterOptions;
import dev.pando.cli.node.Given;
import dev.pando.cli.node.HttpOptions;
import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.discovery.Topology;
import dev.pando.core.Application;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.ProcessBody;
import dev.pando.core.Restart;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisable;
import dev.pando.core.Supervisor;
import dev.pando.donations.DonationRouter;
import dev.pando.donations.Workers;
import dev.pando.donations.service.DonationService;
import dev.pando.donations.service.LedgerCheck;
import dev.pando.donations.service.Notices;
import dev.pando.donations.service.Role;
import dev.pando.donations.service.ServiceConfig;
import dev.pando.horde.Placement;
import dev.pando.observer.ClusterMonitor;
import dev.pando.observer.MonitorConfig;
import dev.pando.observer.console.Console;
import dev.pando.observer.http.Metrics;
import dev.pando.observer.http.PathHandler;
import dev.pando.observer.http.Probes;
import dev.pando.observer.http.ReadinessCheck;
import dev.pando.observer.http.Tokens;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Puts together a node that takes donations, and runs it until it is told to stop.
///
/// @param region that of the node, if it has one
record ServiceNode(
        Node node,
        ServiceConfig config,
        Given<List<String>> corsOrigins,
        LedgerOptions.OpenLedger open,
        Optional<String> region,
        PrintWriter out) {

    private static final Duration ANSWER = Duration.ofMillis(500);

    /// Runs a node that shares nothing with others, and returns the exit code.
    int runAlone() {
        Workers workers = Workers.local(node, Workers.idleTime());
        Notices notices = Notices.local(node, region);
        List<Supervisable> children = List.of(workers.childSpec(), new DonationRouter(workers).childSpec(), notices);
        // Connected to nobody: the console shows this node alone.
        Cluster cluster = Cluster.of(node, () -> {
            throw new IllegalStateException(node + " is in no cluster");
        });
        return run(children, notices, new TreeMap<>(), cluster, workers.shownBy(Console.of(cluster)));
    }

    /// Runs a node of a cluster, and returns the exit code.
    int runInCluster(ClusterConfig joining, Placement placement, List<Topology> all) {
        Cluster cluster = Cluster.of(node, joining);
        Workers workers = Workers.horde(cluster, placement);
        Notices notices = Notices.of(cluster, region);
        Topologies topologies = Topologies.of(cluster, all);
        // The last one stops first, so the node hands its workers over while it still has the cluster.
        List<Supervisable> children =
                List.of(cluster, workers.childSpec(), new DonationRouter(workers).childSpec(), notices, topologies);
        SortedMap<String, ReadinessCheck> checks = new TreeMap<>();
        checks.put("cluster", ReadinessCheck.joined(topologies));
        return run(
                children,
                notices,
                checks,
                cluster,
                workers.shownBy(Console.of(cluster).topologies(topologies)));
    }

    /// The HTTP server is beside the tree, so that it answers while that starts and stops.
    private int run(
            List<Supervisable> children,
            Notices notices,
            SortedMap<String, ReadinessCheck> checks,
            Cluster cluster,
            Console shown) {
        checks.put("ledger", new LedgerCheck(open.ledger()));
        checks.put("workers", this::workersProblem);
        Probes probes = Probes.start(node, checks);
        Tokens<dev.pando.observer.console.Role> tokens = config.tokens().map(ServiceNode::role);
        Console console = shown.ready(probes::notReady).tokens(tokens);
        Metrics metrics = Metrics.create().tokens(tokens);
        ClusterMonitor monitor = ClusterMonitor.of(cluster, metrics.registry(), MonitorConfig.of(1));
        SortedMap<String, PathHandler> others = new TreeMap<>();
        others.put("/console/", console);
        others.put("/metrics", metrics);
        DonationService service =
                corsOrigins.use(DonationService.of(node, config, notices, probes, others)::corsOrigins);
        ClusterOptions.start(node, Supervisor.of(Strategy.ONE_FOR_ONE, service, console, monitor));
        URI page = HttpOptions.page(new InetSocketAddress(config.address().getAddress(), service.port()));
        out.println("see the cluster at " + page);
        out.flush();
        List<Supervisable> all = new ArrayList<>(children);
        all.add(sign(page.resolve("/")));
        return Application.of(node, Supervisor.of(Strategy.REST_FOR_ONE, all.toArray(Supervisable[]::new)))
                .beforeStop(service::drain)
                .afterStop(open::close)
                .run();
    }

    /// The last child, which tells the user that all before it run.
    private ChildSpec sign(URI address) {
        ProcessBody sign = () -> {
            out.println(node.name() + " takes donations on " + address + " and records them in " + open.place());
            out.flush();
        };
        return ChildSpec.of("sign", sign).restart(Restart.TEMPORARY);
    }

    /// What the holder of a token of the service may do in the console.
    private static Optional<dev.pando.observer.console.Role> role(Role role) {
        return switch (role) {
            case READ -> Optional.of(dev.pando.observer.console.Role.READ);
            case DONATE -> Optional.empty();
            case ADMIN -> Optional.of(dev.pando.observer.console.Role.OPERATE);
        };
    }

    private Optional<String> workersProblem() {
        try {
            return node.call(DonationRouter.NAME, new DonationRouter.Ready(1), ANSWER)
                    ? Optional.empty()
                    : Optional.of("this node sees no majority of the voters");
        } catch (ExitException e) {
            return Optional.of("they do not run yet: " + e.reason().describe());
        }
    }
}
