package dev.pando.cluster.topics;

import static java.util.Objects.requireNonNull;

import dev.pando.core.ExitReason;
import dev.pando.core.spi.Host;
import dev.pando.core.spi.Scheduler;
import dev.pando.core.spi.TraceContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The backlog of one callback, and the task that works it off. It has neither a thread nor a queue while it is idle.
final class CallbackSubscription<T> extends AbstractSubscription implements Runnable {

    /// How long a backlog may exceed its limit. Without this, a burst would close healthy subscribers that have
    /// merely not been scheduled yet.
    private static final Duration BURST_TIMEOUT = Duration.ofSeconds(5);

    private static final int BACKLOG_MEGABYTES_MAX = 64;

    /// Counted for each message besides its serialized size, so that tiny messages do not exceed the memory limit.
    private static final int OVERHEAD_BYTES = 64;

    /// After so many messages, other subscribers get their turn.
    private static final int MESSAGES_PER_TURN = 64;

    /// Marks the place of a gap in the backlog.
    private record Gap(Runnable action) {}

    private final Class<T> messageType;
    private final Subscriber<? super T> subscriber;
    private final int backlogMax;

    /// The oldest message of the backlog. It is kept apart from the rest, because it is usually the only one.
    private @Nullable Delivery first;

    private @Nullable Deque<Delivery> rest;
    private long restBytes;
    /// Whether this task is queued or running.
    private boolean scheduled;
    private boolean overflowed;
    /// Set while the backlog exceeds its limit.
    private Scheduler.@Nullable Timer burst;

    CallbackSubscription(Broker broker, String topic, Class<T> type, Subscriber<? super T> subscriber, int backlogMax) {
        super(broker, topic, type);
        this.messageType = type;
        this.subscriber = requireNonNull(subscriber, "subscriber");
        this.backlogMax = backlogMax;
    }

    @Override
    synchronized boolean offer(Delivery delivery, List<Runnable> ready) {
        if (!isOpen() || overflowed) {
            return true;
        }
        if (first == null) {
            first = delivery;
        } else if (!enqueue(delivery)) {
            overflowed = true;
            return false;
        }
        if (!scheduled) {
            scheduled = true;
            ready.add(this);
        }
        return true;
    }

    private boolean enqueue(Delivery delivery) {
        if (restBytes >= BACKLOG_MEGABYTES_MAX << 20) {
            return false;
        }
        Deque<Delivery> queue = rest == null ? new ArrayDeque<>(4) : rest;
        rest = queue;
        queue.add(delivery);
        restBytes += delivery.bytes() + OVERHEAD_BYTES;
        if (burst == null && queue.size() >= backlogMax) {
            Host host = broker.node().host();
            burst = host.scheduler().at(host.clock().nanos() + BURST_TIMEOUT.toNanos(), this::burstTimedOut);
        }
        return true;
    }

    private void burstTimedOut() {
        // On a worker, because closing may wait for a lock and the timer thread must not.
        runLater(() -> closeAsTooSlow("more than " + backlogMax + " messages have been waiting for "
                + BURST_TIMEOUT.toSeconds() + " s; see Topic.backlogMax"));
    }

    @Override
    void overflow() {
        closeAsTooSlow(BACKLOG_MEGABYTES_MAX + " MB of messages are waiting");
    }

    @Override
    void gap(Runnable action, List<Runnable> ready) {
        if (!offer(new Delivery(new Gap(action), 0, null), ready)) {
            runLater(this::overflow);
        }
    }

    /// Takes the oldest message. If there is none, the task ends.
    private synchronized @Nullable Delivery take() {
        Delivery taken = first;
        Deque<Delivery> queue = rest;
        scheduled = taken != null;
        first = null;
        if (queue != null) {
            Delivery next = queue.remove();
            first = next;
            restBytes -= next.bytes() + OVERHEAD_BYTES;
            rest = queue.isEmpty() ? null : queue;
            if (queue.size() < backlogMax) {
                endBurst();
            }
        }
        return taken;
    }

    private synchronized void endBurst() {
        if (burst != null) {
            burst.cancel();
            burst = null;
        }
    }

    @Override
    synchronized void release() {
        first = null;
        rest = null;
        endBurst();
    }

    @Override
    public void run() {
        for (int i = 0; i < MESSAGES_PER_TURN; i++) {
            Delivery delivery = take();
            if (delivery == null) {
                return;
            }
            try {
                call(delivery);
            } catch (Throwable thrown) {
                failed(thrown);
            }
        }
        broker.workers().submit(List.of(this));
    }

    private void call(Delivery delivery) throws Exception {
        TraceContext context = delivery.context();
        if (delivery.message() instanceof Gap(Runnable action)) {
            action.run();
        } else if (context == null) {
            subscriber.accept(messageType.cast(delivery.message()));
        } else {
            context.run(() -> subscriber.accept(messageType.cast(delivery.message())));
        }
    }

    private void failed(Throwable thrown) {
        // A client that disconnects is routine for a web server.
        boolean disconnect = thrown instanceof IOException || thrown instanceof UncheckedIOException;
        boolean routine = disconnect && (hasCloseAction() || !isOpen());
        close(ExitReason.Crash.of(thrown));
        if (!routine) {
            String text = "closed a subscription, because a subscriber of topic '" + topic + "' threw";
            broker.warnings().warn("subscriber", text, thrown);
        }
    }
}
