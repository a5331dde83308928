package dev.pando.donations;

import dev.pando.cluster.Cluster;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Restart;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.global.GlobalConfig;
import dev.pando.global.GlobalRegistry;
import dev.pando.observer.console.Console;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Workers under names that a majority has granted; a [WorkerRestarter] on each node starts again what is gone.
final class GlobalWorkers implements Workers {

    private final GlobalRegistry registry;
    private final NamedWorkers own;

    GlobalWorkers(Cluster cluster, GlobalConfig names) {
        this.registry = GlobalRegistry.of(cluster, "donations", names);
        // Without a majority there is no name to start again with: that waits for the restarter.
        this.own = new NamedWorkers(cluster.node(), registry, Restart.TEMPORARY, Duration.ZERO);
    }

    @Override
    public Node node() {
        return own.node();
    }

    @Override
    public ChildSpec childSpec() {
        return ChildSpec.of(
                "donations",
                Supervisor.of(
                        Strategy.ONE_FOR_ONE,
                        registry.childSpec(),
                        own.childSpec(),
                        ChildSpec.of(WorkerRestarter.NAME.value(), new WorkerRestarter(this))
                                .name(WorkerRestarter.NAME)));
    }

    @Override
    public Console shownBy(Console console) {
        return console.registry(registry);
    }

    @Override
    public boolean isReady(int nodes) {
        return registry.status().leader().isPresent();
    }

    @Override
    public Pid startOrGet(String donationId, Duration within) {
        node().cast(WorkerRestarter.NAME, new WorkerRestarter.Wanted(donationId));
        return own.startOrGet(donationId, within);
    }

    Optional<Pid> lookup(String donationId) {
        return own.lookup(donationId);
    }

    /// The donations that have a worker on some node, as this one knows.
    List<String> everywhere() {
        return registry.entries().stream()
                .map(entry -> String.valueOf(entry.key()))
                .toList();
    }

    @Override
    public List<String> here() {
        return own.here();
    }

    @Override
    public int missing(NodeName lost) {
        return node().call(WorkerRestarter.NAME, new WorkerRestarter.Missing(lost));
    }
}
