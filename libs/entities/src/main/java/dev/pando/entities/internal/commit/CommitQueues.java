package dev.pando.entities.internal.commit;

import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Result.WriteFailed;
import dev.pando.sql.internal.entities.Write;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;

/*
 * Problem.   A transaction for each operation is slow, and a node has few connections. But any operation may be refused
 *            or wait for a lock for minutes, the application's SQL may also be slow, and that must delay only its own
 *            entity.
 * Approach.  Each stage has lanes of its own, and whatever arrives while they are busy forms their next transaction
 *            (group commit). So a lone operation never waits for others. A transaction that fails is split, until the
 *            operation at fault is alone. That one is refused, or moves on if it was slow or has met a lock:
 *
 *                without the application's SQL   MAIN -> MAIN_RETRY
 *                with it                         SHARED -> ALONE -> RETRY <-> LOCK_WAIT
 *
 *            Blocked operations take turns with short attempts, and hold no connection in between. A short attempt
 *            never reaches the head of a busy lock's queue, so the write that has waited longest stays in that queue,
 *            if the pool can spare a connection. Then it is the next one's turn, because a lock may never be freed.
 *            Loads have a queue of their own. The store defers those that would read too much, and commits then
 *            overtake them, so turns that hold memory end before further ones get theirs.
 * Invariant. An operation is refused only for a failure that it had alone. The main lane never runs the application's
 *            SQL, and keeps the order of acquisitions and releases.
 */
/// Decides which operations run next, and which run again. It does no I/O.
final class CommitQueues {

    private static final Duration SHARED_LOCK_TIMEOUT = Duration.ofMillis(20);
    private static final Duration SHARED_STATEMENT_TIMEOUT = Duration.ofMillis(100);
    private static final Duration SHARED_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration ALONE_LOCK_TIMEOUT = Duration.ofMillis(50);

    /// The blocked writes share this lock timeout, so that each is retried soon however many there are.
    private static final Duration RETRY_ROUND = Duration.ofMillis(500);

    /// It ends before the write's own timeout, which would cancel the statement or kill the code.
    private static final Duration LOCK_WAIT_TIMEOUT = Write.TIMEOUT_MAX.minus(RETRY_ROUND.multipliedBy(2));

    /// A trigger for optimistic locking reports a stale version as a serialization failure, which no retry fixes.
    private static final int CONFLICT_ATTEMPTS = 10;

    /// Quarters find one bad commit in as many transactions as halves, and many bad ones in a third fewer.
    private static final int PARTS = 4;

    /// The queues of a stage take turns. The writes of each kind have one, because a locked table stops all its
    /// entities. So has each shared transaction that was split, or new writes would wait for all its parts.
    ///
    /// @param split the number of that transaction, or 0
    record QueueId(String kind, long split) {
        static final QueueId WITHOUT_SQL = new QueueId("", 0);

        static QueueId of(Submission submission) {
            return submission.sql.isEmpty()
                    ? WITHOUT_SQL
                    : new QueueId(submission.entity().orElseThrow().kind(), 0);
        }
    }

    /// The contents of one transaction.
    ///
    /// @param lockTimeout for the application's SQL
    record Batch(int lane, QueueId source, List<Submission> submissions, Duration lockTimeout) {

        Stage stage() {
            return Stage.LANES.get(lane);
        }

        Batch with(List<Submission> others) {
            return new Batch(lane, source, others, lockTimeout);
        }

        /// Whether further operations may join it.
        boolean isOpen() {
            return stage() == Stage.MAIN
                    && !submissions.isEmpty()
                    && submissions.getFirst().group == Submission.ANY_GROUP;
        }

        List<Operation> operations() {
            List<Operation> operations = new ArrayList<>(submissions.size() + 1);
            submissions.forEach(submission -> operations.add(submission.operation));
            if (stage().runsApplicationSql()) {
                List<Write> sql = submissions.stream()
                        .flatMap(submission -> submission.sql.stream())
                        .toList();
                operations.add(
                        stage() == Stage.SHARED
                                ? new Operation.Writes(
                                        sql, lockTimeout, SHARED_STATEMENT_TIMEOUT, SHARED_TIMEOUT, false)
                                : new Operation.Writes(
                                        sql,
                                        lockTimeout,
                                        Write.TIMEOUT_MAX,
                                        Write.TIMEOUT_MAX,
                                        stage() == Stage.LOCK_WAIT));
            }
            return operations;
        }

        /// How long the lane rests after a lock timeout. An exhausted pool may have only one connection for writes,
        /// and an attempt without writes holds the lock of its shard, which a failover needs.
        Duration pause() {
            return switch (stage()) {
                case MAIN, SHARED, ALONE, LOCK_WAIT -> Duration.ZERO;
                case MAIN_RETRY -> RETRY_ROUND.dividedBy(2);
                case RETRY -> lockTimeout;
            };
        }
    }

    /// No queue in it is empty.
    private final Map<Stage, SequencedMap<QueueId, Deque<Submission>>> waiting = new EnumMap<>(Stage.class);

