package dev.pando.sql.internal.locks;

import java.util.OptionalInt;

/// The number of connections on which a node's writes may wait for locks.
///
/// @param poolSize empty without a pool, or if it does not show its size
public record LockWaitLimit(int connections, OptionalInt poolSize) {

    public static final LockWaitLimit DEFAULT = new LockWaitLimit(3, OptionalInt.empty());
}
