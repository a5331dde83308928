package dev.pando.core.spi;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds carriers of virtual threads while handlers compute on all of them.
///
/// A handler that computes keeps its carrier until it returns. With one on each carrier nothing else would run: no
/// heartbeat, so that the other nodes take this one for dead, no renewal of a lease, no timer. So a platform thread
/// starts a virtual thread ten times a second. When that has not run after 100 ms, it adds carriers. They share the
/// processors by the operating system's time slices, and are taken back once they are idle.
///
/// See `docs/internals/adr/0023-room-for-what-comes-from-outside.md`.
final class SpareCarriers {

    /// The JDK's carriers of virtual threads.
    interface Pool {

        /// How many threads may run at the same time.
        int parallelism();

        /// How many of them run.
        int active();

        /// How many there are: also idle ones, and blocked ones, which the JDK does not count as running.
        int threads();

        /// Changes how many may run at the same time.
        void grow(int carriers);

        /// Has a carrier more look for work, if one more may run.
        void wake();

        /// Starts a virtual thread.
        void start(Runnable body);
    }

    static final GuardThread OF_JVM = new GuardThread("pando-carriers", SpareCarriers::watch);

    /// The operating system gives each of so many threads a turn within a fraction of a second.
    static final int SPARE_MAX = 64;

    /// After so many looks the virtual thread should have run. These are looks and no time, since a machine that was
    /// stopped has kept nobody waiting.
    static final int MISSED_PROBES_MAX = 2;

    /// After so many answers in time, idle carriers are taken back.
    static final int TIMELY_PROBES_TO_SHRINK = 10;

    private static final long PROBE_INTERVAL = TimeUnit.MILLISECONDS.toNanos(50);

    private static final Logger log = LoggerFactory.getLogger(SpareCarriers.class);

    private final Pool pool;

    private final int processors;

    private volatile boolean ran = true;
    private int missedProbes;
    private int timelyProbes;
    private int spare;

    SpareCarriers(Pool pool, int processors) {
        this.pool = pool;
        this.processors = processors;
    }

    private static void watch() {
        @Nullable SpareCarriers carriers = null;
        while (OF_JVM.isNeeded()) {
            try {
                if (carriers == null) {
                    carriers = find();
                } else {
                    carriers.look();
                }
            } catch (OutOfMemoryError | RejectedExecutionException e) {
                // No thread could be started. There is a next look.
            }
            OF_JVM.pause(PROBE_INTERVAL);
        }
        if (carriers != null) {
            carriers.takeBack(carriers.spare);
        }
    }

    /// None as long as no virtual thread has been started.
    private static @Nullable SpareCarriers find() {
        CarrierPool pool = CarrierPool.find();
        return pool == null
                ? null
                : new SpareCarriers(pool, Runtime.getRuntime().availableProcessors());
    }

    /// To be called every 50 ms.
    void look() {
        missedProbes++;
        if (missedProbes < MISSED_PROBES_MAX) {
            return;
        }
        missedProbes = 0;
        if (ran) {
            timelyProbes++;
            if (timelyProbes >= TIMELY_PROBES_TO_SHRINK) {
                timelyProbes = 0;
                takeBack(pool.parallelism() - pool.active() - 1);
            }
            ran = false;
            pool.start(() -> ran = true);
        } else {
            timelyProbes = 0;
            add();
            pool.wake();
        }
    }

    private void add() {
        // The JDK starts a thread only while there are fewer than may run, and blocked ones count.
        int blocked = Math.max(0, pool.threads() - pool.parallelism());
        // A few at a time: handlers that all began at once, and compute for as long, would all end at once, too.
        int more = 1 + (processors + spare) / 2;
        int added = Math.min(blocked + more, SPARE_MAX - spare);
        if (added > 0) {
            pool.grow(added);
            spare += added;
            int all = spare;
            // On a virtual thread, see GuardThread.
            pool.start(() -> log.debug("handlers computed on all carriers; there are {} more now", all));
        }
    }

    private void takeBack(int idle) {
        int taken = Math.min(spare, idle);
        if (taken > 0) {
            pool.grow(-taken);
            spare -= taken;
        }
    }
}
