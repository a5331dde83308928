package dev.pando.bench.measure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Virtual threads that each make one blocking call at a time. A failed call fails the measurement with an
/// [IllegalStateException].
public record Callers(int count) {

    private static final double NANOS = 1e9;

    /// One call, by its number.
    @FunctionalInterface
    public interface Call {
        void make(int number) throws Exception;
    }

    /// Has each caller repeat the call with its own number for a time, and returns the calls in a second.
    public double perSecond(Duration time, Call call) throws InterruptedException {
        LongAdder calls = new LongAdder();
        long end = System.nanoTime() + time.toNanos();
        double seconds = together(caller -> {
            while (System.nanoTime() - end < 0) {
                call.make(caller);
                calls.increment();
            }
        });
        return calls.sum() / seconds;
    }

    /// Makes each call from 0 to `calls - 1` once, and returns the seconds that they took.
    public double secondsFor(int calls, Call call) throws InterruptedException {
        AtomicLong next = new AtomicLong();
        return together(_ -> {
            for (long number = next.getAndIncrement(); number < calls; number = next.getAndIncrement()) {
                call.make((int) number);
            }
        });
    }

    /// Has each caller run the body once with its own number, and returns the seconds until the last one ended.
    public double together(Call body) throws InterruptedException {
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        List<Thread> threads = new ArrayList<>();
        long begun = System.nanoTime();
        for (int i = 0; i < count; i++) {
            int caller = i;
            threads.add(Thread.ofVirtual().start(() -> {
                try {
                    body.make(caller);
                } catch (Exception e) {
                    failure.compareAndSet(null, e);
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        Exception failed = failure.get();
        if (failed != null) {
            throw new IllegalStateException("a call has failed: " + failed, failed);
        }
        return (System.nanoTime() - begun) / NANOS;
    }
}
