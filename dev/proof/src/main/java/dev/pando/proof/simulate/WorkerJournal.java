package dev.pando.proof.simulate;

import dev.pando.core.Node;
import dev.pando.core.Self;
import dev.pando.proof.simulate.OrdinaryWorker.Trait;
import dev.pando.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Records what the workers of a simulation handle, and finds lost states and doubled or lost messages.
final class WorkerJournal implements OrdinaryWorker.Observer {

    static final String BROKEN_RESTORE = "the level must be positive";

    private record Broadcast(String event, Trait audience, long nanos) {}

    private record Gap(long fromNanos, long toNanos) {}

    private final Simulation simulation;
    private final Map<String, Set<String>> handled = new LinkedHashMap<>();
    private final Map<String, Long> tickedNanos = new LinkedHashMap<>();
    private final List<Broadcast> broadcasts = new ArrayList<>();
    private final List<Gap> gaps = new ArrayList<>();
    private final Set<String> blocked = new LinkedHashSet<>();
    private final Set<String> crashed = new LinkedHashSet<>();
    private final Set<String> everReset = new LinkedHashSet<>();
    final List<String> faults = new ArrayList<>();

    /// Whether the workers with [Trait#CRASH_LOOP] crash at each tick.
    boolean isOutage;

    /// Whether a node may lose its quorum. It then has to kill a worker that is blocked in its handler.
    boolean isQuorumAtRisk;

    /// Whether a node has just crashed. That resets its workers, and those that are linked to them.
    boolean isAfterCrash;

    /// The nodes on which each `restore` throws, with the workers for which it has.
    final Map<Node, Set<String>> brokenBuilds = new LinkedHashMap<>();

    /// How often a worker that had run before has started with `init`.
    int resets;

    WorkerJournal(Simulation simulation) {
        this.simulation = simulation;
    }

    @Override
    public void initialized(String id) {
        if (handled.containsKey(id)) {
            resets++;
        }
        boolean wasKilled = (blocked.remove(id) && isQuorumAtRisk) || isAfterCrash;
        if (wasKilled || crashed.contains(id)) {
            everReset.add(id);
        } else if (!eventsOf(id).isEmpty()) {
            fault(id + " has lost its state on " + Self.node());
        }
        eventsOf(id).clear();
        crashed.remove(id);
    }

    @Override
    public void restored(String id, Set<String> events) {
        Set<String> failed = brokenBuilds.get(Self.node());
        if (failed != null) {
            failed.add(id);
            throw new IllegalArgumentException(BROKEN_RESTORE);
        }
        if (!events.equals(eventsOf(id))) {
            fault(id + " resumes with " + events.size() + " of " + eventsOf(id).size() + " events");
        }
    }

    @Override
    public void handled(String id, String event) {
        if (!eventsOf(id).add(event)) {
            fault(id + " handles " + event + " twice");
        }
    }

    @Override
    public void blocked(String id, boolean isBlocked) {
        if (isBlocked) {
            blocked.add(id);
        } else {
            blocked.remove(id);
        }
    }

    @Override
    public void ticked(OrdinaryWorker worker) {
        if (isOutage && worker.has(Trait.CRASH_LOOP)) {
            crashed.add(worker.id());
            throw new IllegalStateException("the device does not answer");
        }
        tickedNanos.put(worker.id(), simulation.nanos());
    }

    private Set<String> eventsOf(String id) {
        return handled.computeIfAbsent(id, _ -> new LinkedHashSet<>());
    }

    void fault(String text) {
        faults.add("at " + Duration.ofNanos(simulation.nanos()).toMillis() + " ms, " + text);
    }

    boolean isTicking(String id) {
        return simulation.nanos() - tickedNanos.getOrDefault(id, 0L) < 2 * OrdinaryWorker.TICK_INTERVAL.toNanos();
    }

    /// Names a broadcast to the workers that have a trait.
    String broadcast(Trait audience) {
        var broadcast = new Broadcast(audience + "-" + broadcasts.size(), audience, simulation.nanos());
        broadcasts.add(broadcast);
        return broadcast.event();
    }

    /// Excuses the loss of the broadcasts since a time.
    void gapSince(long nanos) {
        gaps.add(new Gap(nanos, simulation.nanos()));
    }

    void checkBroadcasts(OrdinaryWorker worker) {
        if (everReset.contains(worker.id())) {
            return;
        }
        broadcasts.stream()
                .filter(one ->
                        worker.has(one.audience()) && !eventsOf(worker.id()).contains(one.event()))
                .filter(one ->
                        gaps.stream().noneMatch(gap -> gap.fromNanos() <= one.nanos() && one.nanos() <= gap.toNanos()))
                .findFirst()
                .ifPresent(one -> faults.add(worker.id() + " has missed " + one + "; the gaps are " + gaps));
    }
}
