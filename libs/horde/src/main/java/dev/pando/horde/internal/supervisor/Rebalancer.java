package dev.pando.horde.internal.supervisor;

import dev.pando.core.Self;
import dev.pando.core.wire.Payload;
import dev.pando.horde.ChildState;
import dev.pando.horde.Redistribution;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Moves children of this node to where placement wants them: when a caller asks for that, and by itself with
/// active [Redistribution], once the members of the cluster have stayed the same for a while. Confined to the
/// server's process.
final class Rebalancer {

    private static final Duration STEP_INTERVAL = Duration.ofMillis(100);

    private final Redistribution redistribution;
    private final Moves moves;
    private final RecordStore records;
    private final Peers peers;
    private final Placer placer;
    private final Deque<Payload> toLookAt = new ArrayDeque<>();
    private long changes;

    Rebalancer(Redistribution redistribution, Moves moves, RecordStore records, Peers peers, Placer placer) {
        this.redistribution = redistribution;
        this.moves = moves;
        this.records = records;
        this.peers = peers;
        this.placer = placer;
    }

    /// Has the children of this node move that placement would give to other nodes now.
    ///
    /// @param dry whether they are only to be counted
    /// @return how many they are
    int redistribute(boolean dry) {
        List<Entry> misplaced =
                records.mine().stream().filter(this::isMisplaced).toList();
        if (!dry) {
            misplaced.forEach(entry -> moves.want(entry.key(), Optional.empty()));
            moves.advance();
        }
        return misplaced.size();
    }

    private boolean isMisplaced(Entry entry) {
        return entry.state() == ChildState.RUNNING && entry.mayLeave() && placer.isMisplaced(entry);
    }

    /// A node has come or gone.
    void membersChanged() {
        changes++;
        if (redistribution instanceof Redistribution.Active(int _, Duration settle)) {
            Self.sendAfter(settle, new SupervisorProtocol.Settled(changes));
        }
    }

    /// Begins to move children, unless the members have changed again.
    void settled(long change) {
        if (change == changes && !peers.isLeaving()) {
            boolean first = toLookAt.isEmpty();
            toLookAt.clear();
            records.mine().forEach(entry -> toLookAt.add(entry.key()));
            if (first) {
                step();
            }
        }
    }

    /// Moves the next few children.
    void step() {
        if (redistribution instanceof Redistribution.Active(int perSecond, Duration _)) {
            int most = (int) Math.max(1, perSecond * STEP_INTERVAL.toMillis() / 1000);
            for (int begun = 0; begun < most && !toLookAt.isEmpty(); ) {
                Optional<Entry> next = records.mine(toLookAt.remove()).filter(this::isMisplaced);
                if (next.isPresent()) {
                    begun++;
                    moves.want(next.get().key(), Optional.empty());
                }
            }
            moves.advance();
            if (!toLookAt.isEmpty()) {
                Self.sendAfter(
                        Duration.ofMillis(Math.max(STEP_INTERVAL.toMillis(), most * 1000L / perSecond)),
                        new SupervisorProtocol.Rebalance());
            }
        }
    }

    /// Moves no more children by itself: this node stops, and hands all of them over.
    void stop() {
        toLookAt.clear();
    }
}
