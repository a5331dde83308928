package dev.pando.horde;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pando.cluster.Cluster;
import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.testkit.Regions;
import dev.pando.testkit.Setup;
import dev.pando.testkit.SimulatedNodes;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;

/// Simulated nodes in several regions that supervise [Purse]s. An id begins with its region, as in `eu/ada`.
final class Continents implements AutoCloseable {

    static final SupervisorOptions SCOPED =
            SupervisorOptions.of(Placement.consistentHash()).scope("region");
    static final SupervisorOptions UNSCOPED =
            SupervisorOptions.of(Placement.consistentHash().only("region", Continents::regionOf));
    static final Duration TIMEOUT = Duration.ofSeconds(20);
    /// The shortest round trip between two regions.
    static final Duration ROUND_TRIP = Duration.ofMillis(80);
    /// Longer than the detection of a partition between regions.
    static final Duration DETECTION = Duration.ofSeconds(25);

    final Census census = new Census();
    final SimulatedNodes<App> nodes;

    private final Regions regions;
    private final List<String> crossings = new ArrayList<>();

    record App(DistributedSupervisor supervisor, Router<String> router) {}

    /// Three regions with three zones of one node each: `n1`, `n4` and `n7` are in `eu`.
    Continents(SupervisorOptions options) {
        this(Regions.threeContinents(), 9, _ -> options);
    }

    Continents(Regions regions, int count, Function<Cluster, SupervisorOptions> options) {
        this.regions = regions;
        Resources resources = Resources.of(census, new Gate());
        nodes = SimulatedNodes.start(
                Simulation.of(1),
                count,
                Setup.of(
                        Protocols.of(Purse.class),
                        () -> resources,
                        regions,
                        (_, cluster) -> boot(cluster, options.apply(cluster))));
        nodes.simulation().tap((from, to, frame) -> {
            if (!region(from).equals(region(to))) {
                crossings.add(new String(frame, ISO_8859_1));
            }
        });
        nodes.runFor(Duration.ofSeconds(6));
    }

    private static App boot(Cluster cluster, SupervisorOptions options) {
        DistributedSupervisor supervisor = DistributedSupervisor.start(cluster, "purses", options);
        return new App(
                supervisor,
                options.scope().isPresent()
                        ? Router.byScope(supervisor, Continents::regionOf, Purse::spec)
                        : Router.byKey(supervisor, Purse::spec));
    }

    static String regionOf(String id) {
        return id.substring(0, id.indexOf('/'));
    }

    String region(String node) {
        return regions.labels(node).getOrDefault("region", "");
    }

    String region(Pid pid) {
        return region(pid.node().name());
    }

    DistributedSupervisor on(String node) {
        return nodes.member(node).app().supervisor();
    }

    Router<String> router(String node) {
        return nodes.member(node).app().router();
    }

    Node node(String name) {
        return nodes.member(name).node();
    }

    <T> T call(String node, Callable<T> steps) {
        return nodes.call(node(node), steps);
    }

    Pid start(String node, String id) {
        return call(node, () -> on(node).startOrGet(Purse.spec(id), TIMEOUT).pid());
    }

    /// Returns the number of coins in the purse.
    int put(String node, String id, int coin) {
        return call(node, () -> router(node).call(id, new Purse.Put(coin), TIMEOUT));
    }

    List<Integer> coins(String node, String id) {
        return call(node, () -> router(node).call(id, new Purse.Look(), TIMEOUT))
                .all();
    }

    /// The virtual time that the steps take.
    Duration time(Runnable steps) {
        long begun = nodes.simulation().nanos();
        steps.run();
        return Duration.ofNanos(nodes.simulation().nanos() - begun);
    }

    /// The region of each start of a child, in order.
    List<String> births(String id) {
        return census.births(id).stream().map(birth -> region(birth.pid())).toList();
    }

    /// Whether a frame between two regions has contained the text.
    boolean hasCrossed(String text) {
        return crossings.stream().anyMatch(frame -> frame.contains(text));
    }

    @Override
    public void close() {
        nodes.close();
    }
}
