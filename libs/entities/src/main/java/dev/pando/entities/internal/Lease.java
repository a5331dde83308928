package dev.pando.entities.internal;

import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import java.util.Optional;

/// This node's standing with the database. The [LeaseKeeper] writes it, and any thread reads it.
final class Lease {

    private final Holder holder;
    private volatile long renewedNanos;
    private volatile Optional<String> outage = Optional.empty();

    Lease(Holder holder, long nowNanos) {
        this.holder = holder;
        this.renewedNanos = nowNanos;
    }

    Holder holder() {
        return holder;
    }

    /// Why the last renewal has failed.
    Optional<String> outage() {
        return outage;
    }

    boolean isCurrent(long nowNanos) {
        return nowNanos - renewedNanos < EntityStore.LEASE.toNanos();
    }

    void renewed(long nowNanos) {
        renewedNanos = nowNanos;
        outage = Optional.empty();
    }

    void failed(String cause) {
        outage = Optional.of(cause);
    }
}
