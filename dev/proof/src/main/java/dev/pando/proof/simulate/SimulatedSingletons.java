package dev.pando.proof.simulate;

import static java.util.Objects.requireNonNull;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Singleton;
import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitException;
import dev.pando.core.ExitReason;
import dev.pando.core.GenServer;
import dev.pando.core.LeaseStore;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Notice;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.Step;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisable;
import dev.pando.core.Supervisor;
import dev.pando.core.Token;
import dev.pando.global.GlobalConfig;
import dev.pando.global.GlobalRegistry;
import dev.pando.global.spi.MemoryDisks;
import dev.pando.proof.simulate.SimulationSuite.Bug;
import dev.pando.testkit.SimulatedLeaseStore;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import dev.pando.testkit.TestCluster.Member;
import dev.pando.testkit.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A singleton of each form, while nodes, network, clocks and the lease store fail, and holders crash and stop.
///
/// No holder of a strict form acts after a later one has started, although no fence guards it. After the faults each
/// form has one holder, which every node can call.
final class SimulatedSingletons {

    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final Duration ACT_INTERVAL = Duration.ofMillis(100);
    private static final Duration CONVERGENCE_TIMEOUT = Duration.ofSeconds(60);
    private static final int MISHAP_INTERVAL_MAX_MILLIS = 8_000;
    private static final int TERMINATE_MAX_MILLIS = 3_000;

    /// Voters take most of the time of a run, so only one seed of this many has them.
    private static final int SEEDS_PER_VOTERS = 4;

    /// Two clocks then differ by up to 9 %. A lease tolerates 10 %.
    private static final int DRIFT_MAX_PPM = 43_000;

    private enum Form {
        DATABASE,
        VOTERS,
        MAY_RUN_TWICE
    }

    private record App(Pid tree, Map<Form, Singleton> singletons) {}

    /// The holders of one singleton, in the order of their starts.
    private static final class History {
        private final Form form;
        private final List<Pid> holders = new ArrayList<>();
        private final List<Token> tokens = new ArrayList<>();
        private final List<String> violations = new ArrayList<>();

        History(Form form) {
            this.form = form;
        }

        void started(Token token) {
            if (!tokens.isEmpty() && token.compareTo(tokens.getLast()) <= 0) {
                violated("token " + token + " follows " + tokens.getLast());
            }
            holders.add(Self.pid());
            tokens.add(token);
        }

        void acted() {
            if (!Self.pid().equals(holders.getLast())) {
                violated("two holders: " + Self.pid() + " acts after " + holders.getLast() + " has started");
            }
        }

        private void violated(String what) {
            if (form != Form.MAY_RUN_TWICE && violations.isEmpty()) {
                violations.add(form + ": " + what);
            }
        }
    }

    record Who() implements Call<Pid> {}

    /// Acts all the time, also in a slow `terminate`.
    private record Worker(History history) implements GenServer<Who, Token> {

        record Act() implements Notice {}

        @Override
        public Token init() {
            Token token = Singleton.token();
            history.started(token);
            Self.sendEvery(ACT_INTERVAL, new Act());
            return token;
        }

        @Override
        public Step<Token> handle(Who who, Token token) {
            history.acted();
            return Step.reply(who, Self.pid(), token);
        }

        @Override
        public Step<Token> handleInfo(Signal signal, Token token) {
            history.acted();
            return Step.noReply(token);
        }

        @Override
        public void terminate(ExitReason reason, Token token) {
            Self.sleep(Duration.ofMillis(Self.node().host().entropy().random().nextInt(TERMINATE_MAX_MILLIS)));
            Self.checkpoint();
            history.acted();
        }
    }

    /// A store with an injected bug.
    private record Faulty(LeaseStore store, Bug bug) implements LeaseStore {
        @Override
        public Duration lease() {
            return store.lease();
        }

