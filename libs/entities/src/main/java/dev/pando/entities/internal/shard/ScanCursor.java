package dev.pando.entities.internal.shard;

import dev.pando.core.TimerStore.Position;
import dev.pando.sql.internal.entities.EntityStore.DuePage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Where the [DueScanner] continues its pass over all due items.
///
/// While another session keeps an old snapshot, as a backup does, PostgreSQL keeps the index entries of all handled
/// items, and a scan from the start steps over each of them. So a pass starts at the first item that the last pass
/// has met, or shortly before that pass. An occasional full pass finds what has appeared behind that point, such as
/// the messages of a node whose clock is behind.
final class ScanCursor {

    /// Covers the time between a commit's timestamp and its visibility.
    static final Duration OVERLAP = Duration.ofSeconds(5);

    private static final Duration FULL_PASS_INTERVAL_MIN = Duration.ofSeconds(5);
    static final Duration FULL_PASS_INTERVAL_MAX = Duration.ofSeconds(30);

    /// Between those bounds, the interval is this many times the duration of a full pass's first page.
    private static final int FULL_PASS_SPACING = 100;

    /// Empty between passes.
    private Optional<Position> next = Optional.empty();

    private Instant nextPassStart = Instant.MIN;
    private long fullPassNanos;

    ScanCursor(long nowNanos) {
        this.fullPassNanos = nowNanos;
    }

    boolean isInPass() {
        return next.isPresent();
    }

    /// Empty for the first page of a full pass.
    Optional<Position> position(long nowNanos) {
        if (isInPass()) {
            return next;
        }
        return nowNanos - fullPassNanos >= 0 ? Optional.empty() : Optional.of(new Position(nextPassStart, 0));
    }

    /// @param startNanos as given to [#position]
    /// @param now the time for which the page was read
    void advance(DuePage page, Instant now, long startNanos, long endNanos) {
        if (position(startNanos).isEmpty()) {
            fullPassNanos = endNanos
                    + Math.clamp(
                            FULL_PASS_SPACING * (endNanos - startNanos),
                            FULL_PASS_INTERVAL_MIN.toNanos(),
                            FULL_PASS_INTERVAL_MAX.toNanos());
        }
        if (!isInPass()) {
            Instant recent = now.minus(OVERLAP);
            nextPassStart = page.first().filter(recent::isAfter).orElse(recent);
        }
        next = page.next();
    }

    void abandonPass() {
        next = Optional.empty();
    }
}
