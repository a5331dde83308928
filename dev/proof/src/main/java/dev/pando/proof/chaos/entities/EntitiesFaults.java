package dev.pando.proof.chaos.entities;

import dev.pando.proof.chaos.testbed.PlannedFault.Way;
import dev.pando.proof.chaos.testbed.Program;
import dev.pando.proof.chaos.testbed.Times;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Injects one fault and heals it. If the fault takes a node away, the others must take over before the heal.
final class EntitiesFaults {

    /// Longer than the default failure timeout, so that the nodes give each other up.
    private static final Duration PARTITION_TIME = Duration.ofSeconds(8);

    /// A session that waits for the standby has committed, and has not answered yet.
    static final String LOSE_ANSWERS = """
        create or replace function lose_answers(duration interval) returns setof int language plpgsql as $$
        begin
            while clock_timestamp() < now() + duration loop
                perform pg_stat_clear_snapshot();
                return query select pid from pg_stat_activity
                    where case when wait_event = 'SyncRep' then pg_terminate_backend(pid) end;
                perform pg_sleep(case when found then 0.1 else 0.002 end);
            end loop;
        end $$
        """;

    private final Deployment deployment;
    private final Clients clients;
    private final int victim;
    private final List<Integer> others;
    private final Duration time;
    private final List<String> violations = new ArrayList<>();
    private Optional<Double> takeoverMillis = Optional.empty();
    private int lostAnswers;

    /// @param time how long the fault lasts beyond what it needs
    EntitiesFaults(Deployment deployment, Clients clients, int victim, Duration time) {
        this.deployment = deployment;
        this.clients = clients;
        this.victim = victim;
        this.others = Deployment.NODES.stream().filter(node -> node != victim).toList();
        this.time = time;
    }

    void inject(EntitiesFault fault) throws IOException, InterruptedException {
        Program node = deployment.node(victim).program();
        switch (fault) {
            case KILL_NODE -> {
                deployment.withdraw(victim);
                node.kill();
                awaitTakeover();
                node.close();
                deployment.start(victim);
            }
            case STOP_NODE -> {
                node.pause();
                awaitTakeover();
                node.resume();
            }
            case PAUSE_NODE -> {
                node.pause();
                Thread.sleep(time);
                node.resume();
            }
            case RESTART_NODE -> restart(node);
            case ROLLING_RESTART -> restartAll();
            case PARTITION_NODES -> partition(others);
            case PARTITION_DATABASE -> partition(List.of(Deployment.DATABASE));
            case ISOLATE_NODE ->
                partition(Stream.concat(others.stream(), Stream.of(Deployment.DATABASE))
                        .toList());
            case LOSE_ANSWERS ->
                lostAnswers = deployment
                        .database()
                        .query("select distinct lose_answers('5 s')")
                        .size();
            case KILL_DATABASE -> {
                deployment.database().killPrimary();
                Thread.sleep(time);
                deployment.database().startPrimary();
            }
            case PROMOTE_STANDBY -> {
                deployment.database().losePrimary();
                Thread.sleep(time);
                deployment.database().promoteStandby();
            }
        }
    }

    /// A graceful restart must not fail any call through another node.
    private void restart(Program node) throws IOException, InterruptedException {
        long begun = clients.now();
        deployment.withdraw(victim);
        if (!node.stop()) {
            violations.add("node" + victim + " does not shut down gracefully");
        }
        awaitTakeover();
        deployment.start(victim);
        clients.history().stream()
                .filter(exchange -> exchange.invokedNanos() > begun && exchange.node() != victim)
                .filter(exchange ->
                        !exchange.answer().isConfirmed() && exchange.answer().status() != Answer.Status.REFUSED)
                .forEach(exchange -> violations.add(exchange + " has failed during a graceful restart"));
    }

    private void restartAll() throws IOException, InterruptedException {
        for (int node : Deployment.NODES) {
            var one = new EntitiesFaults(deployment, clients, node, Duration.ZERO);
            one.inject(EntitiesFault.RESTART_NODE);
            violations.addAll(one.violations());
        }
    }

    private void partition(List<Integer> lost) throws InterruptedException {
        List<Way> ways = Way.between(List.of(victim), lost);
        long begun = clients.now();
        deployment.network().cut(ways);
        // A node that reaches the database keeps its shards.
        if (lost.contains(Deployment.DATABASE)) {
            awaitTakeover();
        }
        Thread.sleep(PARTITION_TIME.plus(time).minusNanos(clients.now() - begun));
        deployment.heal(ways);
    }

    private void awaitTakeover() throws InterruptedException {
        long begun = clients.now();
        clients.awaitAnswers(others).forEach(silent -> violations.add("without node" + victim + ", " + silent));
        takeoverMillis = Optional.of(Times.millis(clients.now() - begun));
        // The new owners make changes that the victim does not know.
        Thread.sleep(time);
    }

    /// How long it took until all accounts answered without the victim, if the fault demands that.
    Optional<Double> takeoverMillis() {
        return takeoverMillis;
    }

    int lostAnswers() {
        return lostAnswers;
    }

    List<String> violations() {
        return List.copyOf(violations);
    }
}