        @Override
        public Optional<Row> read(String cluster, String name) {
            Optional<Row> stored = store.read(cluster, name);
            return bug == Bug.EARLY_TAKEOVER
                    ? stored.map(row -> new Row(
                            row.version(),
                            row.stamp(),
                            row.holder(),
                            row.lease().dividedBy(2)))
                    : stored;
        }

        @Override
        public boolean compareAndSet(String cluster, String name, Row next) {
            return store.compareAndSet(cluster, name, next) || bug == Bug.UNCHECKED_WRITE;
        }
    }

    private final Trial trial;
    private final Simulation simulation;
    private final SimulatedLeaseStore store;
    private final GlobalConfig voters;
    private final Map<Form, History> histories = new EnumMap<>(Form.class);

    SimulatedSingletons(Trial trial) {
        this.trial = trial;
        this.simulation = trial.simulation();
        this.store = SimulatedLeaseStore.of(simulation, LEASE);
        List<NodeName> names = List.of(NodeName.of("n1"), NodeName.of("n2"), NodeName.of("n3"));
        this.voters = GlobalConfig.firstOf(names.subList(0, Math.min(names.size(), trial.nodes())))
                .lease(LEASE)
                .disks(new MemoryDisks(simulation.random("disks"))::open);
        boolean withVoters = simulation.random("forms").nextInt(SEEDS_PER_VOTERS) == 0;
        for (Form form : Form.values()) {
            if (form != Form.VOTERS || withVoters) {
                histories.put(form, new History(form));
            }
        }
    }

    void run() {
        try (SimulatedNodes<App> nodes = trial.start(Protocols.of(Who.class), Resources.none(), this::boot)) {
            nodes.converge(CONVERGENCE_TIMEOUT, () -> oneHolder(nodes));
            long end = simulation.nanos() + trial.window().toNanos();
            if (trial.faults() > 0) {
                scheduleFaults(nodes);
                nodes.alive().forEach(member -> member.node().spawn(() -> mishaps(member.app(), end)));
            }
            trial.disturb(nodes);
            store.heal();
            nodes.require(neverTwo());
            // Until the last pause and the last late commit are over.
            nodes.runFor(LEASE.multipliedBy(2));
            nodes.converge(CONVERGENCE_TIMEOUT, () -> oneHolder(nodes));
            callAll(nodes);
            nodes.require(neverTwo());
        }
    }

    private App boot(Node node, Cluster cluster) {
        LeaseStore leases =
                trial.bug().<LeaseStore>map(bug -> new Faulty(store, bug)).orElse(store);
        Map<Form, Singleton> singletons = new EnumMap<>(Form.class);
        histories.forEach((form, history) -> {
            ChildSpec spec = ChildSpec.of(form.name(), new Worker(history));
            singletons.put(
                    form,
                    switch (form) {
                        case DATABASE -> Singleton.of(cluster, spec, leases);
                        case VOTERS ->
                            GlobalRegistry.start(cluster, "names", voters).singleton(spec);
                        case MAY_RUN_TWICE -> Singleton.mayRunTwice(cluster, spec);
                    });
        });
        Supervisor tree =
                Supervisor.of(Strategy.ONE_FOR_ONE, singletons.values().toArray(Supervisable[]::new));
        return new App(node.start(tree.intensity(100, Duration.ofSeconds(1))), singletons);
    }

    // ---- faults

