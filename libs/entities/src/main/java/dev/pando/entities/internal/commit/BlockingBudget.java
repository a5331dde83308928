package dev.pando.entities.internal.commit;

import java.time.Duration;

/// Bounds the share of time for which the turns of one kind block other sessions at a busy lock. Thread-safe.
///
/// A write keeps its earlier rows while it waits. This leaky bucket fills while any turn blocks others, and drains
/// as fast while none does. If it overflows, turns give way for as long as they have blocked, so those rows are free
/// for half of the time.
final class BlockingBudget {

    private static final Duration CAPACITY = Duration.ofSeconds(6);

    /// Two holders of this age outlast the capacity, so turns behind them would block others mostly in vain.
    private static final Duration BATCH_HOLDER_AGE = Duration.ofMillis(3500);

    private static final Duration BATCH_PAUSE = Duration.ofSeconds(30);

    private long spentNanos;
    private long chargedUntilNanos;
    private long pauseEndNanos;

    BlockingBudget(long nowNanos) {
        this.chargedUntilNanos = nowNanos;
        this.pauseEndNanos = nowNanos;
    }

    /// Notes an interval in which a turn has blocked others. Overlapping intervals count once.
    synchronized void charge(long sinceNanos, long nowNanos, Duration holderAge) {
        if (holderAge.compareTo(BATCH_HOLDER_AGE) >= 0) {
            pause(BATCH_PAUSE, nowNanos);
        } else if (allowsBlocking(nowNanos)) {
            long free = Math.max(0, sinceNanos - chargedUntilNanos);
            long blocked = nowNanos - chargedUntilNanos - free;
            spentNanos = Math.max(0, spentNanos - free) + blocked;
            if (spentNanos >= CAPACITY.toNanos()) {
                pause(CAPACITY, nowNanos);
            }
        }
        chargedUntilNanos = nowNanos;
    }

    synchronized boolean allowsBlocking(long nowNanos) {
        return nowNanos - pauseEndNanos >= 0;
    }

    private void pause(Duration length, long nowNanos) {
        spentNanos = 0;
        pauseEndNanos = nowNanos + length.toNanos();
    }
}
