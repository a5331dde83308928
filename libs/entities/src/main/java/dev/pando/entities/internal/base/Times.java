package dev.pando.entities.internal.base;

import java.time.Duration;

/// The times that follow from the length of a lease, or from the deadline of a graceful shutdown. Those of the
/// application's SQL follow from `Write.TIMEOUT_MAX`.
public final class Times {

    /// The lease of a node whose renewals are fast, and so the time of a failover.
    public static final Duration LEASE = Duration.ofSeconds(1);

    /// Each renewal also shows the other leases, and whether packets wait.
    public static final Duration RENEWAL_INTERVAL = LEASE.dividedBy(4);

    /// Within this time a node notices that a lease has begun or ended, despite one late renewal.
    public static final Duration LEASE_NOTICE = LEASE.multipliedBy(2);

    /// With the default time for jobs, no more than the default grace period of Kubernetes.
    private static final Duration SHUTDOWN = Duration.ofSeconds(20);

    /// The first part of a shutdown, for calls and one-way requests that make no progress.
    public static final Duration CALLS_SHUTDOWN = SHUTDOWN.dividedBy(4);

    public static final Duration TREE_SHUTDOWN = SHUTDOWN.minus(CALLS_SHUTDOWN);

    /// The shards stop concurrently.
    public static final Duration SHARD_SHUTDOWN = TREE_SHUTDOWN.dividedBy(3);

    /// Running handlers must end before the supervisor kills their shard. Its release gets as long as a lease.
    public static final Duration HANDLER_GRACE = SHARD_SHUTDOWN.minus(LEASE);

    /// For a process that may be waiting for a database that does not answer.
    public static final Duration POLLER_SHUTDOWN = LEASE_NOTICE;

    private Times() {}
}
