package dev.pando.cluster.internal.sessions;

import dev.pando.core.spi.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/// Threads that wait for sessions to begin or to end.
final class Waiters {

    private final Host host;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    Waiters(Host host) {
        this.host = host;
    }

    /// Waits until a condition holds. Checks it after each [#wake], and every so often.
    ///
    /// @return `false` when the time is up, or the calling thread is interrupted
    boolean await(BooleanSupplier holds, Duration timeout, Duration often) {
        long deadline = host.clock().nanos() + timeout.toNanos();
        Thread self = Thread.currentThread();
        threads.add(self);
        try {
            while (!holds.getAsBoolean()) {
                long now = host.clock().nanos();
                if (now - deadline >= 0 || self.isInterrupted()) {
                    return false;
                }
                host.scheduler().parkUntil(now + Math.min(deadline - now, often.toNanos()));
            }
            return true;
        } finally {
            threads.remove(self);
        }
    }

    void wake() {
        threads.forEach(host.scheduler()::unpark);
    }
}
