package dev.pando.spring.internal.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.springframework.scheduling.support.CronExpression;

/// The times at which a schedule is due. Every instance computes the same ones, whenever it has started.
sealed interface Timetable {

    /// The first due time after the given one; empty if there is none.
    Optional<Instant> next(Instant after);

    /// Equal for equal timetables. It is stored, to detect a change.
    String text();

    /// The last due time that is later than `after`, and not later than `now`.
    default Optional<Instant> latest(Instant after, Instant now) {
        // Searches back in growing steps, because millions of due times may lie between the two.
        Instant from = now;
        for (Duration step = Duration.ofMillis(1);
                from.isAfter(after) && due(from, now).isEmpty();
                step = step.multipliedBy(2)) {
            from = now.minus(step);
        }
        Optional<Instant> latest = Optional.empty();
        for (var due = due(from.isAfter(after) ? from : after, now); due.isPresent(); due = due(due.get(), now)) {
            latest = due;
        }
        return latest;
    }

    private Optional<Instant> due(Instant after, Instant now) {
        return next(after).filter(next -> !next.isAfter(now));
    }

    record Cron(CronExpression expression, ZoneId zone) implements Timetable {
        @Override
        public Optional<Instant> next(Instant after) {
            return Optional.ofNullable(expression.next(after.atZone(zone))).map(ZonedDateTime::toInstant);
        }

        @Override
        public String text() {
            return expression + " " + zone;
        }
    }

    record Every(Duration interval) implements Timetable {
        public Every {
            if (interval.toMillis() < 1) {
                throw new IllegalArgumentException("every is " + interval + "; give an interval such as 30s");
            }
        }

        @Override
        public Optional<Instant> next(Instant after) {
            long millis = interval.toMillis();
            return Optional.of(Instant.ofEpochMilli((Math.floorDiv(after.toEpochMilli(), millis) + 1) * millis));
        }

        @Override
        public String text() {
            return "every " + interval;
        }
    }
}
