package dev.pando.testkit;

import dev.pando.core.spi.JdkThreads;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Virtual threads whose scheduler is this driver: they run on the kernel's thread, a platform thread, one after
/// the other. It is 1.5 times as fast as the baton; but the JDK's way to make such threads is not public.
final class ExecutorDriver implements Driver, Executor {

    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /// The runnable steps. They are usually added on the kernel's thread.
    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private @Nullable Kernel kernel;
    private @Nullable Thread thread;

    ExecutorDriver() {
        if (!JdkThreads.areOpen()) {
            throw new IllegalStateException("the executor driver needs a JDK 25 that was started with --add-opens"
                    + " java.base/java.lang=ALL-UNNAMED; leave pando.testkit.driver out to do without");
        }
    }

    @Override
    public Thread kernel(Runnable life) {
        thread = Thread.ofPlatform().daemon().name("pando-simulation").unstarted(life);
        return thread;
    }

    @Override
    public Thread fiber(String name, Runnable life) {
        return JdkThreads.newThread(this, name, life);
    }

    @Override
    public void open(Kernel opened) {
        kernel = opened;
    }

    @Override
    public boolean comesBack() {
        return true;
    }

    /// A thread that blocks briefly does so inside the JVM, for example on a class that another simulation is
    /// loading. No other thread runs meanwhile, so the order is unchanged.
    @Override
    public void runs() {
        Watchdog watchdog = new Watchdog(CHECK_INTERVAL_NANOS, System.nanoTime());
        while (true) {
            for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
                step.run();
                watchdog.restart();
            }
            if (kernel == null || !kernel.isBeingRun() || kernel.isLost(watchdog)) {
                return;
            }
            LockSupport.parkNanos(this, CHECK_INTERVAL_NANOS);
        }
    }

    /// Called by the JDK when a thread can go on.
    @Override
    public void execute(Runnable step) {
        steps.add(step);
        if (Thread.currentThread() != thread) {
            LockSupport.unpark(thread);
        }
    }
}
