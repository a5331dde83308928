package dev.pando.entities.internal.client;

import dev.pando.core.Node;
import dev.pando.core.internal.lifecycle.NodeLifecycle;
import dev.pando.core.spi.Scheduler;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Lets one of a node's requests at a time probe a shard that is unavailable. Thread-safe.
///
/// Requests pile up during an outage. If each retried or polled on its own, they would take the processors that the
/// recovery needs, and the outage would sustain itself. So they wait in a queue, and only its head has a timer.
final class RetryThrottle {

    private static final Duration PROBE_INTERVAL_MAX = Duration.ofMillis(500);

    /// The interval grows with the outage, and so delays the end of a short one by at most this fraction.
    private static final int OUTAGE_PER_INTERVAL = 8;

    private final Node node;
    private final Scheduler scheduler;
    private final AtomicReferenceArray<@Nullable Outage> outages;

    RetryThrottle(Node node, int shards) {
        this.node = node;
        this.scheduler = node.host().scheduler();
        this.outages = new AtomicReferenceArray<>(shards);
    }

    /// Releases all requests that wait for the shard.
    void answered(int shard) {
        Outage outage = outages.get(shard);
        if (outage != null && outages.compareAndSet(shard, outage, null)) {
            outage.end();
        }
    }

    /// Waits after a failed attempt, until the caller is the shard's next probe or the shard has answered. Also
    /// returns at the deadline, after an interrupt, and soon after the node has closed.
    void awaitTurn(int shard, long deadlineNanos) {
        Outage fresh = new Outage(nanos());
        Outage known = outages.compareAndExchange(shard, null, fresh);
        Outage outage = known == null ? fresh : known;
        Thread caller = Thread.currentThread();
        try {
            while (!caller.isInterrupted() && !NodeLifecycle.of(node).isStopping()) {
                long now = nanos();
                long wait = outage.remainingWait(caller, now, deadlineNanos - now);
                if (wait <= 0) {
                    return;
                }
                scheduler.parkUntil(now + wait);
            }
        } finally {
            outage.leave(caller);
        }
    }

    private long nanos() {
        return node.host().clock().nanos();
    }

    private final class Outage {

        private final long sinceNanos;
        private final SequencedSet<Thread> queue = new LinkedHashSet<>();
        private long nextProbeNanos;
        private boolean isOver;

        Outage(long sinceNanos) {
            this.sinceNanos = sinceNanos;
            this.nextProbeNanos = sinceNanos;
        }

        /// Queues the caller if it is new. Zero makes it the probe of this interval, unless the outage is over.
        synchronized long remainingWait(Thread caller, long nowNanos, long maxNanos) {
            if (isOver) {
                return 0;
            }
            queue.add(caller);
            if (!queue.getFirst().equals(caller)) {
                return maxNanos;
            }
            if (nextProbeNanos - nowNanos > 0) {
                return Math.min(nextProbeNanos - nowNanos, maxNanos);
            }
            nextProbeNanos =
                    nowNanos + Math.min((nowNanos - sinceNanos) / OUTAGE_PER_INTERVAL, PROBE_INTERVAL_MAX.toNanos());
            return 0;
        }

        synchronized void leave(Thread caller) {
            boolean wasHead = !queue.isEmpty() && queue.getFirst().equals(caller);
            queue.remove(caller);
            if (wasHead && !queue.isEmpty()) {
                scheduler.unpark(queue.getFirst());
            }
        }

        synchronized void end() {
            isOver = true;
            queue.forEach(scheduler::unpark);
            queue.clear();
        }
    }
}
