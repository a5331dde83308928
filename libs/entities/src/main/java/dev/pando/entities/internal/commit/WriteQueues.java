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

    enum Stage {
        SHARED,
        ALONE,
        BLOCKED
    }

    /// The stages of the lanes from 1 on.
    private static final List<Stage> LANES =
            List.of(Stage.SHARED, Stage.ALONE, Stage.ALONE, Stage.ALONE, Stage.BLOCKED);

    /// One transaction.
    record Batch(int lane, List<Writer.Submit> commits, Operation.Writes writes) {

        Stage stage() {
            return LANES.get(lane - 1);
        }
    }

    /// The groups of commits that wait for each stage. The kinds take turns, because a locked table stops all
    /// entities of one.
    private final Map<Stage, SequencedMap<String, Deque<List<Writer.Submit>>>> waiting = new EnumMap<>(Stage.class);

    /// The last group of each kind in the shared stage, while further commits may join it.
    private final Map<String, Group> open = new TreeMap<>();

    private final Set<Integer> busyLanes = new HashSet<>();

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

    private SequencedMap<String, Deque<List<Writer.Submit>>> kinds(Stage stage) {
        return waiting.computeIfAbsent(stage, _ -> new LinkedHashMap<>());
    }

    private Deque<List<Writer.Submit>> queue(Stage stage, Writer.Submit commit) {
        return kinds(stage).computeIfAbsent(commit.key().kind(), _ -> new ArrayDeque<>());
    }

    /// Returns the transactions for the free lanes, which are then busy until [#ended].
    List<Batch> start() {
        List<Batch> started = new ArrayList<>();
        for (int lane = 1; lane <= LANES.size(); lane++) {
            Stage stage = LANES.get(lane - 1);
            if (!kinds(stage).isEmpty() && busyLanes.add(lane)) {
                List<Writer.Submit> commits = take(stage);
                started.add(new Batch(lane, commits, writes(stage, commits)));
            }
        }
        return started;
    }

    private List<Writer.Submit> take(Stage stage) {
        var next = kinds(stage).pollFirstEntry();
        List<Writer.Submit> commits = next.getValue().remove();
        if (!next.getValue().isEmpty()) {
            kinds(stage).putLast(next.getKey(), next.getValue());
        } else if (stage == Stage.SHARED) {
            open.remove(next.getKey());
        }
        return commits;
    }

    private Operation.Writes writes(Stage stage, List<Writer.Submit> commits) {
        List<Write> sql =
                commits.stream().flatMap(commit -> commit.sql().stream()).toList();
        return switch (stage) {
            case SHARED -> new Operation.Writes(sql, SHARED_LOCK_TIMEOUT, SHARED_STATEMENT_TIMEOUT, SHARED_TIMEOUT);
            case ALONE -> new Operation.Writes(sql, ALONE_LOCK_TIMEOUT, Write.TIMEOUT_MAX, Write.TIMEOUT_MAX);
            case BLOCKED -> {
                long blocked = 1
                        + kinds(stage).values().stream().mapToLong(Deque::size).sum();
                Duration share = Duration.ofMillis(Math.ceilDiv(BLOCKED_ROUND.toMillis(), blocked));
                yield new Operation.Writes(sql, share, Write.TIMEOUT_MAX, Write.TIMEOUT_MAX);
            }
        };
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
            // Halving would wait for a slow statement again at each step.
            int size = slow ? 1 : Math.ceilDiv(commits.size(), 2);
            commits.stream()
                    .gather(Gatherers.windowFixed(size))
                    .toList()
                    .reversed()
                    .forEach(queue(Stage.SHARED, commits.getFirst())::addFirst);
            return true;
        }
        if (batch.stage() == Stage.SHARED && (locked || slow)) {
            return queue(Stage.ALONE, commits.getFirst()).add(commits);
        }
        return locked && queue(Stage.BLOCKED, commits.getFirst()).add(commits);
    }

    private static boolean failedAs(WriteFailed.Reason reason, Result result) {
        return result instanceof WriteFailed failed && failed.reason() == reason;
    }
}
