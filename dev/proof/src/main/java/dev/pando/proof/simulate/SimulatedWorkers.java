package dev.pando.proof.simulate;

import static java.util.Objects.requireNonNull;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.internal.ClusterAccess;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Self;
import dev.pando.horde.Child;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import dev.pando.horde.Redistribution;
import dev.pando.horde.SupervisorOptions;
import dev.pando.horde.internal.SupervisorAccess;
import dev.pando.proof.simulate.OrdinaryWorker.Services;
import dev.pando.proof.simulate.OrdinaryWorker.Trait;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import dev.pando.testkit.TestCluster;
import dev.pando.testkit.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Generated [OrdinaryWorker]s under load, through restarts, scaling, drains, pauses, crashes and broken builds, with
/// or without a quorum. Each run ends with the [LimitCrossings].
///
/// Unless a worker crashes, it keeps its state and handles no message twice. Only a waiting call may fail, and every
/// worker runs in the end. Each node reports as many lost states as were reset, and after a node's crash at least that
/// many.
final class SimulatedWorkers {

    private static final int WORKERS = 12;
    private static final List<String> VOTERS = List.of("n1", "n2", "n3");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    /// A broadcast is lost if it is still on its way when its receiver's former node exits.
    private static final Duration IN_FLIGHT = Duration.ofMillis(200);

    private enum Operation {
        ROLLING_RESTART,
        SCALE_OUT,
        SCALE_IN,
        DRAIN,
        PAUSE,
        QUORUM_GAP,
        OUTAGE,
        CRASH,
        BROKEN_BUILD
    }

    private final Trial trial;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final boolean hasQuorum;
    private final Map<String, OrdinaryWorker> workers;
    private final WorkerJournal journal;
    private final Map<Pid, String> waiting = new LinkedHashMap<>();
    /// The nodes that a load balancer sends requests to.
    private final Set<Node> serving = new LinkedHashSet<>();
    private int requests;
    private boolean hasCrashed;
    /// Whether a node that starts now has a broken build.
    private boolean deploysBrokenBuild;

    SimulatedWorkers(Trial trial) {
        this.trial = trial;
        this.simulation = trial.simulation();
        this.random = simulation.random("workers");
        this.hasQuorum = random.nextBoolean();
        Set<Trait> possible = EnumSet.allOf(Trait.class);
        if (hasQuorum) {
            // A worker that stops for want of a quorum rightly ends those that are linked to it.
            possible.remove(Trait.LINKED_NEIGHBOUR);
        }
        this.workers = OrdinaryWorker.generate(random, WORKERS, possible);
        this.journal = new WorkerJournal(simulation);
    }

