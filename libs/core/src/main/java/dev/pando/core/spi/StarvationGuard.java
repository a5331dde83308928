package dev.pando.core.spi;

import java.lang.management.ManagementFactory;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps processes that are busy with each other from shutting out all else.
///
/// A carrier of virtual threads runs what its own threads have made ready. It looks for what comes from outside –
/// threads that are started, or woken by a timer, a socket or a platform thread – only when nothing of that is left,
/// and with two processes on each carrier that always wake each other that is never.
///
/// So while processes wake each other, a thread looks every few milliseconds whether a virtual thread that *it* wakes
/// gets to run. When it does not, it calls a *recess*: whom a process wakes is put aside, and who gives way too, so
/// that the carriers soon run out of work of their own and turn to what waits outside. When that is done, or has had
/// its time, those put aside go on. While all processes are idle the thread sleeps.
///
/// There is one for all hosts of a JVM, since they share the carriers. See
/// `docs/internals/adr/0023-room-for-what-comes-from-outside.md`.
final class StarvationGuard {

    static final StarvationGuard OF_JVM = new StarvationGuard();

    private static final Logger log = LoggerFactory.getLogger(StarvationGuard.class);

    private static final @Nullable Carriers CARRIERS = Carriers.OF_JVM;

    private static final long CHECK_INTERVAL = TimeUnit.MILLISECONDS.toNanos(10);
    /// While processes are busy on [Carriers].
    private static final long BUSY_CHECK_INTERVAL = TimeUnit.MILLISECONDS.toNanos(4);
    /// After somebody was found waiting, and after a recess, since it will most likely happen again.
    private static final long SHORT_CHECK_INTERVAL = TimeUnit.MILLISECONDS.toNanos(1);
    /// So many looks are short then.
    private static final int SHORT_PAUSES = 100;
    /// The thread sleeps after so many looks that found nothing. It takes two to see that somebody waits.
    private static final int IDLE_CHECKS_MAX = 3;

    private static final long PROBE_TIMEOUT = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long RECESS_MAX = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long POLL_INTERVAL = TimeUnit.MICROSECONDS.toNanos(20);

    /// Whether a process has made another one ready since the last look. Read by each, and written by few.
    private volatile boolean busy;

    /// Whether the thread has to be woken by whoever sets [#busy].
    private volatile boolean asleep;

    private volatile boolean recess;
    private final ConcurrentLinkedQueue<Thread> aside = new ConcurrentLinkedQueue<>();

    /// How many short looks are left. For the guard's thread.
    private int alert;

    private volatile boolean answered;

    /// Calls the recesses.
    final GuardThread thread = new GuardThread("pando-guard", this::watch);

    /// Wakes a process, now or after the recess.
    void unpark(Thread process) {
        note();
        if (recess && process.isVirtual() && Thread.currentThread().isVirtual()) {
            putAside(process);
        } else {
            LockSupport.unpark(process);
        }
    }

    private void putAside(Thread process) {
        aside.add(process);
        if (!recess) {
            // It may be over for whoever lets them go on, too: one more for one more.
            goOn(1);
        }
    }

    /// Lets those run that wait for the caller's carrier, and in a recess all others.
    @SuppressWarnings("ThreadPriorityCheck") // a virtual thread goes behind those that wait for its carrier
    void giveWay() {
        note();
        if (recess && Thread.currentThread().isVirtual()) {
            putAside(Thread.currentThread());
            LockSupport.park();
        } else if (CARRIERS == null || !CARRIERS.isFree()) {
            Thread.yield();
        }
    }

    /// A process is about to run.
    void note() {
        if (!busy) {
            busy = true;
            if (asleep) {
                thread.wake();
            }
        }
    }

    /// Each side writes its flag before it reads the other one, so a process that becomes busy is not missed.
    private void sleepWhileIdle() {
        asleep = true;
        while (!busy && thread.isWanted()) {
            thread.sleep();
        }
        asleep = false;
    }

