package dev.pando.proof.pods;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// For what nobody announces.
final class Waits {

    private static final long POLL_NANOS = 20_000_000;

    private Waits() {}

    /// @param state for the message when it does not come to that
    static void until(String what, Duration limit, BooleanSupplier holds, Supplier<String> state) {
        long startNanos = System.nanoTime();
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() - startNanos > limit.toNanos()) {
                throw new IllegalStateException("not within " + limit.toSeconds() + " s: " + what + "; " + state.get());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
