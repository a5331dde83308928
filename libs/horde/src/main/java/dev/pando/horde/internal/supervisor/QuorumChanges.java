package dev.pando.horde.internal.supervisor;

import dev.pando.core.Node;
import dev.pando.core.wire.Payload;
import dev.pando.horde.ChildState;
import dev.pando.horde.DistributedSupervisor;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Suspends this node's children when it loses its quorum, and resumes them with the next one. Confined to the
/// server's process.
final class QuorumChanges {

    private static final Logger log = LoggerFactory.getLogger(DistributedSupervisor.class);

    private final Node node;
    private final String supervisor;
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
            RecordStore records,
            LocalChildren children,
            SuspendedStates suspendedStates,
            Moves moves,
            PendingStarts pending,
            Failover failover) {
        this.node = node;
        this.supervisor = supervisor;
        this.records = records;
        this.children = children;
        this.suspendedStates = suspendedStates;
        this.moves = moves;
        this.pending = pending;
        this.failover = failover;
        this.resumptions = new Slices(node.host().clock(), this::resume, () -> {});
    }

    /// Stops all children here. Their records stay, and this node starts them again unless another
    /// one has taken them over by then.
    void suspendAll(QuorumGuard guard) {
        List<Entry> mine = records.mine();
        log.warn(
                "{} sees {}. Until it sees a majority it runs no children of supervisor '{}'{}",
                node,
                guard,
                supervisor,
                mine.isEmpty() ? "" : ", and stops the " + mine.size() + " that it has");
        if (resumptions.isEmpty()) {
            // Otherwise some states date from the previous loss.
            suspendedStates.quorumLost();
        }
        // In two passes, because the end of one move begins the next.
        mine.forEach(entry -> children.suspend(entry, guard, suspendedStates));
        mine.forEach(entry -> moves.drop(entry.key()));
        pending.ids().forEach(id -> pending.refuse(id, guard.noQuorum()));
    }

    void resumeAll(QuorumGuard guard) {
        List<Entry> suspended = records.mine().stream()
                .filter(entry -> entry.state() == ChildState.SUSPENDED)
                .toList();
        log.info(
                "{} sees {}, a majority, and can run children of supervisor '{}'{}",
                node,
                guard,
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
