package dev.pando.core.spi;

import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import org.jspecify.annotations.Nullable;

/// The JDK's carriers of virtual threads, also where [JdkThreads] is not open.
final class CarrierPool implements SpareCarriers.Pool {

    private final ForkJoinPool pool;

    CarrierPool(ForkJoinPool pool) {
        this.pool = pool;
    }

    /// None before the first carrier has been started. A carrier knows its pool.
    static @Nullable CarrierPool find() {
        ThreadGroup all = Thread.currentThread().getThreadGroup();
        while (all.getParent() != null) {
            all = all.getParent();
        }
        @Nullable Thread[] threads = new Thread[2 * all.activeCount() + 10];
        all.enumerate(threads);
        for (Thread thread : threads) {
            if (thread instanceof ForkJoinWorkerThread carrier && isCarrier(thread)) {
                CarrierPool pool = new CarrierPool(carrier.getPool());
                // Loads what it takes, which might wait for others once all carriers are taken.
                pool.wake();
                return pool;
            }
        }
        return null;
    }

    private static boolean isCarrier(Thread thread) {
        ThreadGroup group = thread.getThreadGroup();
        return group != null && "CarrierThreads".equals(group.getName());
    }

    @Override
    public int parallelism() {
        return pool.getParallelism();
    }

    @Override
    public int active() {
        return pool.getActiveThreadCount();
    }

    @Override
    public int threads() {
        return pool.getPoolSize();
    }

    @Override
    public void grow(int carriers) {
        grow(pool, carriers);
    }

    /// Also for the [SocketPoller], which may change it at the same time.
    static synchronized void grow(ForkJoinPool pool, int carriers) {
        pool.setParallelism(Math.max(1, pool.getParallelism() + carriers));
    }

    /// The JDK wakes or starts a carrier only when a task comes to a queue that was empty. Where some wait in each of
    /// the queues already, a pool that may have more carriers therefore stays as it is, whatever comes. A thread of
    /// the pool's own kind has a queue of its own, which is empty.
    @Override
    public void wake() {
        new Waker(pool).start();
    }

    @Override
    public void start(Runnable body) {
        Thread.ofVirtual().name("pando-pulse").start(body);
    }

    /// Not one of the pool's carriers: it runs no tasks, and nobody takes the one that it puts into its queue.
    private static final class Waker extends ForkJoinWorkerThread {

        Waker(ForkJoinPool pool) {
            super(null, pool, true);
            setName("pando-waker");
        }

        @Override
        public void run() {
            getPool().execute(() -> {});
        }
    }
}
