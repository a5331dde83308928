package dev.pando.sql.internal.locks;

import java.util.OptionalInt;

/// The number of connections on which a node's writes may wait for locks.
///
/// @param poolSize empty without a pool, or if it does not show its size
/// @param poolerSlots the waits that all nodes share, beyond one for each; empty without a pooler such as PgBouncer
public record LockWaitLimit(int connections, OptionalInt poolSize, OptionalInt poolerSlots) {

    public static final LockWaitLimit DEFAULT = new LockWaitLimit(3, OptionalInt.empty());

    public LockWaitLimit(int connections, OptionalInt poolSize) {
        this(connections, poolSize, OptionalInt.empty());
    }
}
