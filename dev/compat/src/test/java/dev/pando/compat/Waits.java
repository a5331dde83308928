package dev.pando.compat;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Waits for what no event announces, such as the moment when all nodes agree.
public final class Waits {

    /// A JVM that starts on a busy machine may need most of it.
    public static final Duration LIMIT = Duration.ofMinutes(3);

    private static final long PAUSE_NANOS = 20_000_000;

    public static void until(String what, BooleanSupplier holds) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() - deadline >= 0) {
                throw new AssertionError("not in time: " + what);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private Waits() {}
}
