package dev.pando.proof.chaos.children;

import dev.pando.proof.chaos.testbed.Fault;
import dev.pando.proof.chaos.testbed.History.Event;
import dev.pando.proof.chaos.testbed.PlannedFault;
import dev.pando.proof.chaos.testbed.Testbed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;

/// Checks that nodes notice in time which nodes they have lost, and that all are back.
record NoticeChecks(Duration within) {

    /// Reports each node that detected a loss too late. A fault that ends before the deadline need not be detected.
    ///
    /// @param name of a node, by its number
    List<String> unnoticed(PlannedFault cycle, Testbed.Span span, List<Event> events, IntFunction<String> name) {
        if (cycle.fault() == Fault.CUT_TWICE) {
            // Each node is lost at another time.
            return List.of();
        }
        List<String> faults = new ArrayList<>();
        for (PlannedFault.Way way : cycle.noticed()) {
            String observer = name.apply(way.from());
            String peer = name.apply(way.to());
            long noticed = events.stream()
                    .filter(event -> !event.up()
                            && event.observer().equals(observer)
                            && event.peer().equals(peer))
                    .mapToLong(Event::nanos)
                    .min()
                    .orElse(Long.MAX_VALUE);
            long unnoticed = Math.min(noticed, span.healed()) - span.begun();
            if (isLate(unnoticed)) {
                faults.add(observer + " did not notice for " + seconds(unnoticed) + " that it had lost " + peer);
            }
        }
        return faults;
    }

    /// Whether it took too long until all nodes had sessions with all others again.
    List<String> late(Optional<Double> remergeMillis) {
        return remergeMillis
                .map(millis -> (long) (millis * 1e6))
                .filter(this::isLate)
                .map(nanos -> "one cluster again only after " + seconds(nanos))
                .stream()
                .toList();
    }

    boolean isLate(long nanos) {
        return nanos > within.toNanos();
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
