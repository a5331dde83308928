package dev.pando.testkit;

import dev.pando.core.LeaseStore;
import dev.pando.core.Self;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The lease store of singletons in a [Simulation]. All nodes share one, and it survives their crashes.
///
/// ```java
/// try (Simulation simulation = Simulation.of(1)) {
///     SimulatedLeaseStore leases = SimulatedLeaseStore.of(simulation);
///     leases.disconnect("n1", Duration.ofSeconds(30));
/// }
/// ```
public final class SimulatedLeaseStore implements LeaseStore {

    private static final int LATENCY_MAX_MICROS = 3_000;

    private final Simulation simulation;
    private final Duration lease;
    private final RandomGenerator random;
    private final Map<List<String>, Row> rows = new HashMap<>();
    private final Map<String, Long> disconnectedUntilNanos = new HashMap<>();
    private long unreliableUntilNanos;

    private SimulatedLeaseStore(Simulation simulation, Duration lease) {
        this.simulation = simulation;
        this.lease = lease;
        this.random = simulation.random("leases");
    }

    /// A store with the default lease of 10 seconds.
    public static SimulatedLeaseStore of(Simulation simulation) {
        return of(simulation, DEFAULT_LEASE);
    }

    public static SimulatedLeaseStore of(Simulation simulation, Duration lease) {
        return new SimulatedLeaseStore(simulation, lease);
    }

    /// Makes the store unavailable to one node for a while. Each request hangs for up to a lease, and then fails.
    public void disconnect(String node, Duration time) {
        disconnectedUntilNanos.merge(node, simulation.nanos() + time.toNanos(), Math::max);
    }

    /// Makes writes unreliable for a while. A write may fail and still commit, at once or up to two leases later, or
    /// be confirmed up to a lease late.
    public void loseCommits(Duration time) {
        unreliableUntilNanos = Math.max(unreliableUntilNanos, simulation.nanos() + time.toNanos());
    }

    /// Ends all faults. Late commits that are under way still happen.
    public void heal() {
        disconnectedUntilNanos.clear();
        unreliableUntilNanos = 0;
    }

    @Override
    public Duration lease() {
        return lease;
    }

    @Override
    public Optional<Row> read(String cluster, String name) {
        connect();
        Optional<Row> row = Optional.ofNullable(rows.get(List.of(cluster, name)));
        latency();
        return row;
    }

    @Override
    public boolean compareAndSet(String cluster, String name, Row next) {
        connect();
        List<String> key = List.of(cluster, name);
        boolean unreliable = simulation.nanos() < unreliableUntilNanos;
        if (unreliable && random.nextInt(4) == 0) {
            simulation.after(upTo(lease.multipliedBy(2)), () -> commit(key, next));
            throw new IllegalStateException("the connection was lost during the commit");
        }
        boolean stored = commit(key, next);
        latency();
        if (unreliable && random.nextInt(3) == 0) {
            throw new IllegalStateException("the connection was lost after the commit");
        }
        if (unreliable && random.nextBoolean()) {
            sleep(upTo(lease));
        }
        return stored;
    }

    private boolean commit(List<String> key, Row next) {
        Row row = rows.get(key);
        boolean follows = next.version() == (row == null ? 0 : row.version()) + 1;
        if (follows) {
            rows.put(key, next);
        }
        return follows;
    }

    private void connect() {
        latency();
        if (Self.inProcess()
                && simulation.nanos()
                        < disconnectedUntilNanos.getOrDefault(Self.node().name().name(), 0L)) {
            sleep(upTo(lease));
            throw new IllegalStateException("the lease store does not answer");
        }
    }

    private void latency() {
        sleep(Duration.ofNanos(1_000L * random.nextInt(LATENCY_MAX_MICROS)));
    }

    private Duration upTo(Duration max) {
        return Duration.ofNanos(random.nextLong(max.toNanos()));
    }

    /// The test itself meets no latency.
    private static void sleep(Duration time) {
        if (Self.inProcess()) {
            Self.sleep(time);
        }
    }
}
