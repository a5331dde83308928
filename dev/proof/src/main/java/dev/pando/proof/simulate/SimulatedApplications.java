package dev.pando.proof.simulate;

import static java.util.Objects.requireNonNull;

import dev.pando.cluster.discovery.Discovery;
import dev.pando.cluster.discovery.DiscoveryStrategy;
import dev.pando.cluster.discovery.Endpoint;
import dev.pando.core.Application;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Supervisor;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import dev.pando.horde.Redistribution;
import dev.pando.horde.SupervisorOptions;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import dev.pando.testkit.Verdict;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A [WholeApplication] through a rolling restart. It loses no state and no cast, a new node replaces nothing
/// that runs, and no shutdown waits for its deadline.
final class SimulatedApplications {

    private static final List<String> VOTERS = List.of("a1", "a2", "a3");
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    /// `docker stop` grants so much.
    private static final Duration SHUTDOWN_MAX = Duration.ofSeconds(10);

    /// Below the drain's deadline. The feeds' last casts may be undeliverable then, which costs each node 5 s.
    private static final Duration CLUSTER_SHUTDOWN_MAX = Duration.ofSeconds(18);

    /// A refused move is retried after 30 s.
    private static final int BALANCE_SECONDS_MAX = 40;

    /// How the program runs its tree, and ends it.
    private enum Form {
        CLOSE,
        STOP_TREE,
        APPLICATION
    }

    private static final class Instance {
        final Node node;
        final WholeApplication application;
        Optional<Pid> tree = Optional.empty();
        boolean hasEnded;

        Instance(Node node, WholeApplication application) {
            this.node = node;
            this.application = application;
        }
    }

    /// Lists the running nodes, after a delay.
    private record SlowDiscovery(Duration delay, Supplier<List<Endpoint>> listed) implements DiscoveryStrategy {

        @Override
        public String name() {
            return "a slow registry";
        }

        @Override
        public Duration interval() {
            return Duration.ofSeconds(5);
        }

        @Override
        public Discovery open(Seat seat) {
            return _ -> {
                Self.sleep(delay);
                return listed.get();
            };
        }
    }

    private final Trial trial;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final ApplicationJournal journal;
    private final WholeApplication.Design design;
    private final Form form;
    private final Map<String, Instance> running = new LinkedHashMap<>();

    SimulatedApplications(Trial trial) {
        this.trial = trial;
        this.simulation = trial.simulation();
        this.random = simulation.random("applications");
        this.journal = new ApplicationJournal(simulation);
        this.form = Form.values()[random.nextInt(Form.values().length)];
        SupervisorOptions passive = SupervisorOptions.of(
                random.nextBoolean()
                        ? Placement.quorum(VOTERS.stream().map(NodeName::of).toArray(NodeName[]::new))
                        : Placement.consistentHash());
        this.design = new WholeApplication.Design(
                1 + random.nextInt(3),
                random.nextBoolean()
                        ? passive
                        : passive.redistribution(Redistribution.active(50, Duration.ofSeconds(1))),
                random.nextLong(),
                noneOrUpTo(2_500));
    }

    void run() {
        simulation.requireDiscovery();
        // The test kit joins its nodes before their trees start. So its one node stays outside, and only reports.
        try (SimulatedNodes<Node> judge =
                SimulatedNodes.start(simulation, 1, Protocols.none(), Resources::none, (node, _) -> node)) {
            VOTERS.forEach(this::start);
            awaitReady(judge);
            boolean surges = design.options().placement().required().isEmpty() && random.nextBoolean();
            for (String name : VOTERS) {
                judge.runFor(noneOrUpTo(2_000));
                if (surges) {
                    start(name + "-next");
                    awaitReady(judge);
                    shutDown(judge, List.of(name));
                } else {
                    shutDown(judge, List.of(name));
                    start(name);
                    awaitReady(judge);
                }
                judge.require(journal.safety());
            }
            judge.runFor(Duration.ofSeconds(1));
            journal.stopFeeding();
            trial.converge(judge, WholeApplication.TIMEOUT, CHECK_INTERVAL, journal::liveness);
            judge.require(journal.safety());
            if (design.options().redistribution() instanceof Redistribution.Active) {
                requireBalance(judge);
            }
            shutDown(judge, List.copyOf(running.keySet()));
        }
    }

