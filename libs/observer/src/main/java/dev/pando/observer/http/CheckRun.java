package dev.pando.observer.http;

import dev.pando.core.spi.Host;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// One run of a check, on a thread of its own. All requests that come meanwhile wait for the same run, so a check that
/// hangs keeps one thread.
final class CheckRun {

    private final Host host;
    private final FutureTask<Optional<String>> task;
    private final Thread thread;
    private volatile boolean late;

    CheckRun(Host host, String name, ReadinessCheck check) {
        this.host = host;
        this.task = new FutureTask<>(check::problem);
        this.thread = host.scheduler().start("ready-" + name, task);
    }

    boolean hasEnded() {
        return task.isDone();
    }

    /// Why the node is not ready. Interrupts the check when the time is up.
    Optional<String> problem(long deadlineNanos) throws InterruptedException {
        try {
            long left = deadlineNanos - host.clock().nanos();
            return task.get(Math.max(0, left), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            late = true;
            host.scheduler().interrupt(thread);
            return tooLate();
        } catch (ExecutionException e) {
            return late ? tooLate() : Optional.of("the check has failed: " + e.getCause());
        }
    }

    private static Optional<String> tooLate() {
        return Optional.of("the check has not answered within " + Probes.CHECKS_TIMEOUT.toMillis() + " ms");
    }
}
