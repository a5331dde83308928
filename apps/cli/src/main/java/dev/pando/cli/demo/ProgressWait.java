package dev.pando.cli.demo;

import java.time.Duration;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Waits for other JVMs as long as they make progress, so that a slow machine only takes longer.
///
/// @param timeout the longest time without progress
record ProgressWait(Duration timeout) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /// Polls a state until no work is left, or the work has not reached a new minimum within the timeout.
    ///
    /// @return the last state
    <T> T poll(Supplier<T> probe, ToLongFunction<T> workLeft) throws InterruptedException {
        long least = Long.MAX_VALUE;
        long progressed = System.nanoTime();
        while (true) {
            long asked = System.nanoTime();
            T state = probe.get();
            long now = System.nanoTime();
            long left = workLeft.applyAsLong(state);
            if (left < least) {
                least = left;
                progressed = now;
            }
            if (left == 0 || now - progressed >= timeout.toNanos()) {
                return state;
            }
            // A slow probe must leave the processor to the work that it waits for.
            Thread.sleep(Duration.ofNanos(Math.max(POLL_INTERVAL.toNanos(), now - asked)));
        }
    }

    /// Whether the work that is left reaches 0.
    boolean finishes(Supplier<Long> workLeft) throws InterruptedException {
        return poll(workLeft, Long::longValue) == 0;
    }
}
