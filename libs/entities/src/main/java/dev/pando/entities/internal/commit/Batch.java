package dev.pando.entities.internal.commit;

import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Write;
import dev.pando.sql.internal.locks.LockWaitPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The contents of one transaction.
///
/// @param lockTimeout for the application's SQL
/// @param inParts whether it skips the writes that fail, see [Operation.Writes#parts]
/// @param turn present in [Stage#LOCK_WAIT]
record Batch(
        int lane,
        Stage stage,
        List<Submission> submissions,
        Duration lockTimeout,
        boolean inParts,
        Optional<LockTurn> turn) {

    /// PostgreSQL caches 64 subtransactions of a session. More slow down the snapshots of all sessions.
    static final int PARTS_MAX = 50;

    /// The shortest lock timeout.
    static final Duration NO_WAIT = Duration.ofMillis(1);

    private static final Duration SHARED_STATEMENT_TIMEOUT = Duration.ofMillis(100);
    private static final Duration SHARED_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration MAIN_RETRY_INTERVAL = Duration.ofMillis(250);

    /// A backlog makes retries so short that they would take the processors which its turns need.
    private static final Duration REPEATED_RETRY_PAUSE_MIN = Duration.ofMillis(20);

    Batch {
        inParts = inParts && submissions.size() > 1;
    }

    Batch with(List<Submission> others) {
        return new Batch(lane, stage, others, lockTimeout, inParts, turn);
    }

    /// Whether further operations may join it.
    boolean isOpen() {
        return stage == Stage.MAIN && !submissions.isEmpty() && submissions.getFirst().group == Submission.ANY_GROUP;
    }

    List<Operation> operations() {
        List<Operation> operations = new ArrayList<>(submissions.size() + 1);
        submissions.forEach(submission -> operations.add(submission.operation));
        if (stage.runsApplicationSql()) {
            operations.add(new Operation.Writes(
                    submissions.stream().flatMap(write -> write.sql.stream()).toList(),
                    lockTimeout,
                    stage == Stage.SHARED ? SHARED_STATEMENT_TIMEOUT : Write.TIMEOUT_MAX,
                    stage == Stage.SHARED ? SHARED_TIMEOUT : Write.TIMEOUT_MAX,
                    turn.map(LockWaitPolicy.class::cast),
                    inParts ? submissions.stream().map(Submission::statements).toList() : List.of()));
        }
        return operations;
    }

    /// How long the lane rests if all its operations have met locks. Others need the rows that the attempt
    /// has locked, and in an exhausted pool its connection. An attempt without writes holds the lock of its
    /// shard, which a failover needs.
    Duration pause() {
        return switch (stage) {
            case MAIN, SHARED, ALONE, LOCK_WAIT -> Duration.ZERO;
            case MAIN_RETRY -> MAIN_RETRY_INTERVAL;
            case RETRY -> retryPause(submissions.getFirst());
        };
    }

    private Duration retryPause(Submission leader) {
        if (leader.shares) {
            return BlockedWrites.RETRY_LOCK_TIMEOUT;
        }
        boolean isRepeated = leader.waited.compareTo(BlockedWrites.RETRY_LOCK_TIMEOUT) > 0;
        return isRepeated && lockTimeout.compareTo(REPEATED_RETRY_PAUSE_MIN) < 0
                ? REPEATED_RETRY_PAUSE_MIN
                : lockTimeout;
    }
}
