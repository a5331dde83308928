package dev.pando.entities.internal.commit;

import dev.pando.sql.internal.entities.Write;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.stream.Stream;

/// The writes that have met a lock, and the order of their attempts. It does no I/O.
///
/// An attempt has one leader, which waits for its locks, and followers, which run afterwards and do not wait. So one
/// turn at a busy row serves all its writes. Nobody knows which locks are busy and which stay locked, but the longer a
/// write has waited in vain, the less it promises. So recent writes go by least attained service. Old ones have a queue
/// of their own and go in rotation, so they neither starve nor crowd out the recent ones.
final class BlockedWrites {

    private static final Duration RECENT_AGE_MAX = Duration.ofSeconds(10);
    static final Duration RETRY_LOCK_TIMEOUT = Duration.ofMillis(100);

    private static final Duration ROUND = Duration.ofMillis(500);

    /// It ends before the write's own timeout, which would cancel the statement or kill the code.
    private static final Duration LOCK_WAIT_TIMEOUT = Write.TIMEOUT_MAX.minusSeconds(1);

    /// A turn ends early if it delays others. They need the rest of this time to catch up.
    private static final Duration LOST_TURN_INTERVAL = Duration.ofSeconds(4);

    private static final Comparator<Long> BY_TIME = (a, b) -> Long.signum(a - b);
    private static final Comparator<Submission> BY_SERVICE = Comparator.comparing(write -> write.waited);

    /// Each kind has its own queues, because a locked table stops all its entities.
    private record QueueId(String kind, boolean isRecent) {}

    /// No queue in it is empty.
    private final SequencedMap<QueueId, SequencedSet<Submission>> queues = new LinkedHashMap<>();

    private final Map<Integer, Long> restEndsByLane = new HashMap<>();
    private final Map<String, Long> lostTurnsByKind = new HashMap<>();

    void add(Submission write, long nowNanos) {
        var id = new QueueId(write.kind(), nowNanos - write.sinceNanos < RECENT_AGE_MAX.toNanos());
        queues.computeIfAbsent(id, _ -> new LinkedHashSet<>()).add(write);
    }

    /// Shortens the lock timeout of a single write, so that those behind it are tried soon however many they are.
    static Duration shareOfRound(Duration max, int writes) {
        return Duration.ofMillis(Math.min(max.toMillis(), Math.ceilDiv(ROUND.toMillis(), writes)));
    }

    boolean isEmpty() {
        return queues.isEmpty();
    }

    /// The queues take turns. There must be a write.
    Batch takeRetry(int lane) {
        QueueId id = queues.firstEntry().getKey();
        SequencedSet<Submission> queue = queues.firstEntry().getValue();
        queues.putLast(id, queue);
        Submission leader = id.isRecent() ? Collections.min(queue, BY_SERVICE) : queue.getFirst();
        Duration timeout = leader.shares ? RETRY_LOCK_TIMEOUT : shareOfRound(RETRY_LOCK_TIMEOUT, queue.size());
        // After a lost turn the lock is probably not merely busy, and a wait would only hold earlier rows.
        boolean waits = !(leader.shares && leader.hasLostTurn);
        return take(lane, Stage.RETRY, leader, leader.shares, waits ? timeout : Batch.NO_WAIT);
    }

    /// Gives a turn to the write that has had none for longest. After a lost turn it goes without followers, for whose
    /// sake the turn could end early again.
    Optional<Batch> takeLockWaitOfOldest(int lane, long nowNanos) {
        return candidates(lane, nowNanos)
                .flatMap(queue -> queue.getValue().stream())
                .min(Comparator.comparing(this::eligibleSince, BY_TIME)
                        .thenComparing(write -> write.starvingSinceNanos, BY_TIME))
                .map(leader -> takeLockWait(lane, leader));
    }

    /// Gives a recent write its first turn. So locks that are never freed soon occupy only one connection.
    Optional<Batch> takeLockWaitOfRecent(int lane, long nowNanos) {
        return candidates(lane, nowNanos)
                .filter(queue -> queue.getKey().isRecent())
                .flatMap(queue -> queue.getValue().stream())
                .filter(write -> !write.hasLostTurn)
                .min(BY_SERVICE)
                .map(leader -> takeLockWait(lane, leader));
    }

    private Stream<Map.Entry<QueueId, SequencedSet<Submission>>> candidates(int lane, long nowNanos) {
        return restEndsByLane.getOrDefault(lane, nowNanos) - nowNanos > 0 ? Stream.empty() : queues.entrySet().stream();
    }

    /// A lost turn counts for all writes of its kind, or a locked table would get a turn for each of its entities.
    private long eligibleSince(Submission write) {
        long lost = lostTurnsByKind.getOrDefault(write.kind(), write.starvingSinceNanos);
        return lost - write.starvingSinceNanos > 0 ? lost : write.starvingSinceNanos;
    }

    private Batch takeLockWait(int lane, Submission leader) {
        return take(lane, Stage.LOCK_WAIT, leader, leader.shares && !leader.hasLostTurn, LOCK_WAIT_TIMEOUT);
    }

    private Batch take(int lane, Stage stage, Submission leader, boolean hasFollowers, Duration lockTimeout) {
        var source = queues.entrySet().stream()
                .filter(queue -> queue.getValue().contains(leader))
                .findFirst()
                .orElseThrow();
        SequencedSet<Submission> queue = source.getValue();
        queue.remove(leader);
        Stream<Submission> followers = hasFollowers ? queue.stream().filter(write -> write.shares) : Stream.empty();
        List<Submission> taken = stage.fill(
                Stream.concat(Stream.of(leader), source.getKey().isRecent() ? followers.sorted(BY_SERVICE) : followers)
                        .limit(Batch.PARTS_MAX));
        for (Submission write : taken) {
            queue.remove(write);
            write.waited = write.waited.plus(write.equals(leader) ? RETRY_LOCK_TIMEOUT : Batch.NO_WAIT);
        }
        queues.values().removeIf(Collection::isEmpty);
        return new Batch(lane, stage, taken, lockTimeout, true);
    }

    /// Notes a turn whose leader has not got its lock.
    void lostTurn(Batch turn, long startNanos, long nowNanos) {
        Submission leader = turn.submissions().getFirst();
        leader.hasLostTurn = true;
        leader.starvingSinceNanos = nowNanos;
        lostTurnsByKind.put(leader.kind(), nowNanos);
        rest(turn.lane(), startNanos);
    }

    void rest(int lane, long sinceNanos) {
        restEndsByLane.put(lane, sinceNanos + LOST_TURN_INTERVAL.toNanos());
    }
}
