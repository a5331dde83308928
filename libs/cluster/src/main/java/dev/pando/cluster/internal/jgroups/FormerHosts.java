package dev.pando.cluster.internal.jgroups;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/// Decides how often to look for former members that no configuration or discovery lists. Most have left for
/// good, but the sides of a partition may know each other only by these addresses. A pure state machine.
final class FormerHosts<A> {

    private static final Duration RECENT_PERIOD = Duration.ofMinutes(5);
    private static final Duration LATER_INTERVAL = Duration.ofMinutes(1);

    private final Map<A, Long> absentSinceNanos = new LinkedHashMap<>();
    private OptionalLong askedAllNanos = OptionalLong.empty();

    /// The hosts to ask now: those that went missing recently, and all once a minute.
    synchronized List<A> due(Set<A> absent, long nowNanos) {
        absentSinceNanos.keySet().retainAll(absent);
        boolean asksAll = askedAllNanos.isEmpty() || nowNanos - askedAllNanos.getAsLong() >= LATER_INTERVAL.toNanos();
        if (asksAll) {
            askedAllNanos = OptionalLong.of(nowNanos);
        }
        return absent.stream()
                .filter(host ->
                        nowNanos - absentSinceNanos.computeIfAbsent(host, _ -> nowNanos) < RECENT_PERIOD.toNanos()
                                || asksAll)
                .toList();
    }
}
