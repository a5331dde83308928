package dev.pando.observer.entities;

import dev.pando.core.spi.Host;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/// A query on a thread of its own, so that it can neither delay nor fail the other parts of an answer.
final class Background<T> {

    /// Less than a request may take, and more than the timeout of a schedule.
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private final Host host;
    private final long deadlineNanos;
    private final FutureTask<T> task;
    private final Thread thread;

    /// Starts the query.
    Background(Host host, Callable<T> query) {
        this.host = host;
        this.deadlineNanos = host.clock().nanos() + TIMEOUT.toNanos();
        this.task = new FutureTask<>(query);
        this.thread = host.scheduler().start("query of the console", task);
    }

    /// Waits for the result until the timeout.
    ///
    /// @param fallback gets the reason why there is none
    T orElse(Function<String, T> fallback) {
        try {
            return task.get(deadlineNanos - host.clock().nanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            return fallback.apply(String.valueOf(e.getCause()));
        } catch (TimeoutException | InterruptedException e) {
            host.scheduler().interrupt(thread);
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            return fallback.apply("no answer within " + TIMEOUT.toSeconds() + " s");
        }
    }
}
