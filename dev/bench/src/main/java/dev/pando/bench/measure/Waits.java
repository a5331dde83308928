package dev.pando.bench.measure;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Waits of the thread that measures, each with a limit, and the checks of what it waited for.
public final class Waits {

    /// Far beyond what anything here takes, however slow the machine.
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    public static <T> T result(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the work failed: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new IllegalStateException("the work was not done after " + LIMIT.toSeconds() + " s", e);
        }
    }

    public static void until(String what, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline >= 0) {
                throw new IllegalStateException("not after " + LIMIT.toSeconds() + " s: " + what);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /// Polls until a value is present.
    public static <T> T found(String what, Supplier<Optional<T>> look) throws InterruptedException {
        AtomicReference<Optional<T>> found = new AtomicReference<>(Optional.empty());
        until(what, () -> {
            found.set(look.get());
            return found.get().isPresent();
        });
        return found.get().orElseThrow();
    }

    public static void check(String what, long expected, long actual) {
        if (expected != actual) {
            throw new IllegalStateException(what + ": expected " + expected + ", but it is " + actual);
        }
    }

    private Waits() {}
}
