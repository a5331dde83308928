package dev.pando.horde.internal.supervisor;

import dev.pando.core.Node;
import dev.pando.core.wire.Payload;
import dev.pando.horde.ChildState;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.horde.internal.Slices;
import dev.pando.horde.internal.supervisor.local.LocalChildren;
import dev.pando.horde.internal.supervisor.local.PendingStarts;
import dev.pando.horde.internal.supervisor.local.SuspendedStates;
import dev.pando.horde.internal.supervisor.moves.Moves;
import dev.pando.horde.internal.supervisor.protocol.Entry;
import dev.pando.horde.internal.supervisor.quorum.Guard;
import dev.pando.horde.internal.supervisor.quorum.QuorumGuard;
import dev.pando.horde.internal.supervisor.replication.RecordStore;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Suspends this node's children when it loses its quorum, and resumes them with the next one. Confined to the
/// server's process.
final class QuorumChanges {

    private static final Logger log = LoggerFactory.getLogger(DistributedSupervisor.class);

    private final Node node;
    private final String supervisor;
    private final Guard guard;
    private final RecordStore records;
    private final LocalChildren children;
    private final SuspendedStates suspendedStates;
    private final Moves moves;
    private final PendingStarts pending;
    private final Failover failover;
    private final Slices resumptions;

    QuorumChanges(
            Node node,
            String supervisor,
            Guard guard,
            RecordStore records,
            LocalChildren children,
            SuspendedStates suspendedStates,
            Moves moves,
            PendingStarts pending,
            Failover failover) {
        this.node = node;
        this.supervisor = supervisor;
        this.guard = guard;
        this.records = records;
        this.children = children;
        this.suspendedStates = suspendedStates;
        this.moves = moves;
        this.pending = pending;
        this.failover = failover;
        this.resumptions = new Slices(node.host().clock(), this::resume, () -> {});
    }

    /// Suspends or resumes the children if the quorum has changed.
    void check() {
        guard.check(this::suspendAll, this::resumeAll);
    }

    /// Stops all children here. Their records stay, and this node starts them again unless another
    /// one has taken them over by then.
    private void suspendAll(QuorumGuard quorum) {
        List<Entry> mine = records.mine();
        log.warn(
                "{} sees {}. Until it sees a majority it runs no workers of supervisor '{}'{}",
                node,
                quorum,
                supervisor,
                mine.isEmpty() ? "" : ", and stops the " + mine.size() + " that it has");
        if (resumptions.isEmpty()) {
            // Otherwise some states date from the previous loss.
            suspendedStates.beginSuspension();
        }
        // In two passes, because the end of one move begins the next.
        mine.forEach(entry -> children.suspend(entry, quorum, suspendedStates));
        mine.forEach(entry -> moves.drop(entry.key()));
        pending.ids().forEach(id -> pending.refuse(id, quorum.noQuorum()));
    }

    private void resumeAll(QuorumGuard quorum) {
        List<Entry> suspended = records.mine().stream()
                .filter(entry -> entry.state() == ChildState.SUSPENDED)
                .toList();
        log.info(
                "{} sees {}, a majority, and can run workers of supervisor '{}'{}",
                node,
                quorum,
                supervisor,
                suspended.isEmpty() ? "" : ". It restarts the " + suspended.size() + " that it had stopped");
        suspended.forEach(entry -> resumptions.add(entry.key()));
        resumptions.run();
    }

    private void resume(Payload key) {
        records.mine(key)
                .filter(entry -> entry.state() == ChildState.SUSPENDED && failover.hasQuorum())
                .ifPresent(entry -> {
                    if (!failover.resumeUnconfirmed(entry)) {
                        suspendedStates.resume(entry);
                    }
                });
    }
}
