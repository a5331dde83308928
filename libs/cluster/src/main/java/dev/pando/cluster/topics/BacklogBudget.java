package dev.pando.cluster.topics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// Bounds the heap that all backlogs of a node take, by closing the largest. Thread-safe.
///
/// **Problem.** A limit for each subscriber does not bound their sum. That sum is not the memory either: subscribers
/// of one topic share their messages, and a process keeps its mailbox when its subscription closes.
///
/// **Approach.** A publisher audits the backlogs whenever a fraction of the budget has been delivered, so subscribers
/// share no counter. The open backlogs of a topic all end with its latest message, so the longest contains the others.
/// The mailboxes of closed subscriptions reduce the budget until they drain.
///
/// **Invariant.** A subscription closes only if the budget is exceeded without all larger ones.
final class BacklogBudget {

    private static final int HEAP_SHARES = 4;
    private static final int AUDITS_PER_BUDGET = 16;

    /// Open subscriptions keep one such share of the budget, or a process that hangs would close all others.
    private static final int RESERVE_SHARES = 8;

    /// @param messageBytes of the messages, which other subscribers may share
    /// @param queueBytes of their places in this subscriber's queue
    record Usage(AbstractSubscription subscription, long messageBytes, long queueBytes) {
        long bytes() {
            return messageBytes + queueBytes;
        }

        /// Only for a closed subscription.
        Subscribers.Offset end() {
            return Objects.requireNonNull(subscription.end);
        }

        long startBytes() {
            return end().bytes() - messageBytes;
        }
    }

    private record Source(String topic, Class<?> type) {}

    private final long bytesMax;
    private final AtomicLong deliveredBytes = new AtomicLong();

    /// Those that may have a backlog. No other lock is taken under this object's.
    private final Set<BacklogLimit> backlogs = new LinkedHashSet<>();

    BacklogBudget(long heapBytes) {
        this.bytesMax = heapBytes / HEAP_SHARES;
    }

    synchronized void register(BacklogLimit backlog) {
        backlogs.add(backlog);
    }

    synchronized void unregister(BacklogLimit backlog) {
        backlogs.remove(backlog);
    }

    private synchronized List<BacklogLimit> registered() {
        return List.copyOf(backlogs);
    }

    /// Notes a delivery, and may close subscriptions. The caller must have released its [Subscribers].
    void delivered(Delivery delivery, int subscribers) {
        long bytes = delivery.heapBytes() + (long) subscribers * ProcessSubscription.QUEUE_ENTRY_BYTES;
        long interval = bytesMax / AUDITS_PER_BUDGET;
        if (deliveredBytes.getAndAdd(bytes) % interval + bytes >= interval) {
            audit();
        }
    }

    private void audit() {
        List<Usage> open = new ArrayList<>();
        List<Usage> closed = new ArrayList<>();
        for (BacklogLimit backlog : registered()) {
            Usage usage = backlog.audit();
            if (usage.subscription().isOpen()) {
                open.add(usage);
            } else if (usage.subscription().end != null) {
                closed.add(usage);
            }
        }
        closeLargest(open, Math.max(bytesMax - bytesOfClosed(closed), bytesMax / RESERVE_SHARES));
    }

    /// Each mailbox has a range of its topic's messages. The ranges overlap, so their union counts.
    private static long bytesOfClosed(List<Usage> closed) {
        closed.sort(Comparator.comparingLong(Usage::startBytes));
        Map<Subscribers, Long> countedUntil = new HashMap<>();
        long total = 0;
        for (Usage usage : closed) {
            Subscribers.Offset end = usage.end();
            long start = Math.max(usage.startBytes(), countedUntil.getOrDefault(end.stream(), 0L));
            total += usage.queueBytes() + Math.max(0, end.bytes() - start);
            countedUntil.merge(end.stream(), end.bytes(), Math::max);
        }
        return total;
    }

    private void closeLargest(List<Usage> open, long available) {
        open.sort(Comparator.comparingLong(Usage::bytes));
        Map<Source, Long> counted = new HashMap<>();
        long total = 0;
        for (Usage usage : open) {
            var source = new Source(usage.subscription().topic, usage.subscription().type);
            total += usage.queueBytes() + Math.max(0, usage.messageBytes() - counted.getOrDefault(source, 0L));
            counted.merge(source, usage.messageBytes(), Math::max);
            if (total > available) {
                usage.subscription()
                        .closeAsTooSlow("the backlogs of this node exceed their " + (bytesMax >> 20)
                                + " MB of the heap, and this one is among the largest, with " + (usage.bytes() >> 10)
                                + " kB");
            }
        }
    }
}
