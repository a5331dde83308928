package dev.pando.core.internal;

import dev.pando.core.Node;
import dev.pando.core.Self;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// The pause between two attempts, on a node's clock. A [dev.pando.core.BackOff] gives its length.
public final class Pause {

    private static final Duration POLL_INTERVAL_MIN = Duration.ofMillis(1);
    private static final Duration POLL_INTERVAL_MAX = Duration.ofMillis(200);

    /// A random time below a positive bound, which keeps callers from retrying together.
    public static Duration jitter(Node node, Duration bound) {
        return Duration.ofNanos(node.host().entropy().random().nextLong(bound.toNanos()));
    }

    /// Sleeps in a process or on any other thread.
    ///
    /// @return `false` if that other thread is interrupted. It keeps its interrupt flag
    public static boolean sleep(Node node, Duration time) {
        if (Self.inProcess()) {
            Self.sleep(time);
            return true;
        }
        long deadline = node.host().clock().nanos() + time.toNanos();
        while (!Thread.currentThread().isInterrupted()) {
            if (node.host().clock().nanos() - deadline >= 0) {
                return true;
            }
            node.host().scheduler().parkUntil(deadline);
        }
        return false;
    }

    /// Polls a condition, less often the longer the wait lasts.
    ///
    /// @return `false` when the time is up, or a thread that is no process is interrupted
    public static boolean until(Node node, BooleanSupplier condition, Duration timeout) {
        long begun = node.host().clock().nanos();
        while (!condition.getAsBoolean()) {
            long waited = node.host().clock().nanos() - begun;
            Duration left = timeout.minusNanos(waited);
            Duration interval =
                    Duration.ofNanos(Math.clamp(waited / 8, POLL_INTERVAL_MIN.toNanos(), POLL_INTERVAL_MAX.toNanos()));
            if (!left.isPositive() || !sleep(node, interval.compareTo(left) < 0 ? interval : left)) {
                return false;
            }
        }
        return true;
    }

    private Pause() {}
}
