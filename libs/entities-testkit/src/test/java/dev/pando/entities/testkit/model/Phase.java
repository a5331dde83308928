package dev.pando.entities.testkit.model;

import java.util.List;

/// One step of a generated run. Its clients work concurrently during a fault. Once their calls have returned, hours
/// may pass at once. The cluster then heals, and handles all that is due.
///
/// @param clients each makes its requests one after the other, from one node
/// @param discards whether an operator first discards all dead letters
record Phase(List<List<Request>> clients, Fault fault, int skippedHours, boolean discards) {

    enum Fault {
        NONE,
        CRASH,
        GRACEFUL_RESTART,
        LOST_COMMIT_ANSWERS,
        LATE_COMMITS,
        /// The nodes reach only the database.
        PARTITION,
        /// As [#PARTITION], and the database loses the answers to commits, and with them packets.
        LOST_PACKETS,
        SLOW_DATABASE,
        /// All writes meet a lock for some seconds.
        LOCKED_TABLE,
        /// The first node that stores a job's outcome loses the database, for so long that another node runs the job.
        STALLED_OUTCOME,
        /// The database's clock is [#WRONG_HOURS] ahead of all nodes, which is the same as all nodes being behind.
        CLOCK_AHEAD,
        CLOCK_BEHIND,
        /// A backup from the start of the phase is restored at its end, and the next phase begins at once.
        RESTORE;

        static final int WRONG_HOURS = 48;

        /// How far the database's clock is ahead.
        int skewHours() {
            return this == CLOCK_AHEAD ? WRONG_HOURS : this == CLOCK_BEHIND ? -WRONG_HOURS : 0;
        }

        boolean movesShards() {
            return this == CRASH || this == GRACEFUL_RESTART;
        }
    }

    enum Method {
        CALL,
        CALL_ONCE,
        SEND,
        DELETE,
        /// A transaction of the application sends the [Script#messages] through one outbox, and commits.
        OUTBOX,
        OUTBOX_ROLLED_BACK,
        /// The transaction sends before the client's first request, and commits many seconds later.
        OUTBOX_LATE;

        boolean isOutbox() {
            return this == OUTBOX || this == OUTBOX_ROLLED_BACK || this == OUTBOX_LATE;
        }
    }

    /// @param key only for [Method#CALL_ONCE]
    record Request(Method method, Script script, String key) {}
}