    /// The writes in the queues of [Stage#RETRY] that may get a turn in [Stage#LOCK_WAIT].
    private final Set<Submission> starving = new LinkedHashSet<>();

    private final Map<QueueId, Long> lostTurnEnds = new HashMap<>();
    private final Deque<Submission> loads = new ArrayDeque<>();
    private long lastGroup;

    /// When the last turn in [Stage#LOCK_WAIT] began that did not get its lock.
    private OptionalLong lostTurnNanos = OptionalLong.empty();

    /// Twice the loads that fitted last time, because the database also works for a load that it defers.
    private int loadsMax = Stage.MAIN.statementsMax;

    /// @param alone whether it needs a transaction of its own
    void add(Submission submission, boolean alone) {
        if (submission.operation instanceof Operation.Load) {
            loads.add(submission);
        } else if (submission.sql.isEmpty()) {
            submission.group = alone ? ++lastGroup : Submission.ANY_GROUP;
            add(Stage.MAIN, submission);
        } else {
            boolean shares = !alone
                    && submission.hasOnlyPlainStatements()
                    && submission.statements() <= Stage.SHARED.statementsMax
                    && submission.operation.bytes() <= Stage.SHARED.bytesMax;
            add(shares ? Stage.SHARED : Stage.ALONE, submission);
        }
    }

    private void add(Stage stage, Submission submission) {
        queue(stage, QueueId.of(submission)).add(submission);
    }

    private SequencedMap<QueueId, Deque<Submission>> queues(Stage stage) {
        return waiting.computeIfAbsent(stage, _ -> new LinkedHashMap<>());
    }

    private Deque<Submission> queue(Stage stage, QueueId id) {
        return queues(stage).computeIfAbsent(id, _ -> new ArrayDeque<>());
    }

    int size(Stage stage) {
        int size = stage == Stage.MAIN ? loads.size() : 0;
        for (Deque<Submission> queue : queues(stage).values()) {
            size += queue.size();
        }
        return size;
    }

    /// Whether a free lane of the stage has work.
    boolean hasWork(Stage stage) {
        return stage == Stage.LOCK_WAIT ? !starving.isEmpty() : size(stage) > 0;
    }

    /// Removes the next transaction of a lane from the queues.
    Batch take(int lane) {
        Stage stage = Stage.LANES.get(lane);
        if (stage == Stage.LOCK_WAIT) {
            Submission oldest = takeOldest();
            return new Batch(lane, QueueId.of(oldest), List.of(oldest), lockTimeout(stage));
        }
        List<Submission> taken = new ArrayList<>();
        var next = queues(stage).pollFirstEntry();
        if (next != null) {
            takeGroup(stage, next.getValue(), taken);
            starving.remove(taken.getFirst());
            if (!next.getValue().isEmpty()) {
                queues(stage).putLast(next.getKey(), next.getValue());
            }
        }
        if (stage == Stage.MAIN && (taken.isEmpty() || taken.getFirst().group == Submission.ANY_GROUP)) {
            for (int i = 0; i < loadsMax && !loads.isEmpty(); i++) {
                taken.add(loads.remove());
            }
        }
        return new Batch(lane, next == null ? QueueId.WITHOUT_SQL : next.getKey(), taken, lockTimeout(stage));
    }

    private Submission takeOldest() {
        Comparator<Long> byTime = (a, b) -> Long.signum(a - b);
        Submission oldest = Collections.min(
                starving,
                Comparator.comparing(this::eligibleSince, byTime)
                        .thenComparing(write -> write.starvingSinceNanos, byTime));
        starving.remove(oldest);
        queue(Stage.RETRY, QueueId.of(oldest)).remove(oldest);
        queues(Stage.RETRY).values().removeIf(Deque::isEmpty);
        return oldest;
    }

    /// A lost turn counts for all writes of its kind, or a locked table would get a turn for each of its entities.
    private long eligibleSince(Submission write) {
        long lost = lostTurnEnds.getOrDefault(QueueId.of(write), write.starvingSinceNanos);
        return lost - write.starvingSinceNanos > 0 ? lost : write.starvingSinceNanos;
    }

    private static void takeGroup(Stage stage, Deque<Submission> queue, List<Submission> taken) {
        long group = queue.getFirst().group;
        int statements = 0;
        long bytes = 0;
        while (!queue.isEmpty() && queue.getFirst().group == group) {
            statements += queue.getFirst().statements();
            bytes += queue.getFirst().operation.bytes();
            if (!taken.isEmpty() && (statements > stage.statementsMax || bytes > stage.bytesMax)) {
                return;
            }
            taken.add(queue.remove());
        }
    }

    private Duration lockTimeout(Stage stage) {
        return switch (stage) {
            case MAIN, MAIN_RETRY -> Duration.ZERO;
            case SHARED -> shareOfRound(SHARED_LOCK_TIMEOUT);
            case ALONE -> shareOfRound(ALONE_LOCK_TIMEOUT);
            case RETRY -> shareOfRound(RETRY_ROUND);
            case LOCK_WAIT -> LOCK_WAIT_TIMEOUT;
        };
    }

