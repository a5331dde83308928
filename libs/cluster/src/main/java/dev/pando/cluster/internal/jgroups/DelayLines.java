package dev.pando.cluster.internal.jgroups;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;

/// Holds received frames back for the delay that a test's firewall asks for, in the order of their arrival.
///
/// The thread that reads the socket must not wait itself, because the delays of successive frames would add up.
final class DelayLines {

    private final Map<Address, ExecutorService> lines = new HashMap<>();
    private volatile boolean used;
    private boolean closed;

    /// Whether any frame was delayed. From then on a frame without a delay must not overtake it.
    boolean isUsed() {
        return used;
    }

    synchronized void add(Address sender, Duration delay, Runnable delivery) {
        if (closed) {
            return;
        }
        used = true;
        long dueNanos = System.nanoTime() + delay.toNanos();
        lines.computeIfAbsent(
                        sender,
                        _ -> Executors.newSingleThreadExecutor(
                                Thread.ofVirtual().name("pando-delay").factory()))
                .execute(() -> deliver(dueNanos, delivery));
    }

    private static void deliver(long dueNanos, Runnable delivery) {
        try {
            TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
            delivery.run();
        } catch (InterruptedException _) {
            // The transport has stopped, so the frame is lost.
        }
    }

    synchronized void close() {
        closed = true;
        lines.values().forEach(ExecutorService::shutdownNow);
    }
}
