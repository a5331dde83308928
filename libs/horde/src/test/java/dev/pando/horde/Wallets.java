package dev.pando.horde;

import dev.pando.core.ChildSpec;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.ProcessBody;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.StateStore;
import dev.pando.core.Token;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.SimulatedStateStore;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/// Two simulated nodes with [Wallet]s behind routers, with default options, and a store whose writes are counted.
final class Wallets implements AutoCloseable, StateStore {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    record App(DistributedSupervisor supervisor, Router<String> router) {}

    final Simulation simulation = Simulation.of(1);
    final SimulatedStateStore store = SimulatedStateStore.of(simulation);
    final SimulatedNodes<App> nodes;

    /// The ids of the answers that are in the store.
    final Set<String> storedAnswers = new LinkedHashSet<>();

    int writes;

    Wallets() {
        this(SupervisorOptions.of(Placement.consistentHash()));
    }

    Wallets(SupervisorOptions options) {
        nodes = SimulatedNodes.start(
                simulation, 2, Protocols.of(Wallet.class), () -> Resources.of(this), (_, cluster) -> {
                    DistributedSupervisor supervisor = DistributedSupervisor.start(cluster, "wallets", options);
                    return new App(supervisor, Router.byKey(supervisor, id -> ChildSpec.of(id, new Wallet(id))));
                });
    }

    Node node() {
        return nodes.member("n1").node();
    }

    /// That of n1.
    Router<String> router() {
        return nodes.member("n1").app().router();
    }

    /// Starts the wallet of a key.
    Pid pid(String key) {
        return call(() -> nodes.member("n1")
                .app()
                .supervisor()
                .startOrGet(ChildSpec.of(key, new Wallet(key)))
                .pid());
    }

    /// A key whose wallet runs on that node.
    String keyOn(String name) {
        for (int i = 0; ; i++) {
            if (pid("wallet-" + i).node().name().equals(name)) {
                return "wallet-" + i;
            }
        }
    }

    List<Integer> coins(String key) {
        return call(() -> router().call(key, new Wallet.Read(), TIMEOUT)).coins();
    }

    <T> T call(Callable<T> steps) {
        return nodes.call(node(), steps);
    }

    void run(ProcessBody steps) {
        nodes.run(node(), steps);
    }

    /// Begins something on n1. The future gets its result, or the reason of its failure.
    CompletableFuture<Object> begin(Callable<?> steps) {
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        node().spawn(() -> {
            try {
                outcome.complete(steps.call());
            } catch (ExitException e) {
                outcome.complete(e.reason());
            }
        });
        return outcome;
    }

    /// The result, or the reason of the failure.
    Object outcome(Callable<?> steps) {
        CompletableFuture<Object> outcome = begin(steps);
        if (!nodes.until(outcome::isDone, Duration.ofMinutes(10))) {
            throw new AssertionError("no outcome in 10 minutes");
        }
        return outcome.join();
    }

    @Override
    public Opening open(String key, Token token, Duration timeout) {
        return store.open(key, token, timeout);
    }

    @Override
    public boolean write(String key, Token token, Change change, Duration timeout) {
        boolean written = store.write(key, token, change, timeout);
        if (written) {
            writes++;
            change.forgotten().forEach(storedAnswers::remove);
            change.answers().forEach(answer -> storedAnswers.add(answer.id()));
        }
        return written;
    }

    @Override
    public void close() {
        nodes.close();
    }
}
