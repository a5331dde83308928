package dev.pando.observer.console;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The load of all nodes in the last 15 minutes, for pages that are opened later. Confined to one process.
final class History {

    static final Duration SPAN = Duration.ofMinutes(15);

    /// A little less than the interval of unwatched reports, so that jitter drops none of them.
    static final Duration RESOLUTION = Duration.ofSeconds(4);

    /// @param nodes the [Load] of each node that has answered
    record Sample(Instant time, Map<String, Map<String, Double>> nodes) {}

    private final Deque<Sample> samples = new ArrayDeque<>();

    void add(Overview overview) {
        Instant now = overview.time();
        if (!samples.isEmpty()
                && Duration.between(samples.getLast().time(), now).abs().compareTo(RESOLUTION) < 0) {
            return;
        }
        Map<String, Map<String, Double>> nodes = new TreeMap<>();
        overview.nodes()
                .forEach(node ->
                        node.load().ifPresent(load -> nodes.put(node.name().toString(), load)));
        // After the clock was set back, the samples would be out of order.
        samples.removeIf(old -> old.time().isAfter(now) || old.time().isBefore(now.minus(SPAN)));
        samples.addLast(new Sample(now, nodes));
    }

    /// The oldest first.
    List<Sample> samples() {
        return List.copyOf(samples);
    }
}
