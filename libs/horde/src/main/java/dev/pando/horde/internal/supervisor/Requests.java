package dev.pando.horde.internal.supervisor;

import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.From;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.wire.Payload;
import dev.pando.horde.internal.supervisor.builds.Specs;
import dev.pando.horde.internal.supervisor.local.LocalChildren;
import dev.pando.horde.internal.supervisor.moves.Moves;
import dev.pando.horde.internal.supervisor.protocol.Entry;
import dev.pando.horde.internal.supervisor.protocol.Owner;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol.Ensured;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol.Moved;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol.Terminated;
import dev.pando.horde.internal.supervisor.quorum.Guard;
import dev.pando.horde.internal.supervisor.replication.Arrivals;
import dev.pando.horde.internal.supervisor.replication.Peers;
import dev.pando.horde.internal.supervisor.replication.RecordStore;
import dev.pando.horde.internal.supervisor.replication.Renewals;
import java.util.Optional;

/// Admits the requests to start, terminate or move a child: answers those that need no work, and passes the others
/// on. Confined to the server's process.
final class Requests {

    private final Node node;
    private final Specs specs;
    private final Peers peers;
    private final RecordStore records;
    private final Moves moves;
    private final LocalChildren children;
    private final Guard guard;
    private final StartRouter router;
    private final Arrivals arrivals;
    private final Renewals renewals;

    Requests(
            Node node,
            Specs specs,
            Peers peers,
            RecordStore records,
            Moves moves,
            LocalChildren children,
            Guard guard,
            StartRouter router,
            Arrivals arrivals,
            Renewals renewals) {
        this.node = node;
        this.specs = specs;
        this.peers = peers;
        this.records = records;
        this.moves = moves;
        this.children = children;
        this.guard = guard;
        this.router = router;
        this.arrivals = arrivals;
        this.renewals = renewals;
    }

    void ensure(SupervisorProtocol.Ensure ensure) {
        From<Ensured> from = Self.from(ensure);
        long deadline = node.host().clock().nanos() + ensure.budgetNanos();
        if (records.get(new Payload(ensure.spec().id())).isPresent()) {
            ensure(ensure.spec(), from, deadline);
        } else {
            arrivals.await(ensure.budgetNanos(), () -> ensure(ensure.spec(), from, deadline));
        }
    }

    private void ensure(ChildSpec spec, From<Ensured> from, long deadlineNanos) {
        Optional<Pid> running = records.running(new Payload(spec.id()));
        Optional<ExitReason> refusal = guard.refusal();
        if (refusal.isEmpty()) {
            renewals.renew(spec.id());
        }
        if (running.isPresent()) {
            from.reply(new Ensured.Runs(running.get(), false));
        } else if (refusal.isPresent()) {
            from.reply(new Ensured.NotStarted(refusal.get()));
        } else {
            // The node may have registered the class of this spec just now.
            peers.announceBuild();
            router.start(spec, from, deadlineNanos);
        }
    }

    void place(SupervisorProtocol.Place place) {
        if (records.get(new Payload(place.spec().id())).isPresent()
                || !arrivals.postpones(place, guard.refusal().isPresent())) {
            router.route(specs.received(place.spec(), Owner.of(place.requester())), place.requester(), place.hops());
        }
    }

    void terminate(From<Terminated> from, Payload key) {
        moves.cancelUnlessExported(key);
        Optional<Entry> known = records.get(key);
        if (guard.refusal().isPresent()) {
            from.reply(Terminated.NO_QUORUM);
        } else if (known.isEmpty()) {
            from.reply(Terminated.NOT_FOUND);
        } else if (!known.get().isLost() && !records.isMine(known.get())) {
            from.reply(Terminated.ELSEWHERE);
        } else if (!known.get().isLost() && moves.isOpen(key)) {
            // Wait for the move. The child may get a newer claim on its target node, which a tombstone written now
            // would not end.
            moves.afterwards(key, () -> terminate(from, key));
        } else {
            children.terminate(known.get(), from);
        }
    }

    void move(SupervisorProtocol.Move move) {
        From<Moved> from = Self.from(move);
        Payload key = new Payload(move.id());
        // A child whose owner was lost may have a new owner whose update has not arrived yet.
        Optional<Entry> known = records.get(key).filter(entry -> !entry.isLost() || peers.hasOwnerOf(entry));
        if (known.isEmpty()) {
            from.reply(Moved.NOT_FOUND);
        } else if (!records.isMine(known.get())) {
            boolean there =
                    known.get().claim().owner().equals(move.to()) && known.get().serves();
            from.reply(there ? Moved.DONE : Moved.ELSEWHERE);
        } else if (move.to().equals(node.name())) {
            from.reply(Moved.DONE);
        } else if (peers.on(move.to()).isEmpty()) {
            from.reply(Moved.STAYS);
        } else {
            moves.want(key, Optional.of(move.to()), move.timeout());
            moves.advance();
            moves.afterwards(key, () -> from.reply(hasGone(key, move.to()) ? Moved.DONE : Moved.STAYS));
        }
    }

    private boolean hasGone(Payload key, NodeName to) {
        return records.get(key)
                .filter(entry -> entry.claim().owner().equals(to))
                .isPresent();
    }
}
