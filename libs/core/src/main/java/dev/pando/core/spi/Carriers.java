package dev.pando.core.spi;

import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/// The JDK's carriers of virtual threads, on which processes stay with those they talk to.
///
/// The JDK wakes one more carrier whenever a virtual thread makes another one ready. That takes longer than most calls,
/// and then the two talk from processor to processor. As a scheduler of processes this puts whoever is made ready
/// behind its waker and wakes nobody, as the BEAM does. In return somebody has to look, while it is [#watch]ed, whether
/// one [#waits] there for too long, and to wake a carrier that helps.
///
/// See `docs/internals/adr/0024-processes-stay-together.md`.
final class Carriers implements Executor {

    /// None where the JDK does not let us.
    static final @Nullable Carriers OF_JVM = JdkThreads.areOpen() ? new Carriers(JdkThreads.scheduler()) : null;

    /// The queue of one carrier: it takes from it in order, and others take from it when they have nothing to do.
    private static final class Queue {

        /// Far enough from what other carriers write, on either side, for no cache line to be shared.
        private static final int APART = 16;

        final ForkJoinWorkerThread carrier;
        private final AtomicLongArray put = new AtomicLongArray(2 * APART);
        private long putBefore;

        Queue(ForkJoinWorkerThread carrier) {
            this.carrier = carrier;
        }

        /// For its carrier alone.
        void count() {
            put.setOpaque(APART, put.getPlain(APART) + 1);
        }

        /// Whether one waits that was there at the last look: more wait than have been put there since.
        boolean waits() {
            long now = put.getOpaque(APART);
            long since = now - putBefore;
            putBefore = now;
            return carrier.getQueuedTaskCount() > since;
        }
    }

    /// One step of a thread. Nobody waits for its end, so it is never marked as done, which would be one more atomic
    /// operation.
    private static final class Step extends ForkJoinTask<Void> {

        private static final long serialVersionUID = 1;

        private final transient Runnable body;

        Step(Runnable body) {
            this.body = body;
        }

        @Override
        protected boolean exec() {
            body.run();
            return false;
        }

        @Override
        public Void getRawResult() {
            return null;
        }

        @Override
        protected void setRawResult(Void value) {}
    }

    private final ForkJoinPool pool;
    private final boolean mayWait;

    /// By the number of the carrier in the pool.
    private volatile @Nullable Queue[] queues = new Queue[0];

    private volatile boolean watched;

    /// Where the [SocketPoller] waits for its turn.
    private volatile @Nullable ForkJoinWorkerThread staying;

    private Carriers(ForkJoinPool pool) {
        this.pool = pool;
        this.mayWait = MinRunnable.suffices(pool.getParallelism());
    }

    /// Whether one of them may wait for sockets, and all other threads still get to run. See [MinRunnable].
    boolean mayWait() {
        return mayWait;
    }

    /// Called with a thread that can go on, by whoever made it so.
    @Override
    public void execute(Runnable step) {
        if (watched && JdkThreads.carrier() instanceof ForkJoinWorkerThread carrier && pool.equals(carrier.getPool())) {
            queue(carrier).count();
            var _ = pool.lazySubmit(new Step(step));
        } else {
            pool.execute(step);
        }
    }

    /// Puts a step of the poller, which has the calling carrier, behind those that wait for it.
    void stay(Runnable step) {
        if (Thread.currentThread() instanceof ForkJoinWorkerThread carrier) {
            queue(carrier).count();
            staying = carrier;
        }
        var _ = pool.lazySubmit(new Step(step));
    }

    /// The poller has its turn.
    void left() {
        staying = null;
    }

    /// Changes how many threads run at the same time.
    void grow(int carriers) {
        CarrierPool.grow(pool, carriers);
    }

    private Queue queue(ForkJoinWorkerThread carrier) {
        @Nullable Queue[] known = queues;
        int number = carrier.getPoolIndex();
        Queue queue = number < known.length ? known[number] : null;
        return queue != null && queue.carrier == carrier ? queue : add(carrier, number);
    }

    private synchronized Queue add(ForkJoinWorkerThread carrier, int number) {
        @Nullable Queue[] more = Arrays.copyOf(queues, Math.max(queues.length, number + 1));
        Queue queue = new Queue(carrier);
        more[number] = queue;
        queues = more;
        return queue;
    }

    /// Whether nobody waits for the carrier of the calling thread.
    boolean isFree() {
        return JdkThreads.carrier() instanceof ForkJoinWorkerThread carrier && carrier.getQueuedTaskCount() == 0;
    }

    /// As [#isFree], but for the poller, which needs it for moments only.
    boolean isFreeButForPoller() {
        return JdkThreads.carrier() instanceof ForkJoinWorkerThread carrier
                && carrier.getQueuedTaskCount() == (carrier.equals(staying) ? 1 : 0);
    }

    /// How many wait for a carrier that none of the carriers has made ready.
    int visitors() {
        return pool.getQueuedSubmissionCount();
    }

    /// Says whether somebody looks after those that wait. If not, a carrier is woken for each, as the JDK does.
    void watch(boolean begins) {
        if (watched != begins) {
            watched = begins;
        }
    }

    boolean isWatched() {
        return watched;
    }

    /// Whether anybody has waited for a carrier since the last time this was asked. For one thread.
    boolean waits() {
        boolean waits = false;
        for (Queue queue : queues) {
            waits |= queue != null && queue.waits();
        }
        return waits;
    }
}
