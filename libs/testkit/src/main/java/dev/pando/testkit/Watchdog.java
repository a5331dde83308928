package dev.pando.testkit;

import java.util.concurrent.TimeUnit;

/// Detects a thread that holds the baton for too long in real time.
///
/// The thread is sampled periodically, and the time that it spends in one state is added up. On a busy machine the
/// watchdog itself may be delayed, so a sample counts for at most the sampling interval. It also counts for no
/// more than the elapsed time, because a timed park can return early many times in a row.
final class Watchdog {

    private static final long WAITING_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long RUNNABLE_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);
    /// The JVM has monitors of its own, for example for class loading. Their holder may wait a long time for a
    /// processor.
    private static final long BLOCKED_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final long everyNanos;
    private Thread.State found = Thread.State.RUNNABLE;
    private long lookedNanos;
    private long nanos;

    /// @param everyNanos the sampling interval, in real time
    /// @param nowNanos as [System#nanoTime]
    Watchdog(long everyNanos, long nowNanos) {
        this.everyNanos = everyNanos;
        this.lookedNanos = nowNanos;
    }

    /// The run goes on.
    void restart() {
        nanos = 0;
    }

    /// Takes a sample; `true` if the thread is stuck.
    boolean isOver(Thread.State state, long nowNanos) {
        nanos = state == found ? nanos + Math.min(everyNanos, nowNanos - lookedNanos) : 0;
        found = state;
        lookedNanos = nowNanos;
        return nanos >= limit(state);
    }

    private static long limit(Thread.State state) {
        return switch (state) {
            case RUNNABLE -> RUNNABLE_TIMEOUT_NANOS;
            case BLOCKED -> BLOCKED_TIMEOUT_NANOS;
            case NEW, WAITING, TIMED_WAITING, TERMINATED -> WAITING_TIMEOUT_NANOS;
        };
    }
}
