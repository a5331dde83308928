package dev.pando.entities.internal.commit;

import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Result.WriteFailed;
import dev.pando.sql.internal.entities.Write;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/*
 * Problem.   A transaction for each request with writes is slow, and a node has few connections. But the application's
 *            SQL may be refused, be slow, or wait for a lock for minutes, and that must delay only its own entity.
 * Approach.  A commit moves through up to three stages, each with lanes of its own. Plain statements share one
 *            transaction under short timeouts; if it fails, it is split. Code and slow statements run alone. Those
 *            that meet a lock there take turns in the last stage, and hold no connection between their attempts.
 * Invariant. A commit is refused only for a failure that it had alone.
 */

/// Decides which commits with writes run next, and what follows from their results. It does no I/O.
final class WriteQueues {

    private static final int SHARED_STATEMENTS_MAX = 200;
    private static final long SHARED_BYTES_MAX = 4 << 20;
    private static final Duration SHARED_LOCK_TIMEOUT = Duration.ofMillis(20);
    private static final Duration SHARED_STATEMENT_TIMEOUT = Duration.ofMillis(100);
    private static final Duration SHARED_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration ALONE_LOCK_TIMEOUT = Duration.ofMillis(50);

    /// The blocked commits share this lock timeout, so that each is retried soon however many there are.
    private static final Duration BLOCKED_ROUND = Duration.ofMillis(500);

    /// Quarters find one bad commit in as many transactions as halves, and many bad ones in a third fewer.
    private static final int PARTS = 4;

    enum Stage {
        SHARED,
        ALONE,
        BLOCKED
    }

    /// The stages of the lanes from 1 on.
    private static final List<Stage> LANES =
            List.of(Stage.SHARED, Stage.ALONE, Stage.ALONE, Stage.ALONE, Stage.BLOCKED);

    /// The queues of a stage take turns. Each kind has one, because a locked table stops all its entities. So has
    /// each shared transaction that was split, or new commits would wait for all its parts.
    ///
    /// @param split the number of that transaction, or 0
    record QueueId(String kind, long split) {}

    /// One transaction.
    record Batch(int lane, QueueId source, List<Writer.Submit> commits, Operation.Writes writes) {

        Stage stage() {
            return LANES.get(lane - 1);
        }
    }

    /// The groups of commits that wait for each stage.
    private final Map<Stage, SequencedMap<QueueId, Deque<List<Writer.Submit>>>> waiting = new EnumMap<>(Stage.class);

    /// The last group of each kind in the shared stage, while further commits may join it.
    private final Map<String, Group> open = new TreeMap<>();

    private final Set<Integer> busyLanes = new HashSet<>();
    private long splits;

    private static final class Group {
        final List<Writer.Submit> commits = new ArrayList<>();
        int statements;
        long bytes;

        boolean tryAdd(Writer.Submit commit) {
            statements += commit.sql().size();
            bytes += commit.operation().changes().bytes();
            return statements <= SHARED_STATEMENTS_MAX && bytes <= SHARED_BYTES_MAX && commits.add(commit);
        }
    }

    void add(Writer.Submit commit) {
        if (!commit.isShareable() || !tryShare(commit)) {
            queue(Stage.ALONE, commit).add(List.of(commit));
        }
    }

    private boolean tryShare(Writer.Submit commit) {
        Group group = open.get(commit.key().kind());
        if (group != null && group.tryAdd(commit)) {
            return true;
        }
        group = new Group();
        open.put(commit.key().kind(), group);
        return group.tryAdd(commit) && queue(Stage.SHARED, commit).add(group.commits);
    }

    private SequencedMap<QueueId, Deque<List<Writer.Submit>>> queues(Stage stage) {
        return waiting.computeIfAbsent(stage, _ -> new LinkedHashMap<>());
    }

    private Deque<List<Writer.Submit>> queue(Stage stage, Writer.Submit commit) {
        return queue(stage, new QueueId(commit.key().kind(), 0));
    }

