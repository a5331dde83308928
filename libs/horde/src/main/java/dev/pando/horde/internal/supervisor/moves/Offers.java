package dev.pando.horde.internal.supervisor.moves;

import dev.pando.core.Exported;
import dev.pando.core.Inheritance;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.core.internal.server.PackedState;
import dev.pando.core.wire.Feature;
import dev.pando.core.wire.WireException;
import dev.pando.horde.Arrival;
import dev.pando.horde.internal.CrashSummary;
import dev.pando.horde.internal.supervisor.protocol.Entry;
import dev.pando.horde.internal.supervisor.protocol.Owner;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol.Adopt;
import dev.pando.horde.internal.supervisor.replication.Outbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Sends a moving child to its target, in a form that the target's release can read. Confined to the server's process.
final class Offers {

    /// A larger state gains nothing from a batch.
    private static final int BATCHED_STATE_BYTES_MAX = 4_096;

    private final Node node;
    private final Moves.Context context;
    private final StateMessages states;
    private final Outbox outbox;

    Offers(Node node, Moves.Context context, StateMessages states, Outbox outbox) {
        this.node = node;
        this.context = context;
        this.states = states;
        this.outbox = outbox;
    }

    boolean isReadableByTarget(Move move) {
        return move.packed().nextStep().isEmpty() || understands(move, Feature.MOVED_REPLIES);
    }

    /// Adds the offer to the next batch if that is possible, and returns whether it did.
    boolean sendInBatch(Entry entry, Move move) {
        boolean fits = move.packed().bytes() <= BATCHED_STATE_BYTES_MAX
                && understands(move, Feature.WORKER_BATCHES)
                && understands(move, Feature.PACKED_STATES);
        if (fits) {
            outbox.send(move.target, offer(entry, move, inheritance(move), crashes(entry, move)));
        }
        return fits;
    }

    /// @throws WireException if the offer cannot be sent even without the child's crashes, which are only a diagnostic
    void sendAlone(Entry entry, Move move) {
        Optional<CrashSummary> crashes = crashes(entry, move);
        try {
            sendAlone(entry, move, crashes);
        } catch (WireException e) {
            if (crashes.isEmpty()) {
                throw e;
            }
            sendAlone(entry, move, Optional.empty());
        }
    }

    private void sendAlone(Entry entry, Move move, Optional<CrashSummary> crashes) {
        Optional<Inheritance> inheritance = inheritance(move);
        if (inheritance.orElse(null) instanceof Inheritance.Of(Exported state)) {
            states.send(
                    move.target,
                    entry.id(),
                    state,
                    sent -> offer(entry, move, Optional.of(new Inheritance.Of(sent)), crashes));
        } else {
            outbox.sendNow(move.target, offer(entry, move, inheritance, crashes));
        }
    }

    private Adopt offer(Entry entry, Move move, Optional<Inheritance> inheritance, Optional<CrashSummary> crashes) {
        return new Adopt(entry, inheritance, Self.pid(), merged(move), Optional.of(cause(move)), crashes);
    }

    private Optional<Inheritance> inheritance(Move move) {
        return move.inheritance.filter(inherited -> !PackedState.hasOnlyReplies(inherited)
                || ((!move.packed().answers().isEmpty() || move.packed().trapsExits())
                        && understands(move, Feature.MOVED_REPLIES)));
    }

    private Optional<CrashSummary> crashes(Entry entry, Move move) {
        return context.crashes(entry).filter(_ -> understands(move, Feature.WORKER_ACTIVITY));
    }

    private Arrival.Cause cause(Move move) {
        if (context.isLeaving()) {
            return Arrival.Cause.DRAINED;
        }
        return move.request.to().isPresent() ? Arrival.Cause.MOVED : Arrival.Cause.REDISTRIBUTED;
    }

    /// The ids of all states that the child includes when it starts on the target, with the exported one. They
    /// prevent a double merge: if another copy wins meanwhile, this node also sends that copy the exported state.
    private List<Ref> merged(Move move) {
        if (!move.hasState()) {
            return List.of();
        }
        List<Ref> merged = new ArrayList<>(move.pid.isPresent() ? context.mergedBy(move.pid.get()) : List.of());
        merged.add(move.suspension);
        return merged;
    }

    /// Notifies the nodes on which a state has failed that another one has restored it.
    void reportRestored(Move move, Entry now) {
        move.failedEarlyOn.stream()
                .filter(failed -> !move.failedOn.contains(failed))
                .forEach(failed -> dismissFailure(move, failed));
        for (NodeName failed : move.failedOn) {
            if (move.hasState() && node.understands(failed, Feature.COMPLETE_MOVES)) {
                context.server(failed)
                        .ifPresent(server -> outbox.send(
                                server,
                                new SupervisorProtocol.RestoredElsewhere(now.id(), Owner.of(now), move.isVacated)));
            }
        }
    }

    /// The failed restores of a cancelled move say nothing about a build, because a retry might have succeeded.
    void reportCancelled(Move move) {
        Stream.concat(move.failedEarlyOn.stream(), move.failedOn.stream())
                .distinct()
                .forEach(failed -> dismissFailure(move, failed));
    }

    private void dismissFailure(Move move, NodeName failed) {
        if (move.hasState() && node.understands(failed, Feature.MOVED_REPLIES)) {
            context.server(failed)
                    .ifPresent(server -> outbox.send(server, new SupervisorProtocol.ForgetFailedRestore(move.id())));
        }
    }

    private boolean understands(Move move, Feature feature) {
        return node.understands(move.target.node(), feature);
    }
}