    void run() {
        Duration drain = Duration.ofSeconds(random.nextInt(4, 21));
        SupervisorOptions passive = SupervisorOptions.of(
                        hasQuorum ? Placement.quorum("n1", "n2", "n3") : Placement.consistentHash())
                .drain(drain);
        SupervisorOptions options = random.nextBoolean()
                ? passive
                : passive.redistribution(Redistribution.active(50, Duration.ofSeconds(1)));
        try (SimulatedNodes<Services> nodes = SimulatedNodes.start(
                simulation,
                VOTERS.size(),
                Protocols.of(OrdinaryWorker.class, LimitProbe.class, LimitProbe.Result.class),
                Resources::none,
                (_, cluster) -> boot(cluster, options))) {
            awaitReady(nodes);
            var first = nodes.member("n1");
            nodes.run(
                    first.node(),
                    () -> workers.keySet()
                            .forEach(id -> first.app().router().call(id, new OrdinaryWorker.Size(), TIMEOUT)));
            awaitSettled(nodes);
            journal.gapSince(0);
            for (int i = 0; i < trial.faults(); i++) {
                nodes.runFor(Duration.ofMillis(random.nextInt(2_000)));
                operate(nodes, pick(List.of(Operation.values())));
                nodes.require(new Verdict(journal.faults));
            }
            serving.clear();
            awaitSettled(nodes);
            trial.converge(nodes, TIMEOUT, CHECK_INTERVAL, () -> Trial.answered(nodes, waiting));
            nodes.runFor(Duration.ofSeconds(3));
            workers.values().forEach(journal::checkBroadcasts);
            crossLimits(nodes, drain);
            checkReportedLosses(nodes);
            nodes.require(new Verdict(journal.faults));
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void crossLimits(SimulatedNodes<Services> nodes, Duration drain) {
        List<String> alive = new ArrayList<>(
                nodes.alive().stream().map(TestCluster.Member::name).toList());
        String leaving = alive.remove(random.nextInt(alive.size()));
        new LimitCrossings(nodes, leaving, pick(alive), journal).run(drain, () -> shutDown(nodes, leaving));
    }

    private void checkReportedLosses(SimulatedNodes<Services> nodes) {
        awaitSettled(nodes);
        nodes.runFor(Duration.ofSeconds(2));
        for (var member : nodes.alive()) {
            var finding = SupervisorAccess.recentLosses(member.app().workers());
            long reported = finding.map(SupervisorAccess.Finding::count).orElse(0L);
            if (hasCrashed ? reported < journal.resets : reported != journal.resets) {
                journal.fault(journal.resets + " states were reset, and " + member.name() + " reports " + finding);
            }
        }
    }

    // ---- operations

    private void operate(SimulatedNodes<Services> nodes, Operation operation) {
        List<String> alive =
                nodes.alive().stream().map(TestCluster.Member::name).toList();
        String chosen = pick(alive);
        simulation.note(chosen, "operation", operation.name());
        switch (operation) {
            case ROLLING_RESTART ->
                alive.forEach(name -> {
                    shutDown(nodes, name);
                    nodes.restart(name);
                    awaitReady(nodes);
                });
            case SCALE_OUT -> {
                if (alive.size() < trial.nodes()) {
                    nodes.addNode();
                    awaitReady(nodes);
                }
            }
            case SCALE_IN -> {
                if (hasQuorum ? !VOTERS.contains(chosen) : alive.size() > 2) {
                    shutDown(nodes, chosen);
                }
            }
            case DRAIN -> drain(nodes, nodes.member(chosen));
            case PAUSE -> {
                // Neither pause is long enough for a failover.
                if (hasQuorum) {
                    riskQuorum(nodes, () -> pause(nodes, chosen, 8_000));
                } else {
                    pause(nodes, chosen, 2_500);
                }
            }
            case QUORUM_GAP -> {
                if (hasQuorum) {
                    riskQuorum(nodes, () -> restartTwoVoters(nodes));
                }
            }
            case CRASH -> crash(nodes, chosen);
            case BROKEN_BUILD -> deployBrokenBuild(nodes, chosen);
            case OUTAGE -> {
                journal.isOutage = true;
                simulation.after(Duration.ofSeconds(4 + random.nextInt(8)), () -> journal.isOutage = false);
            }
        }
    }

    private void shutDown(SimulatedNodes<Services> nodes, String name) {
        serving.remove(nodes.member(name).node());
        nodes.shutDown(name);
        journal.gapSince(simulation.nanos() - IN_FLIGHT.toNanos());
    }

    private void crash(SimulatedNodes<Services> nodes, String name) {
        // The survivors cannot report a reset of the node's last milliseconds.
        awaitSettled(nodes);
        nodes.runFor(IN_FLIGHT);
        hasCrashed = true;
        journal.isAfterCrash = true;
        riskQuorum(nodes, () -> {
            NodeName crashed = nodes.member(name).node().name();
            nodes.crash(name);
            nodes.runFor(Duration.ofMillis(random.nextInt(5_000)));
            // Survivors that disagree about the members may each start a copy, and the journal models only one.
            if (!nodes.until(
                    () -> nodes.alive().stream()
                            .noneMatch(member -> member.cluster().nodes().contains(crashed)),
                    TIMEOUT)) {
                journal.fault("the crash of " + name + " is not detected");
            }
            nodes.restart(name);
        });
        journal.isAfterCrash = false;
    }

    /// Adds a node on which each `restore` throws, and drains an old one. Then either the cause ends, as that of an
    /// outage does, or the deploy is rolled back.
    private void deployBrokenBuild(SimulatedNodes<Services> nodes, String old) {
        deploysBrokenBuild = true;
        var added = nodes.addNode();
        awaitReady(nodes);
        deploysBrokenBuild = false;
        awaitSettled(nodes);
        DistributedSupervisor draining = nodes.member(old).app().workers();
        Set<String> failed = requireNonNull(journal.brokenBuilds.get(added.node()));
        List<String> drained = draining.children().stream()
                .filter(child -> child.owner().name().equals(old))
                .map(Child::id)
                .toList();
        failed.clear();
        drain(nodes, nodes.member(old));
        long proofs = drained.stream().filter(failed::contains).count();
        nodes.runFor(Duration.ofSeconds(2));

        Optional<String> halt = haltOf(nodes, added);
        if (proofs >= 3
                ? halt.filter(why -> why.contains(WorkerJournal.BROKEN_RESTORE)).isEmpty()
                : failed.size() < 3 && halt.isPresent()) {
            journal.fault("after the failed restores of " + failed + ", the halt of " + added.name() + " is " + halt);
        }
        if (random.nextBoolean()) {
            journal.brokenBuilds.clear();
            for (int i = 0; i < TIMEOUT.toSeconds() && haltOf(nodes, added).isPresent(); i++) {
                nodes.runFor(Duration.ofSeconds(1));
            }
            haltOf(nodes, added).ifPresent(why -> journal.fault(added.name() + " stays halted: " + why));
        }
        shutDown(nodes, added.name());
    }

    private static Optional<String> haltOf(SimulatedNodes<Services> nodes, TestCluster.Member<Services> member) {
        return nodes.call(
                member.node(), () -> SupervisorAccess.typesProblem(member.app().workers()));
    }

    private static void drain(SimulatedNodes<Services> nodes, TestCluster.Member<Services> member) {
        nodes.run(member.node(), () -> {
            var _ = member.app().workers().drain(TIMEOUT);
            member.app().workers().undrain(TIMEOUT);
        });
    }

    private void pause(SimulatedNodes<Services> nodes, String name, int millisMax) {
        // The simulated failure detector looks some seconds after each event, and excludes a node that is paused then.
        serving.clear();
        nodes.runFor(Duration.ofSeconds(8));
        awaitReady(nodes);
        Duration length = Duration.ofMillis(1 + random.nextInt(millisMax));
        nodes.pause(name, length);
        nodes.runFor(length.plusSeconds(1));
    }

    private void restartTwoVoters(SimulatedNodes<Services> nodes) {
        List<String> two = new ArrayList<>(VOTERS);
        two.remove(random.nextInt(two.size()));
        two.forEach(name -> shutDown(nodes, name));
        nodes.runFor(Duration.ofMillis(random.nextInt(5_000)));
        two.forEach(nodes::restart);
    }

    /// Workers miss broadcasts while they do not run, and those that wait in their mailboxes when they stop.
    private void riskQuorum(SimulatedNodes<Services> nodes, Runnable action) {
        long begun = simulation.nanos() - Duration.ofSeconds(3).toNanos();
        journal.isQuorumAtRisk = true;
        action.run();
        awaitReady(nodes);
        awaitSettled(nodes);
        journal.isQuorumAtRisk = false;
        journal.gapSince(begun);
    }

    private void awaitReady(SimulatedNodes<Services> nodes) {
        trial.converge(
                nodes,
                TIMEOUT,
                CHECK_INTERVAL,
                () -> new Verdict(nodes.isWhole() ? List.of() : List.of("the nodes have not met")));
        int count = nodes.alive().size();
        for (var member : nodes.alive()) {
            nodes.run(member.node(), () -> {
                member.app().workers().waitForQuorum(TIMEOUT);
                while (member.app().workers().members(TIMEOUT).active().size() != count) {
                    Self.sleep(CHECK_INTERVAL);
                }
            });
        }
        nodes.runFor(IN_FLIGHT);
        nodes.alive().forEach(member -> serving.add(member.node()));
    }

    /// Waits until every worker runs with all that it sets up.
    private void awaitSettled(SimulatedNodes<Services> nodes) {
        trial.converge(
                nodes,
                TIMEOUT,
                CHECK_INTERVAL,
                () -> new Verdict(nodes.alive().stream()
                        .flatMap(member -> workers.values().stream()
                                .filter(worker -> !isUp(member.app(), worker))
                                .map(worker -> member.name() + " misses " + worker))
                        .toList()));
    }

    private boolean isUp(Services services, OrdinaryWorker worker) {
        Optional<Pid> pid = services.workers().lookup(worker.id());
        return pid.isPresent()
                && (!worker.ticks() || journal.isTicking(worker.id()))
                && (!worker.has(Trait.CRASH_LOOP) || !journal.isOutage)
                && (!worker.has(Trait.NAME)
                        || services.names().lookup(worker.id()).equals(pid))
                && (!worker.has(Trait.GROUP)
                        || services.groups().members(OrdinaryWorker.CHANNEL).contains(pid.get()))
                && (!worker.has(Trait.PRESENCE)
                        || services.topic()
                                        .presence(String.class)
                                        .values(worker.id())
                                        .size()
                                == 1);
    }

    // ---- load

    private Services boot(Cluster cluster, SupervisorOptions options) {
        ClusterAccess.limitMessages(cluster, LimitCrossings.MESSAGE_BYTES_MAX);
        if (deploysBrokenBuild) {
            journal.brokenBuilds.put(cluster.node(), new LinkedHashSet<>());
        }
        Services services = Services.start(cluster, options, id -> requireNonNull(workers.get(id)), journal);
        Node node = cluster.node();
        node.spawn(() -> {
            while (true) {
                Self.sleep(Duration.ofMillis(random.nextInt(300)));
                if (serving.contains(node) && !node.isClosed()) {
                    act(node, services);
                }
            }
        });
        return services;
    }

    private void act(Node node, Services services) {
        if (random.nextInt(3) > 0) {
            services.topic().publish(new OrdinaryWorker.Announce(journal.broadcast(Trait.TOPIC)));
            services.groups()
                    .broadcast(OrdinaryWorker.CHANNEL, new OrdinaryWorker.Announce(journal.broadcast(Trait.GROUP)));
            return;
        }
        OrdinaryWorker worker = pick(List.copyOf(workers.values()));
        // A request would hide a worker that does not restart by itself.
        if (worker.has(Trait.CRASH_LOOP)) {
            return;
        }
        String event = "request-" + requests++;
        switch (random.nextInt(worker.has(Trait.DEFERRED_REPLIES) ? 6 : 3)) {
            case 0 -> services.router().cast(worker.id(), new OrdinaryWorker.Announce(event));
            case 1, 2 -> node.spawn(() -> apply(services, worker.id(), event));
            case 3, 4 -> node.spawn(() -> longPoll(services, worker.id(), event));
            default -> services.router().cast(worker.id(), new OrdinaryWorker.Wake());
        }
    }

    private void apply(Services services, String id, String event) {
        waiting.put(Self.pid(), event);
        try {
            var _ = services.router().call(id, new OrdinaryWorker.Apply(event), OrdinaryWorker.CALL_TIMEOUT);
        } catch (ExitException e) {
            Self.checkpoint();
            journal.fault(event + " to " + id + " has failed: " + e.getMessage());
        }
        waiting.remove(Self.pid());
    }

    /// The client repeats a failed poll under the same key, which must not run it again.
    private static void longPoll(Services services, String id, String event) {
        for (int attempt = 0; attempt < 2; attempt++) {
            try {
                var _ = services.router().callOnce(event, id, new OrdinaryWorker.Await(event), Duration.ofSeconds(30));
                return;
            } catch (ExitException _) {
                Self.checkpoint();
            }
        }
    }
}