    private Deque<List<Writer.Submit>> queue(Stage stage, QueueId id) {
        return queues(stage).computeIfAbsent(id, _ -> new ArrayDeque<>());
    }

    /// Returns the transactions for the free lanes, which are then busy until [#ended].
    List<Batch> start() {
        List<Batch> started = new ArrayList<>();
        for (int lane = 1; lane <= LANES.size(); lane++) {
            Stage stage = LANES.get(lane - 1);
            if (!queues(stage).isEmpty() && busyLanes.add(lane)) {
                started.add(take(lane, stage));
            }
        }
        return started;
    }

    private Batch take(int lane, Stage stage) {
        var next = queues(stage).pollFirstEntry();
        List<Writer.Submit> commits = next.getValue().remove();
        if (!next.getValue().isEmpty()) {
            queues(stage).putLast(next.getKey(), next.getValue());
        } else if (stage == Stage.SHARED && next.getKey().split() == 0) {
            open.remove(next.getKey().kind());
        }
        return new Batch(lane, next.getKey(), commits, writes(stage, commits));
    }

    private Operation.Writes writes(Stage stage, List<Writer.Submit> commits) {
        List<Write> sql =
                commits.stream().flatMap(commit -> commit.sql().stream()).toList();
        return switch (stage) {
            case SHARED ->
                new Operation.Writes(sql, lockTimeout(SHARED_LOCK_TIMEOUT), SHARED_STATEMENT_TIMEOUT, SHARED_TIMEOUT);
            case ALONE ->
                new Operation.Writes(sql, lockTimeout(ALONE_LOCK_TIMEOUT), Write.TIMEOUT_MAX, Write.TIMEOUT_MAX);
            case BLOCKED -> new Operation.Writes(sql, lockTimeout(BLOCKED_ROUND), Write.TIMEOUT_MAX, Write.TIMEOUT_MAX);
        };
    }

    /// The earlier stages also wait less while many commits are blocked, because hundreds more may be on their way.
    private Duration lockTimeout(Duration max) {
        long blocked = 1
                + queues(Stage.BLOCKED).values().stream().mapToLong(Deque::size).sum();
        return Duration.ofMillis(Math.min(max.toMillis(), Math.ceilDiv(BLOCKED_ROUND.toMillis(), blocked)));
    }

    /// Frees the lane of a transaction.
    void ended(Batch batch) {
        busyLanes.remove(batch.lane());
    }

    /// Queues the commits of a transaction again, and returns true, unless its result is their outcome.
    boolean retry(Batch batch, Result result) {
        List<Writer.Submit> commits = batch.commits();
        boolean locked = result instanceof Result.Locked;
        boolean slow = failedAs(WriteFailed.Reason.TIMED_OUT, result);
        boolean refused = result instanceof Result.Fenced || failedAs(WriteFailed.Reason.REFUSED, result);
        if (commits.size() > 1 && (locked || slow || refused)) {
            // Larger parts would wait for a slow statement again at each step.
            int size = slow ? 1 : Math.ceilDiv(commits.size(), PARTS);
            QueueId parts =
                    batch.source().split() == 0 ? new QueueId(batch.source().kind(), ++splits) : batch.source();
            commits.stream()
                    .gather(Gatherers.windowFixed(size))
                    .toList()
                    .reversed()
                    .forEach(queue(Stage.SHARED, parts)::addFirst);
            return true;
        }
        boolean waitsLongerAlone = lockTimeout(ALONE_LOCK_TIMEOUT).compareTo(SHARED_LOCK_TIMEOUT) > 0;
        if (batch.stage() == Stage.SHARED && (slow || (locked && waitsLongerAlone))) {
            return queue(Stage.ALONE, commits.getFirst()).add(commits);
        }
        return locked && queue(Stage.BLOCKED, commits.getFirst()).add(commits);
    }

    private static boolean failedAs(WriteFailed.Reason reason, Result result) {
        return result instanceof WriteFailed failed && failed.reason() == reason;
    }
}
