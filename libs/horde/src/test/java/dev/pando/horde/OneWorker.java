package dev.pando.horde;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.pando.core.Behaviour;
import dev.pando.core.Call;
import dev.pando.core.Cast;
import dev.pando.core.ChildSpec;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.function.Function;

/// Two simulated nodes, and one worker that begins on `n1`.
final class OneWorker implements AutoCloseable {

    static final String ID = "worker";
    static final Duration TIMEOUT = ofSeconds(60);

    final SimulatedNodes<DistributedSupervisor> nodes;

    OneWorker(Behaviour worker, Object resource) {
        nodes = SimulatedNodes.start(
                Simulation.of(1), 1, Protocols.of(worker.getClass()), () -> Resources.of(resource), (node, cluster) -> {
                    HordeRegistry names = HordeRegistry.of(cluster, "names");
                    node.addResources(Resources.of(names));
                    var workers = DistributedSupervisor.of(
                            cluster, "workers", Placement.consistentHash(), id -> ChildSpec.of(id, worker));
                    node.start(Supervisor.of(Strategy.REST_FOR_ONE, names, workers));
                    return workers;
                });
        on("n1", workers -> workers.startOrGet(ChildSpec.of(ID, worker), TIMEOUT));
        nodes.addNode();
        nodes.runFor(ofSeconds(3));
    }

    <T> T on(String node, Function<DistributedSupervisor, T> request) {
        return nodes.call(
                nodes.member(node).node(),
                () -> request.apply(nodes.member(node).app()));
    }

    int call(Call<Integer> request) {
        return on("n2", workers -> workers.router().call(ID, request, TIMEOUT));
    }

    void cast(Cast message) {
        nodes.member("n2").node().cast(nodes.member("n2").app().via(ID), message);
        nodes.runFor(ofMillis(50));
    }

    boolean move() {
        return on("n1", workers -> workers.move(ID, nodes.member("n2").node().name(), TIMEOUT));
    }

    Duration shutDown() {
        long begun = nodes.simulation().nanos();
        nodes.shutDown("n1");
        return Duration.ofNanos(nodes.simulation().nanos() - begun);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