    /// The earlier stages also wait less while many writes are blocked, because hundreds more may be on their way.
    private Duration shareOfRound(Duration max) {
        return Duration.ofMillis(Math.min(max.toMillis(), Math.ceilDiv(RETRY_ROUND.toMillis(), 1 + size(Stage.RETRY))));
    }

    /// Queues the operations of a transaction that was rolled back, and returns true, unless its result is final.
    boolean retry(Batch batch, Result result, long startNanos, long nowNanos) {
        boolean contended = isContention(result);
        boolean slow = failedAs(WriteFailed.Reason.TIMED_OUT, result);
        boolean refused = result instanceof Result.Fenced || failedAs(WriteFailed.Reason.REFUSED, result);
        int size = batch.submissions().size();
        if (size > 1 && (contended || slow || refused)) {
            // Larger parts would wait for a slow statement again at each step.
            split(batch, slow ? 1 : Math.ceilDiv(size, PARTS));
            return true;
        }
        Submission single = batch.submissions().getFirst();
        if (failedAs(WriteFailed.Reason.CONFLICT, result) && ++single.conflicts == CONFLICT_ATTEMPTS) {
            return false;
        }
        boolean retries = switch (batch.stage()) {
            case MAIN, MAIN_RETRY, ALONE, RETRY -> contended;
            case SHARED -> contended || slow;
            // The wait may have used up its time, or the pool had no connection to spare.
            case LOCK_WAIT -> contended || slow || failedAs(WriteFailed.Reason.UNAVAILABLE, result);
        };
        if (retries) {
            add(stageAfter(batch.stage(), slow), single);
            if (batch.stage() == Stage.LOCK_WAIT) {
                single.starvingSinceNanos = nowNanos;
                lostTurnEnds.put(QueueId.of(single), nowNanos);
                if (contended) {
                    lostTurnNanos = OptionalLong.of(startNanos);
                }
                if (isInLostTurn(nowNanos)) {
                    starving.clear();
                }
            } else if (batch.stage() == Stage.RETRY && single.blocked && !isInLostTurn(nowNanos)) {
                starving.add(single);
            }
        }
        return retries;
    }

    /// A turn that a deadlock has ended early still takes its time. PostgreSQL needs a second to detect each deadlock
    /// between long waits, so a series of them would keep the rows from the short attempts.
    private boolean isInLostTurn(long nowNanos) {
        return lostTurnNanos.isPresent() && nowNanos - lostTurnNanos.getAsLong() < LOCK_WAIT_TIMEOUT.toNanos();
    }

    private Stage stageAfter(Stage stage, boolean slow) {
        return switch (stage) {
            case MAIN, MAIN_RETRY -> Stage.MAIN_RETRY;
            case SHARED ->
                slow || lockTimeout(Stage.ALONE).compareTo(SHARED_LOCK_TIMEOUT) > 0 ? Stage.ALONE : Stage.RETRY;
            case ALONE, RETRY, LOCK_WAIT -> Stage.RETRY;
        };
    }

    /// Whether another transaction may have been in the way.
    static boolean isContention(Result result) {
        return result instanceof Result.Locked || failedAs(WriteFailed.Reason.CONFLICT, result);
    }

    private static boolean failedAs(WriteFailed.Reason reason, Result result) {
        return result instanceof WriteFailed failed && failed.reason() == reason;
    }

    private void split(Batch batch, int partSize) {
        QueueId source = batch.source();
        boolean staysInQueue = batch.stage() == Stage.MAIN || source.split() != 0;
        Deque<Submission> queue = queue(batch.stage(), staysInQueue ? source : new QueueId(source.kind(), ++lastGroup));
        for (int i = 0; i < batch.submissions().size(); i++) {
            batch.submissions().get(i).group = i % partSize == 0 ? ++lastGroup : lastGroup;
        }
        batch.submissions().reversed().forEach(queue::addFirst);
    }

    /// Takes back the loads that a transaction of the main lane has deferred, which may be none.
    void defer(Batch batch, List<Submission> deferred) {
        long fitted = deferred.isEmpty()
                ? loadsMax
                : batch.submissions().stream()
                                .filter(submission -> submission.operation instanceof Operation.Load)
                                .count()
                        - deferred.size();
        loadsMax = Math.clamp(2 * fitted, 1, Stage.MAIN.statementsMax);
        for (Submission load : deferred.reversed()) {
            load.group = Submission.ANY_GROUP;
            loads.addFirst(load);
        }
    }

    /// Removes and returns the operations of the main lane that were submitted by the given time.
    List<Submission> removeFromMain(long untilNanos) {
        List<Submission> removed = new ArrayList<>();
        for (Deque<Submission> queue : List.of(queue(Stage.MAIN, QueueId.WITHOUT_SQL), loads)) {
            while (!queue.isEmpty() && queue.getFirst().sinceNanos - untilNanos <= 0) {
                removed.add(queue.remove());
            }
        }
        queues(Stage.MAIN).values().removeIf(Deque::isEmpty);
        return removed;
    }
}
