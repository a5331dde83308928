package dev.pando.cluster.internal.jgroups;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jgroups.Address;

/// The members that have entered the view so recently that the leader of a merge may not know of them.
final class Newcomers {

    /// The maximum age of the views with which a merge begins. A merge waits for 2 seconds after each view change.
    static final Duration VIEW_AGE_MAX = Duration.ofSeconds(5);

    private final LongSupplier nanos;
    private final Duration recent;
    /// When each member of the view has entered it.
    private final Map<Address, Long> entered = new LinkedHashMap<>();

    /// @param nanos a clock that never goes back
    Newcomers(LongSupplier nanos, Timeouts timeouts) {
        this.nanos = nanos;
        this.recent = timeouts.of(VIEW_AGE_MAX);
    }

    synchronized void viewInstalled(List<Address> members) {
        long now = nanos.getAsLong();
        entered.keySet().retainAll(members);
        members.forEach(member -> entered.putIfAbsent(member, now));
    }

    synchronized List<Address> list() {
        long now = nanos.getAsLong();
        return entered.entrySet().stream()
                .filter(member -> now - member.getValue() <= recent.toNanos())
                .map(Map.Entry::getKey)
                .toList();
    }
}
