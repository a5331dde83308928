package dev.pando.compat.refactoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.Cluster;
import dev.pando.compat.refactoring.Change.Safety;
import dev.pando.core.Call;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.Placement;
import dev.pando.horde.Redistribution;
import dev.pando.horde.Router;
import dev.pando.horde.SupervisorOptions;
import dev.pando.horde.internal.SupervisorAccess;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The life of a generated application with workers and no database: builds are deployed, halted, fixed and rolled
/// back while clients call.
final class WorkerHistory implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private enum Strategy {
        ROLLING,
        ROLLING_WITH_SPARE,
        CANARY
    }

    private record Pod(Build build, DistributedSupervisor workers, Router<String> router) {}

    private final long seed;
    private final Dice dice;
    private final boolean specsAreData;
    private final SupervisorOptions options;
    private final WorkerRefactorings refactorings;
    private final WorkerOracle oracle;
    private final SimulatedNodes<Pod> nodes;
    private final List<String> ids = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private int builds;
    private Build released;
    /// The build of the next node that starts.
    private Build image;

    WorkerHistory(long seed) {
        this.seed = seed;
        this.dice = new Dice(seed);
        this.specsAreData = dice.oneIn(2);
        boolean hasQuorum = dice.oneIn(2);
        log.add("quorum: " + hasQuorum + ", specs are data: " + specsAreData);
        this.options = SupervisorOptions.of(hasQuorum ? Placement.quorum("n1", "n2", "n3") : Placement.consistentHash())
                .redistribution(
                        dice.oneIn(2) ? Redistribution.passive() : Redistribution.active(100, Duration.ofSeconds(1)));
        this.refactorings = new WorkerRefactorings(dice.split(), specsAreData);
        this.oracle = new WorkerOracle(dice.split(), specsAreData);
        this.released = compile(refactorings.first());
        this.image = released;
        this.nodes = SimulatedNodes.start(
                Simulation.of(seed), NODES.size(), Protocols.none(), () -> Resources.of(oracle), this::boot);
    }

    private Pod boot(Node node, Cluster cluster) {
        Build build = image;
        node.addProtocols(Protocols.of(WorkerOracle.workerClass(build)));
        SupervisorOptions own = options.acceptStateLoss(oracle.acceptsLoss);
        Function<String, ChildSpec> specs = id -> WorkerOracle.spec(build, id);
        var workers = specsAreData
                ? DistributedSupervisor.of(cluster, "workers", own)
                : DistributedSupervisor.of(cluster, "workers", own, specs);
        node.start(workers.childSpec().behaviour());
        return new Pod(build, workers, specsAreData ? Router.byKey(workers, specs) : workers.router());
    }

    private Build compile(Schema schema) {
        return new Build(++builds, schema, kind -> WorkerRefactorings.file(schema, kind), _ -> null);
    }

    /// @throws AssertionError with the seed and the steps so far
    void run(int deploys) {
        try {
            NODES.forEach(name -> assertThat(probe(name)).isEmpty());
            for (int i = 0; i < 4; i++) {
                callAll(true);
            }
            for (int i = 0; i < deploys; i++) {
                deploy(refactorings.next(released.schema()));
            }
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "%s\n\nReplay with -Dpando.seed=%d. The history:\n%s"
                            .formatted(e.getMessage(), seed, String.join("\n", log)),
                    e);
        }
    }

    private void deploy(Change change) {
        Strategy strategy = dice.pick(List.of(Strategy.values()));
        Build next = compile(change.schema());
        log.add(strategy + " " + next + " (" + change.safety() + "): " + change.description());
        image = next;
        String first = strategy == Strategy.ROLLING || (strategy == Strategy.CANARY && dice.oneIn(2))
                ? restart(dice.pick(NODES))
                : nodes.addNode().name();
        Optional<String> halt = probe(first);
        if (halt.isPresent()) {
            halted(change, first, halt.get());
            return;
        }

        boolean isSafe = change.safety() == Safety.SAFE;
        callAll(isSafe);
        boolean rollsBack = dice.oneIn(strategy == Strategy.CANARY ? 2 : 4);
        if (strategy != Strategy.CANARY || !rollsBack) {
            rollTo(next, isSafe);
        }
        if (!rollsBack) {
            released = next;
            return;
        }
        oracle.acceptsLoss = change.safety().compareTo(Safety.ONE_WAY) >= 0;
        log.add("  roll back" + (oracle.acceptsLoss ? ", accepting a loss" : ""));
        rollTo(released, isSafe);
        oracle.acceptsLoss = false;
    }

    private void halted(Change change, String name, String reason) {
        log.add("  halted: " + reason);
        assertThat(change.safety()).as("the safety of a change that halts").isEqualTo(Safety.BREAKING);
        var newcomer = nodes.member(name);
        nodes.run(newcomer.node(), () -> ids.forEach(id -> peek(newcomer.app(), id)));
        if (dice.oneIn(3)) {
            String other =
                    dice.pick(NODES.stream().filter(each -> !each.equals(name)).toList());
            log.add("  " + other + " restarts with its former build");
            image = released;
            assertThat(probe(restart(other))).isEmpty();
        }
        assertThat(probe(name)).isPresent();
        assertThat(newcomer.app().workers().children())
                .noneMatch(child -> child.owner().equals(newcomer.node().name()));

        rollTo(released, true);
        String withoutPackages = reason.replaceAll("`shop\\.k\\d+\\.", "`");
        change.remedy()
                .ifPresent(
                        remedy -> deploy(refactorings.forWorkers(released.schema(), remedy.follow(withoutPackages))));
    }

    /// Replaces the nodes of other builds one by one, and removes the spare one.
    private void rollTo(Build build, boolean isSafe) {
        image = build;
        for (var member : nodes.alive()) {
            if (!NODES.contains(member.name())) {
                nodes.shutDown(member.name());
            } else if (!member.app().build().equals(build)) {
                assertThat(probe(restart(member.name())))
                        .as("the halt of %s", build)
                        .isEmpty();
                callAll(isSafe);
            }
        }
        callAll(true);
    }

    private String restart(String name) {
        nodes.shutDown(name);
        nodes.restart(name);
        return name;
    }

    /// Asks what the readiness probe would, once the node has had time to join.
    private Optional<String> probe(String name) {
        assertThat(nodes.until(nodes::isWhole, TIMEOUT)).isTrue();
        nodes.runFor(Duration.ofMillis(dice.between(500, 2_500)));
        DistributedSupervisor workers = nodes.member(name).app().workers();
        return nodes.call(nodes.member(name).node(), () -> {
            workers.waitForQuorum(TIMEOUT);
            return SupervisorAccess.typesProblem(workers).or(() -> SupervisorAccess.confirmReady(workers));
        });
    }

    /// All nodes ask for a new worker at once, and then one of them changes each worker's state.
    ///
    /// @param isSafe whether every node can read every request and answer
    private void callAll(boolean isSafe) {
        String fresh = "worker-" + ids.size();
        ids.add(fresh);
        nodes.alive().forEach(member -> member.node().spawn(() -> peek(member.app(), fresh)));
        var client = dice.pick(nodes.alive());
        nodes.run(client.node(), () -> {
            for (String id : ids) {
                try {
                    client.app().router().call(id, oracle.request(client.app().build()), TIMEOUT);
                } catch (ExitException e) {
                    if (isSafe || !e.reason().describe().matches(".*(cannot read|answer is an unreadable).*")) {
                        throw e;
                    }
                }
            }
        });
        assertThat(oracle.violations).isEmpty();
    }

    /// Sends the request that no refactoring changes.
    private static void peek(Pod pod, String id) {
        pod.router()
                .call(
                        id,
                        (Call<?>) Binding.construct(pod.build()
                                .nested(pod.build().schema().kinds().getFirst().id(), "Peek")),
                        TIMEOUT);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