    /// Adds faults to those of all suites. Most of them hit the node that holds a strict singleton at that time.
    private void scheduleFaults(SimulatedNodes<App> nodes) {
        RandomGenerator random = simulation.random("singletons");
        nodes.names().forEach(name -> simulation.drift(name, random.nextInt(-DRIFT_MAX_PPM, DRIFT_MAX_PPM)));
        for (int i = 0; i < trial.faults(); i++) {
            simulation.after(Duration.ofNanos(random.nextLong(trial.window().toNanos())), () -> {
                Duration time = Duration.ofNanos(random.nextLong(2 * LEASE.toNanos()));
                switch (random.nextInt(7)) {
                    case 0 -> nodes.names().forEach(name -> store.disconnect(name, time));
                    case 1 -> store.disconnect(holder(Form.DATABASE), time);
                    case 2 -> store.loseCommits(time);
                    case 3 -> pause(holder(Form.DATABASE), time);
                    case 4 -> pause(holder(Form.VOTERS), time);
                    case 5 -> nodes.partition(List.of(holder(Form.VOTERS)));
                    default -> simulation.ahead(holder(Form.DATABASE), Duration.ofMinutes(random.nextInt(-60, 60)));
                }
            });
        }
    }

    /// The node of the latest holder; of the one with a database if this run lacks the form.
    private String holder(Form form) {
        History history = histories.getOrDefault(form, requireNonNull(histories.get(Form.DATABASE)));
        return history.holders.getLast().node().name();
    }

    private void pause(String name, Duration time) {
        if (!simulation.isDown(name)) {
            simulation.pause(name, time);
        }
    }

    /// Kills holders and servers of this node, and stops its candidates gracefully.
    private void mishaps(App app, long endNanos) {
        Node node = Self.node();
        RandomGenerator random = node.host().entropy().random();
        while (true) {
            Self.sleep(Duration.ofMillis(random.nextInt(MISHAP_INTERVAL_MAX_MILLIS)));
            if (simulation.nanos() >= endNanos) {
                return;
            }
            Singleton singleton = List.copyOf(app.singletons().values()).get(random.nextInt(histories.size()));
            ChildSpec server = singleton.childSpec();
            switch (random.nextInt(3)) {
                case 0 -> singleton.whereis().ifPresent(pid -> node.exit(pid, ExitReason.killed()));
                case 1 -> server.name().flatMap(node::whereis).ifPresent(pid -> node.exit(pid, ExitReason.killed()));
                default -> {
                    var _ = Self.call(app.tree(), new Supervisor.TerminateChild(server.id()), Node.FOREVER);
                    var _ = Self.call(app.tree(), new Supervisor.RestartChild(server.id()), Node.FOREVER);
                }
            }
        }
    }

    // ---- checks

    private Verdict neverTwo() {
        return new Verdict(histories.values().stream()
                .flatMap(history -> history.violations.stream())
                .toList());
    }

    /// Each node calls each singleton until it answers, because a holder may still be stopping.
    private static void callAll(SimulatedNodes<App> nodes) {
        List<String> waiting = new ArrayList<>();
        for (Member<App> member : nodes.alive()) {
            for (Singleton singleton : member.app().singletons().values()) {
                String call = member + " has no answer from " + singleton;
                waiting.add(call);
                member.node().spawn(() -> {
                    while (!answers(singleton)) {
                        Self.sleep(ACT_INTERVAL);
                    }
                    waiting.remove(call);
                });
            }
        }
        nodes.converge(CONVERGENCE_TIMEOUT, () -> new Verdict(waiting));
    }

    private static boolean answers(Singleton singleton) {
        try {
            var _ = singleton.call(new Who());
            return true;
        } catch (ExitException _) {
            return false;
        }
    }

    private Verdict oneHolder(SimulatedNodes<App> nodes) {
        List<String> violations = new ArrayList<>();
        histories.forEach((form, history) -> {
            List<Pid> alive = history.holders.stream()
                    .filter(pid -> Trial.isAlive(nodes, pid))
                    .toList();
            for (Member<App> member : nodes.alive()) {
                Optional<Pid> found =
                        Optional.ofNullable(member.app().singletons().get(form)).flatMap(Singleton::whereis);
                if (alive.size() != 1 || !found.equals(Optional.of(alive.getFirst()))) {
                    violations.add(form + ": " + alive + " run, and " + member + " finds " + found);
                }
            }
        });
        return new Verdict(violations);
    }
}
