package dev.pando.horde.internal.supervisor.directory;

import dev.pando.core.Ref;
import dev.pando.core.spi.Clock;
import dev.pando.horde.internal.SupervisorAccess.Finding;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol.Losses.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The states that the nodes of a supervisor have recently lost. It outlives the server. Thread-safe.
///
/// It is a grow-only counter (a CRDT) whose parts expire. Each node counts into a series of its own, which ends after
/// 15 minutes without a loss. Nodes exchange ages instead of times, so their clocks need not agree.
public final class LossLedger {

    private static final long REPORT_PERIOD_NANOS = TimeUnit.MINUTES.toNanos(15);

    private record Known(long count, String last, long lastNanos) {}

    private final Clock clock;
    private final Map<Ref, Known> known = new LinkedHashMap<>();
    private final Set<Ref> changed = new LinkedHashSet<>();
    private @Nullable Ref own;
    private long total;

    LossLedger(Clock clock) {
        this.clock = clock;
    }

    /// Counts a state that this node has lost.
    ///
    /// @param freshId is used if this loss begins a series
    public synchronized void count(String description, Ref freshId) {
        expire();
        Ref id = own != null && known.containsKey(own) ? own : freshId;
        own = id;
        total++;
        merge(new Series(id, countOf(id) + 1, description, 0));
    }

    public synchronized void merge(Series series) {
        if (series.count() > countOf(series.id())) {
            known.put(series.id(), new Known(series.count(), series.last(), clock.nanos() - series.ageNanos()));
            changed.add(series.id());
        }
    }

    private long countOf(Ref id) {
        Known series = known.get(id);
        return series == null ? 0 : series.count();
    }

    public synchronized List<Series> all() {
        expire();
        List<Series> all = new ArrayList<>();
        known.forEach((id, one) -> all.add(new Series(id, one.count(), one.last(), clock.nanos() - one.lastNanos())));
        return all;
    }

    /// The series that have grown since the last call.
    public synchronized List<Series> takeChanged() {
        if (changed.isEmpty()) {
            return List.of();
        }
        List<Series> grown =
                all().stream().filter(one -> changed.contains(one.id())).toList();
        changed.clear();
        return grown;
    }

    private void expire() {
        known.values().removeIf(one -> clock.nanos() - one.lastNanos() >= REPORT_PERIOD_NANOS);
    }

    /// How many losses this node has ever counted itself.
    public synchronized long total() {
        return total;
    }

    public Optional<Finding> recent() {
        List<Series> all = all();
        return all.stream()
                .min(Comparator.comparingLong(Series::ageNanos))
                .map(latest -> new Finding(all.stream().mapToLong(Series::count).sum(), latest.last()));
    }
}
