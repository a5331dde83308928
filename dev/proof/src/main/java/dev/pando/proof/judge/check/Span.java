package dev.pando.proof.judge.check;

import dev.pando.proof.judge.history.Event;
import dev.pando.proof.judge.history.Event.Busy;
import java.util.Comparator;
import java.util.stream.Stream;

/// A closed interval of virtual time, in milliseconds.
record Span(double from, double to) {

    static Span at(Event event) {
        return new Span(event.millis(), event.millis());
    }

    static Span between(Event earlier, Event later) {
        return new Span(earlier.millis(), later.millis());
    }

    double length() {
        return to - from;
    }

    boolean contains(double millis) {
        return from <= millis && millis <= to;
    }

    boolean overlaps(Span other) {
        return from <= other.to && other.from <= to;
    }

    Span widen(double before, double after) {
        return new Span(from - before, to + after);
    }

    /// The time of this span in which none of the work runs.
    double idleMillis(Stream<Busy> work) {
        double idle = 0;
        double covered = from;
        for (Busy busy : work.filter(one -> one.millis() < to && one.until() > from)
                .sorted(Comparator.comparingDouble(Event::millis))
                .toList()) {
            idle += Math.max(0, busy.millis() - covered);
            covered = Math.max(covered, busy.until());
        }
        return idle + Math.max(0, to - covered);
    }
}
