package dev.pando.donations.service;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A token bucket for each client. A full one holds what the client may send in two seconds.
final class RateLimit {

    private static final double NANOS = 1e9;
    private static final int SECONDS = 2;

    private final int perSecond;
    private final Map<String, Bucket> buckets = new ConcurrentHashMap<>();

    /// @param left how many requests fit in at that time
    /// @param admitted whether the last request did
    private record Bucket(double left, long atNanos, boolean admitted) {}

    RateLimit(int perSecond) {
        this.perSecond = perSecond;
    }

    /// Whether the client may send one more request now.
    boolean admits(String client, long nowNanos) {
        double full = (double) SECONDS * perSecond;
        return buckets.compute(client, (_, last) -> {
                    double left = last == null
                            ? full
                            : Math.min(full, last.left() + (nowNanos - last.atNanos()) / NANOS * perSecond);
                    return left >= 1 ? new Bucket(left - 1, nowNanos, true) : new Bucket(left, nowNanos, false);
                })
                .admitted();
    }
}
