package dev.pando.core;

import java.time.Duration;
import java.util.Optional;

/// Stores the leases of singletons. `SqlLeaseStore` in `pando-sql` implements it for PostgreSQL, SQLite and H2.
///
/// A store is a set of compare-and-set registers. It needs no clock: the nodes decide when a lease has expired. It
/// must never lose a change that it has confirmed.
///
/// Processes of any number of nodes call its methods concurrently. They may block, and throw a [RuntimeException]
/// when the store is unavailable.
public interface LeaseStore {

    /// The default [#lease]: 10 seconds.
    Duration DEFAULT_LEASE = Duration.ofSeconds(10);

    /// The lease of one singleton.
    ///
    /// @param version 1 at first, and one more after each change
    /// @param stamp the [Token#stamp] of the current or last holder
    /// @param holder identifies the holder; empty if the lease is free
    /// @param lease how long after this change the holder may go on running
    record Row(long version, long stamp, Optional<String> holder, Duration lease) {}

    /// How long a singleton of this node may run without a renewal: 1 second to 10 minutes.
    default Duration lease() {
        return DEFAULT_LEASE;
    }

    /// The current row; empty if the singleton has never run.
    Optional<Row> read(String cluster, String name);

    /// Stores a row if it directly follows the stored one: if the stored version is one less, or if there is no
    /// row and the version is 1. After an exception the row may have been stored, or may still be stored later.
    ///
    /// @return whether the row was stored
    boolean compareAndSet(String cluster, String name, Row next);
}
