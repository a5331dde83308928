package dev.pando.sql.internal.locks;

import java.util.List;

/// One observation of a transaction that waits for a lock.
///
/// @param lock such as "a row of stock"; empty if the database hides its locks
/// @param holders the transactions at the head of the queue, in a fixed order; none in a deadlock
/// @param isDirect whether they have this lock themselves. Otherwise its holder waits for them
/// @param blocksOthers whether another session waits for a lock of this transaction
/// @param running all transactions of the server
public record LockWait(
        String lock, List<String> holders, boolean isDirect, boolean blocksOthers, List<String> running) {

    public static final LockWait UNKNOWN = new LockWait("", List.of(), false, false, List.of());
}
