package dev.pando.entities.internal;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Lets one of a node's requests at a time probe a shard that is unavailable. Thread-safe.
///
/// Requests pile up during an outage. If each retried on its own, the retries would take the processors that the
/// recovery needs, and the outage would sustain itself.
final class RetryThrottle {

    private static final Duration PROBE_INTERVAL_MAX = Duration.ofMillis(500);

    /// The interval grows with the outage, and so delays the end of a short one by at most this fraction.
    private static final int OUTAGE_PER_INTERVAL = 8;

    /// A request retries after this time in any case, because the probes may fail for a cause that it does not share.
    private static final Duration WAIT_MAX = Duration.ofSeconds(2);

    private record Outage(long sinceNanos, long nextProbeNanos) {}

    private final AtomicReferenceArray<@Nullable Outage> outages;

    RetryThrottle(int shards) {
        this.outages = new AtomicReferenceArray<>(shards);
    }

    void unavailable(int shard, long nowNanos) {
        var _ = outages.compareAndSet(shard, null, new Outage(nowNanos, nowNanos));
    }

    void answered(int shard) {
        if (outages.get(shard) != null) {
            outages.set(shard, null);
        }
    }

    /// Whether a request may retry now. If so, it is the shard's probe for the next interval.
    ///
    /// @param failedNanos when its last attempt has failed
    boolean tryAcquire(int shard, long failedNanos, long nowNanos) {
        Outage outage = outages.get(shard);
        if (outage == null || nowNanos - failedNanos >= WAIT_MAX.toNanos()) {
            return true;
        }
        long interval = Math.min((nowNanos - outage.sinceNanos()) / OUTAGE_PER_INTERVAL, PROBE_INTERVAL_MAX.toNanos());
        return nowNanos - outage.nextProbeNanos() >= 0
                && outages.compareAndSet(shard, outage, new Outage(outage.sinceNanos(), nowNanos + interval));
    }
}
