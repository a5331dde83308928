package dev.pando.horde;

import dev.pando.core.Call;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.SimulatedStateStore;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.List;

/// Three simulated nodes that supervise [Account]s and share a store.
final class Accounts implements AutoCloseable {

    static final SupervisorOptions DEFAULTS = SupervisorOptions.of(Placement.consistentHash());
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    final SimulatedStateStore store;
    final SimulatedNodes<DistributedSupervisor> nodes;

    Accounts(long seed, SupervisorOptions options) {
        Simulation simulation = Simulation.of(seed);
        SimulatedStateStore shared = SimulatedStateStore.of(simulation);
        store = shared;
        nodes = SimulatedNodes.start(
                simulation,
                3,
                Protocols.of(Account.class),
                () -> Resources.of(shared),
                (_, cluster) -> DistributedSupervisor.start(cluster, "accounts", options));
        nodes.runFor(Duration.ofSeconds(2));
        nodes.alive()
                .forEach(member -> nodes.run(member.node(), () -> member.app().waitForQuorum(TIMEOUT)));
    }

    DistributedSupervisor on(String node) {
        return nodes.member(node).app();
    }

    Pid start(String node, String id) {
        return nodes.call(
                on(node).node(), () -> on(node).startOrGet(Account.spec(id)).pid());
    }

    long call(String node, String id, Call<Long> request) {
        return nodes.call(
                on(node).node(), () -> Router.byKey(on(node), Account::spec).call(id, request, TIMEOUT));
    }

    List<ChildState> state(String node, String id) {
        return Supervisors.state(on(node), id);
    }

    /// A node that does not run this process.
    String otherThan(Pid pid) {
        return pid.node().name().equals("n1") ? "n2" : "n1";
    }

    @Override
    public void close() {
        nodes.close();
    }
}