    private void watch() {
        Thread probe = Thread.ofVirtual().name("pando-probe").start(this::answer);
        long pause = CHECK_INTERVAL;
        long nextProbe = System.nanoTime();
        int idleChecks = 0;
        while (thread.isNeeded()) {
            if (idleChecks >= IDLE_CHECKS_MAX) {
                sleepWhileIdle();
            }
            thread.pause(pause);
            // Who is still aside may be parked on a carrier that it blocks, and others wait for it.
            goOn(Integer.MAX_VALUE);
            boolean wasBusy = busy;
            busy = false;
            pause = help(probe, wasBusy);
            idleChecks = wasBusy || alert > 0 ? 0 : idleChecks + 1;
            if (wasBusy && System.nanoTime() - nextProbe >= 0) {
                boolean starved = isStarved(probe);
                if (starved && isAwaited()) {
                    if (Outside.BEAN == null) {
                        log.warn(
                                "timers and new processes may be late while handlers compute: this JVM lacks the module"
                                        + " jdk.management; add it");
                        break;
                    }
                    callRecess();
                    pause = SHORT_CHECK_INTERVAL;
                }
                nextProbe = System.nanoTime() + (starved ? SHORT_CHECK_INTERVAL : CHECK_INTERVAL);
            }
        }
        if (CARRIERS != null) {
            CARRIERS.watch(false);
        }
        goOn(Integer.MAX_VALUE);
        probe.interrupt();
    }

    /// Has a carrier more look around for work if somebody waits behind one that does not end. Returns when to look
    /// again.
    private long help(Thread probe, boolean busy) {
        if (CARRIERS == null) {
            return CHECK_INTERVAL;
        }
        boolean waits = CARRIERS.waits();
        if (waits) {
            LockSupport.unpark(probe);
        }
        CARRIERS.watch(busy || waits);
        alert = waits ? SHORT_PAUSES : Math.max(0, alert - 1);
        if (alert > 0) {
            return SHORT_CHECK_INTERVAL;
        }
        return busy ? BUSY_CHECK_INTERVAL : CHECK_INTERVAL;
    }

    /// What the probe does.
    private void answer() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
            answered = true;
            thread.wake();
        }
    }

    private boolean isStarved(Thread probe) {
        answered = false;
        LockSupport.unpark(probe);
        awaitAnswer(PROBE_TIMEOUT);
        return !answered;
    }

    /// Whether there is anybody but the probe to hold a recess for.
    private static boolean isAwaited() {
        return CARRIERS == null || CARRIERS.visitors() > 1;
    }

    private void awaitAnswer(long nanos) {
        long start = System.nanoTime();
        for (long left = nanos; !answered && left > 0; left = nanos - (System.nanoTime() - start)) {
            LockSupport.parkNanos(left);
        }
    }

    /// Until the probe has run and nobody else waits for a carrier, or for as long as may be: processes that compute
    /// need no recess, and get none.
    void callRecess() {
        VirtualThreadSchedulerMXBean carriers = Objects.requireNonNull(Outside.BEAN);
        long start = System.nanoTime();
        recess = true;
        try {
            awaitAnswer(RECESS_MAX);
            while (carriers.getQueuedVirtualThreadCount() > 0 && System.nanoTime() - start < RECESS_MAX) {
                LockSupport.parkNanos(POLL_INTERVAL);
            }
        } finally {
            recess = false;
            shareOut();
        }
    }

    /// Each carrier gets some of those put aside, as work of its own.
    private void shareOut() {
        int carriers = Runtime.getRuntime().availableProcessors();
        int share = aside.size() / carriers + 1;
        for (int carrier = 0; carrier < carriers; carrier++) {
            Thread.ofVirtual().name("pando-recess-end").start(() -> goOn(share));
        }
    }

    private void goOn(int count) {
        for (int i = 0; i < count; i++) {
            Thread next = aside.poll();
            if (next == null) {
                return;
            }
            LockSupport.unpark(next);
        }
    }

    /// The JVM's scheduler of virtual threads. Loaded with the first recess, since it takes a while.
    private static final class Outside {
        static final @Nullable VirtualThreadSchedulerMXBean BEAN = find();

        /// None where the JVM was put together without the module that has it.
        private static @Nullable VirtualThreadSchedulerMXBean find() {
            try {
                return ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            } catch (LinkageError e) {
                return null;
            }
        }
    }
}
