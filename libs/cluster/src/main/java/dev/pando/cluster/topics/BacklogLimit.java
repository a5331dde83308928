package dev.pando.cluster.topics;

import dev.pando.core.spi.Host;
import dev.pando.core.spi.Scheduler;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The rule by which a subscriber is too slow, see [Topic#backlogMax]. The lock of the subscription guards it.
final class BacklogLimit {

    /// How long a backlog may exceed its limit. Without this, a burst would close healthy subscribers that have
    /// merely not been scheduled yet.
    private static final Duration BURST_TIMEOUT = Duration.ofSeconds(5);

    private static final int MEGABYTES_MAX = 64;

    /// Counted for each message besides its serialized size, so that tiny messages do not exceed the memory limit.
    private static final int OVERHEAD_BYTES = 64;

    static final String OUT_OF_MEMORY = MEGABYTES_MAX + " MB of messages are waiting";

    private final AbstractSubscription subscription;
    private final int messagesMax;
    private int messages;
    private long bytes;
    /// The subscriber's progress when the timer was set.
    private int progress;
    /// Set while the backlog exceeds its limit.
    private Scheduler.@Nullable Timer burst;

    BacklogLimit(AbstractSubscription subscription, int messagesMax) {
        this.subscription = subscription;
        this.messagesMax = messagesMax;
    }

    /// Counts a message that waits behind another one; `false` if there is no memory for it.
    boolean add(int size) {
        if (bytes >= MEGABYTES_MAX << 20) {
            return false;
        }
        messages++;
        bytes += size + OVERHEAD_BYTES;
        if (burst == null && isExceeded()) {
            startTimer();
        }
        return true;
    }

    private void startTimer() {
        progress = subscription.progress();
        Host host = subscription.broker.node().host();
        // On a worker, because closing may wait for a lock and the timer thread must not.
        burst = host.scheduler()
                .at(host.clock().nanos() + BURST_TIMEOUT.toNanos(), () -> subscription.runLater(this::burstTimedOut));
    }

    void remove(int size) {
        messages--;
        bytes -= size + OVERHEAD_BYTES;
        if (!isExceeded()) {
            endBurst();
        }
    }

    boolean isExceeded() {
        return messages >= messagesMax;
    }

    void endBurst() {
        if (burst != null) {
            burst.cancel();
            burst = null;
        }
    }

    private void burstTimedOut() {
        synchronized (subscription) {
            if (!subscription.isOpen() || !subscription.isBehind()) {
                return;
            }
            if (subscription.progress() != progress) {
                endBurst();
                startTimer();
                return;
            }
        }
        subscription.closeAsTooSlow("more than " + messagesMax + " messages have been waiting for "
                + BURST_TIMEOUT.toSeconds() + " s; see Topic.backlogMax");
    }
}
