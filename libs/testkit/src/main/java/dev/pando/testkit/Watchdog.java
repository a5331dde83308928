package dev.pando.testkit;

import java.util.concurrent.TimeUnit;

/// How long the thread that has the baton may take, in real time.
///
/// It is looked at again and again, and what counts is how long it was found in the same state, look by look. On a busy
/// machine who looks waits for a processor as well, and then has not looked: no look counts for more than it should
/// take. Nor for more than has passed, since a timed park returns at once, again and again, while a thread that is
/// unparking the caller is without a processor.
final class Watchdog {

    private static final long WAITING_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long RUNNABLE_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);
    /// The JVM has monitors of its own, such as that of a class which another simulation is just loading, and who holds
    /// one may be without a processor for long.
    private static final long BLOCKED_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final long everyNanos;
    private Thread.State found = Thread.State.RUNNABLE;
    private long lookedNanos;
    private long nanos;

    /// @param everyNanos real time between two looks
    /// @param nowNanos as [System#nanoTime]
    Watchdog(long everyNanos, long nowNanos) {
        this.everyNanos = everyNanos;
        this.lookedNanos = nowNanos;
    }

    /// The run goes on.
    void restart() {
        nanos = 0;
    }

    /// Looks once more; `true` when it is lost.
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
