package dev.pando.entities.internal.commit;

import java.util.List;
/// A class of transactions, with lanes and limits of its own. [CommitQueues] has the design note.

enum Stage {
    /// The group commit of all operations without the application's SQL.
    MAIN(1000, 16 << 20),
    /// One such operation that has met a lock.
    MAIN_RETRY(1, 0),
    /// The plain statements of one kind's entities, under short timeouts.
    SHARED(200, 4 << 20),
    /// One commit with code or with a slow statement.
    ALONE(1, 0),
    /// One commit whose SQL has met a lock.
    RETRY(1, 0),
    /// The blocked write that has waited longest. It keeps its place in the queue of the lock.
    LOCK_WAIT(1, 0);

    static final int MAIN_LANE = 0;

    /// The stage of each lane. A lane runs one transaction at a time. Free lanes take their work in this order.
    static final List<Stage> LANES = List.of(MAIN, SHARED, ALONE, ALONE, ALONE, LOCK_WAIT, RETRY, MAIN_RETRY);

    // The limits of a transaction with several operations.
    final int statementsMax;
    final long bytesMax;

    Stage(int statementsMax, long bytesMax) {
        this.statementsMax = statementsMax;
        this.bytesMax = bytesMax;
    }

    boolean runsApplicationSql() {
        return this != MAIN && this != MAIN_RETRY;
    }
}
