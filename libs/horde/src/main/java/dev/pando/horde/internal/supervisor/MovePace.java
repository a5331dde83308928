package dev.pando.horde.internal.supervisor;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// The slowest pace at which all moves of a backlog still begin within a given time. A pure state machine.
final class MovePace {
    private final double backlogNanos;
    private boolean hasBacklog;
    private long sinceNanos;
    private long begun;

    MovePace(Duration backlogTime) {
        this.backlogNanos = (double) TimeUnit.NANOSECONDS.convert(backlogTime);
    }

    boolean isBehind(int waiting, long nowNanos) {
        return hasBacklog && begun * backlogNanos < (double) (nowNanos - sinceNanos) * (begun + waiting);
    }

    /// Returns whether the next move begins now: if there is room for it, or if the backlog is behind.
    ///
    /// @param waiting including that one
    boolean tryBegin(boolean hasRoom, int waiting, long nowNanos) {
        if (!hasBacklog) {
            hasBacklog = true;
            sinceNanos = nowNanos;
            begun = 0;
        }
        if (!hasRoom && !isBehind(waiting, nowNanos)) {
            return false;
        }
        begun++;
        hasBacklog = waiting > 1;
        return true;
    }
}