    private void requireBalance(SimulatedNodes<Node> judge) {
        Instance any = running.values().iterator().next();
        Supplier<Verdict> balance = () -> new Verdict(judge.call(
                any.node,
                () -> any.application.supervisors().stream()
                        .filter(supervisor -> supervisor.misplaced(WholeApplication.TIMEOUT) > 0)
                        .map(supervisor -> supervisor + " is not balanced after the deploy")
                        .toList()));
        for (int seconds = 0; seconds < BALANCE_SECONDS_MAX && !balance.get().isSound(); seconds++) {
            judge.runFor(Duration.ofSeconds(1));
        }
        judge.require(balance.get().and(journal.safety()));
    }

    private Duration noneOrUpTo(int millis) {
        return Duration.ofMillis(random.nextBoolean() ? 0 : random.nextInt(millis));
    }

    private void start(String name) {
        Node node = simulation.start(
                name, Protocols.of(WholeApplication.Worker.class, WholeApplication.Quote.class), Resources.none());
        var discovery = new SlowDiscovery(noneOrUpTo(4_000), this::endpoints);
        var instance = new Instance(node, new WholeApplication(simulation.cluster(node), design, discovery, journal));
        running.put(name, instance);
        Supervisor tree = instance.application.tree();
        simulation.note(
                name,
                "runs",
                form + " " + tree.children().stream().map(ChildSpec::id).toList());
        var _ = node.host().scheduler().start("main", () -> {
            if (form == Form.APPLICATION) {
                instance.hasEnded = Application.of(node, tree).run() == Application.STOPPED;
            } else {
                instance.tree = Optional.of(node.start(tree));
            }
        });
    }

    private List<Endpoint> endpoints() {
        return running.keySet().stream()
                .map(simulation::address)
                .map(address -> new Endpoint(address.getHostString(), address.getPort()))
                .toList();
    }

    private void awaitReady(SimulatedNodes<Node> judge) {
        judge.runFor(design.slowInit().plus(CHECK_INTERVAL));
        for (Instance instance : running.values()) {
            judge.run(instance.node, () -> {
                for (DistributedSupervisor supervisor : instance.application.supervisors()) {
                    supervisor.waitForQuorum(WholeApplication.TIMEOUT);
                    while (supervisor.members(WholeApplication.TIMEOUT).active().size() != running.size()) {
                        Self.sleep(CHECK_INTERVAL);
                    }
                }
            });
        }
    }

    private void shutDown(SimulatedNodes<Node> judge, List<String> names) {
        List<Instance> leaving =
                names.stream().map(name -> requireNonNull(running.remove(name))).toList();
        for (Instance instance : leaving) {
            simulation.note(instance.node.name().name(), "shuts down", "");
            var _ = instance.node.host().scheduler().start("shutdown", () -> end(instance));
        }
        Duration most = running.isEmpty() ? CLUSTER_SHUTDOWN_MAX : SHUTDOWN_MAX;
        if (!judge.until(() -> leaving.stream().allMatch(instance -> instance.hasEnded), most)) {
            judge.require(new Verdict(List.of(names + " did not stop within " + most)).and(journal.safety()));
        }
        names.forEach(simulation::crash);
    }

    private void end(Instance instance) {
        if (form == Form.APPLICATION) {
            Application.stop(instance.node);
            return;
        }
        if (form == Form.STOP_TREE) {
            var _ = instance.node.stop(instance.tree.orElseThrow(), Application.DEADLINE);
        }
        instance.node.close();
        instance.hasEnded = true;
    }
}
