package dev.pando.horde.internal.supervisor;

import dev.pando.core.Notice;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.core.spi.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Decides when the next of the [Moves] may begin. Confined to the server's process.
///
/// Each move takes a slot, and gives it up at its end or if it is slow. Callers wait less if fewer slots are used, so
/// workers follow a [MoveWindow], and shards a fixed limit. A [MovePace] overrides both, because a drain that misses
/// its deadline loses states.
final class MoveSlots {

    private static final int SLOTS = 512;
    private static final Duration SLOT_TIMEOUT_MAX = Duration.ofMillis(500);
    private static final int BATCH_MIN = 16;

    /// No window can measure the cost of a shard, which reads its entities after the move.
    private static final int CONCURRENT_SHARDS = 4;

    /// Leaves the last shards of a graceful shutdown their whole time to stop.
    private static final Duration SHARD_BACKLOG_TIME = Duration.ofSeconds(3);

    /// For workers whose supervisor does not drain at shutdown, and so has no deadline.
    private static final Duration DEFAULT_BACKLOG_TIME = Duration.ofSeconds(10);

    /// The moves of a batch share their timers, which would otherwise outnumber their messages.
    sealed interface Timeout extends Notice {}

    private record Busy(List<Ref> moves) implements Timeout {}

    private record Expired(List<Ref> moves) implements Timeout {}

    private final Clock clock;
    private final boolean hasWorkers;
    private final PeerLabels labels;
    private final Set<Ref> taken = new HashSet<>();
    private final MovePace pace;
    private final Duration slotTimeout;
    private MoveWindow window = new MoveWindow();

    /// @param drain the deadline of a graceful shutdown
    MoveSlots(Clock clock, boolean hasWorkers, PeerLabels labels, Duration drain) {
        this.clock = clock;
        this.hasWorkers = hasWorkers;
        this.labels = labels;
        Duration ofWorkers = drain.isZero() ? DEFAULT_BACKLOG_TIME : drain.dividedBy(2);
        Duration backlogTime = hasWorkers ? ofWorkers : SHARD_BACKLOG_TIME;
        this.pace = new MovePace(backlogTime);
        // While a target stalls, only an expiring slot lets the pace catch up.
        this.slotTimeout = Collections.min(List.of(SLOT_TIMEOUT_MAX, backlogTime.dividedBy(4)));
    }

    /// Called while nothing moves. The next targets may be new, and their code not yet compiled.
    void resetWindow() {
        window = new MoveWindow();
    }

    boolean hasFree() {
        return taken.size() < SLOTS;
    }

    boolean admitsBatch(int waiting) {
        return taken.size() + BATCH_MIN <= SLOTS && (window.admitsBatch() || pace.isBehind(waiting, clock.nanos()));
    }

    /// Returns whether a batch gets a further move.
    ///
    /// @param waiting including that one
    boolean tryBegin(int waiting) {
        boolean hasRoom = hasWorkers ? !window.isFull() : taken.size() < CONCURRENT_SHARDS;
        return hasFree() && pace.tryBegin(hasRoom, waiting, clock.nanos());
    }

    /// [#startTimers] must follow.
    void take(Ref move, Pid target) {
        taken.add(move);
        if (usesWindow(target)) {
            window.begun(move);
        }
    }

    void startTimers(List<Ref> batch) {
        Self.sendAfter(slotTimeout, new Expired(batch));
        if (hasWorkers) {
            Self.sendAfter(MoveWindow.BUSY_AFTER, new Busy(batch));
        }
    }

    void timedOut(Timeout timeout) {
        switch (timeout) {
            case Busy(List<Ref> moves) -> window.skipBusy(moves);
            case Expired(List<Ref> moves) -> moves.forEach(this::free);
        }
    }

    /// Only a move with a slot enters the window, so that it leaves again if its target hangs.
    void sent(Ref move, Pid target) {
        if (taken.contains(move) && usesWindow(target)) {
            window.sent(move, clock.nanos());
        }
    }

    void claimed(Ref move, Pid target) {
        window.claimed(move, target.node(), clock.nanos());
    }

    void free(Ref move) {
        taken.remove(move);
        window.remove(move);
    }

    /// Across regions, the window would take a second to grow.
    private boolean usesWindow(Pid target) {
        return hasWorkers && !labels.isInOtherRegion(target);
    }
}
