package dev.pando.cluster.discovery;

import dev.pando.core.spi.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// Runs blocking calls one at a time, each on a thread of its own.
///
/// A caller may time out or be killed while its call runs to its end. The interrupt must not reach the call, because it
/// would close the files of an embedded database.
final class SerialCalls {

    private final Host host;
    private final AtomicBoolean busy = new AtomicBoolean();
    private final List<Thread> waiting = new CopyOnWriteArrayList<>();

    SerialCalls(Host host) {
        this.host = host;
    }

    /// @param timeout for the earlier calls and this one together
    <T> T call(Callable<T> work, Duration timeout) throws Exception {
        long deadline = host.clock().nanos() + timeout.toNanos();
        var task = new FutureTask<>(work);
        await(() -> busy.compareAndSet(false, true), deadline, timeout);
        host.scheduler().start("pando-node-table", () -> {
            task.run();
            busy.set(false);
            waiting.forEach(host.scheduler()::unpark);
        });
        await(task::isDone, deadline, timeout);
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    private void await(BooleanSupplier condition, long deadlineNanos, Duration timeout)
            throws InterruptedException, TimeoutException {
        Thread self = Thread.currentThread();
        waiting.add(self);
        try {
            // The interrupt comes first, so that a killed caller starts no call after its successor's.
            while (!self.isInterrupted()) {
                if (condition.getAsBoolean()) {
                    return;
                }
                if (host.clock().nanos() - deadlineNanos >= 0) {
                    throw new TimeoutException("no answer within " + timeout.toMillis() + " ms");
                }
                host.scheduler().parkUntil(deadlineNanos);
            }
            throw new InterruptedException("interrupted");
        } finally {
            waiting.remove(self);
        }
    }
}
