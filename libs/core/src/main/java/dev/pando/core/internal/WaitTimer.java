package dev.pando.core.internal;

import dev.pando.core.spi.Host;
import dev.pando.core.spi.Scheduler;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Wakes one process at the deadline of its current wait.
///
/// Nearly all waits end before their deadline, and each timed park would cost the JVM a timer. So the process
/// parks without a time limit, and its timer stays scheduled when a wait ends early. When the timer fires, it is
/// scheduled again for the deadline of the current wait, so one timer serves many waits.
///
/// The process writes `wakeNanos` before it reads `setNanos`, and the timer reads `wakeNanos` after it has reset
/// `setNanos`: one of them always sees the other.
public final class WaitTimer {

    public static final long NEVER = Long.MAX_VALUE;

    /// The process that waits.
    public interface Waiter {

        /// Supplies the clock and the timers.
        Host host();

        /// Wakes the process. The wake-up may be spurious.
        void wake();
    }

    private final Waiter process;
    private final AtomicLong wakeNanos = new AtomicLong(NEVER);
    private volatile long setNanos = NEVER;
    private Scheduler.@Nullable Timer timer;
    private boolean cancelled;

    public WaitTimer(Waiter process) {
        this.process = process;
    }

    /// Wakes the process at the deadline. Earlier, spurious wake-ups are possible.
    public void arm(long deadlineNanos) {
        wakeNanos.set(deadlineNanos);
        long set = setNanos;
        if (set == NEVER || deadlineNanos - set < 0) {
            set(deadlineNanos);
        }
    }

    /// The wait has ended.
    public void disarm() {
        wakeNanos.lazySet(NEVER);
    }

    private synchronized void set(long deadlineNanos) {
        if (cancelled) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        setNanos = deadlineNanos;
        timer = process.host().scheduler().at(deadlineNanos, this::fire);
    }

    private void fire() {
        synchronized (this) {
            timer = null;
            setNanos = NEVER;
        }
        long wake = wakeNanos.get();
        if (wake == NEVER) {
            return;
        }
        if (process.host().clock().nanos() - wake >= 0) {
            process.wake();
        } else {
            set(wake);
        }
    }

    /// The process will never wait again.
    public synchronized void cancel() {
        cancelled = true;
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
