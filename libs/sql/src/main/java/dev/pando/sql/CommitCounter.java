package dev.pando.sql;

import java.util.concurrent.atomic.AtomicLong;

/// Totals of a [BatchWriter] for [SqlMeters]. Only the writer's thread adds to them.
final class CommitCounter {

    private final AtomicLong commits = new AtomicLong();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong outages = new AtomicLong();

    void committed(long tookNanos) {
        commits.incrementAndGet();
        nanos.addAndGet(tookNanos);
    }

    void outageBegan() {
        outages.incrementAndGet();
    }

    long commits() {
        return commits.get();
    }

    long nanos() {
        return nanos.get();
    }

    long outages() {
        return outages.get();
    }
}
