package dev.pando.horde.internal.supervisor;

import dev.pando.core.ChildSpec;
import dev.pando.core.From;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.wire.Payload;
import dev.pando.horde.ChildState;
import dev.pando.horde.internal.supervisor.SupervisorProtocol.Ensured;
import java.util.Optional;

/// Routes each request for a child to the node that runs it, or else to the node that the placement chooses.
/// Confined to the server's process.
///
/// Each node decides by its own records whether to forward a request, which takes at most three hops. The caller's
/// node remembers the request, and repeats it if the target is lost or does not answer for a while. So the caller
/// either gets the child or times out.
final class StartRouter {

    private static final int HOPS_MAX = 3;

    private final NodeName self;
    private final RecordStore records;
    private final Peers peers;
    private final Placer placer;
    private final PendingStarts pending;
    private final LocalChildren children;
    private final Failover failover;
    private final ForwardedRequests forwarded = new ForwardedRequests();

    StartRouter(
            NodeName self,
            RecordStore records,
            Peers peers,
            Placer placer,
            PendingStarts pending,
            LocalChildren children,
            Failover failover) {
        this.self = self;
        this.records = records;
        this.peers = peers;
        this.placer = placer;
        this.pending = pending;
        this.children = children;
        this.failover = failover;
    }

    /// Makes a caller on this node wait until a child runs.
    void start(ChildSpec spec, From<Ensured> caller, long deadlineNanos) {
        if (pending.add(spec, caller, deadlineNanos)) {
            ask(spec);
        }
    }

    /// Sends the request for a child, whichever node will run it.
    void ask(ChildSpec spec) {
        route(spec, Self.pid(), 0);
    }

    /// Answers a request, starts the child, or forwards the request.
    ///
    /// @param requester the server of the node that the caller is on
    /// @param hops how often the request has been forwarded
    void route(ChildSpec spec, Pid requester, int hops) {
        Optional<Entry> known = records.get(new Payload(spec.id()));
        if (known.isPresent() && !known.get().isLost()) {
            routeToOwner(known.get(), requester, hops);
        } else if (known.filter(peers::hasOwnerOf).isPresent()) {
            // Other nodes have only reported that the child exists. Its owner knows where it runs, or that it has
            // ended.
            passToOwner(known.get(), requester, hops);
        } else if (failover.scopeMismatch().isPresent()) {
            pending.refuse(requester, spec.id(), failover.scopeMismatch().orElseThrow());
        } else if (peers.isInformed() || !requester.equals(Self.pid())) {
            // A supervisor that has just started may not know the owner of a child yet, so callers on its node
            // wait.
            routeToPlace(known.map(Entry::spec).orElse(spec), requester, hops);
        }
    }

    private void routeToOwner(Entry entry, Pid requester, int hops) {
        // Do not relay another node's record. Only updates from the owner arrive in order. A relayed record could
        // arrive after the child has passivated and its tombstone has expired, and would then point to a dead
        // process for ever.
        boolean relays = !records.isMine(entry) && !requester.equals(Self.pid());
        if (!relays && entry.serves() && records.mayKnow(requester, entry)) {
            pending.answer(requester, entry, false);
        } else if (!records.isMine(entry)) {
            passToOwner(entry, requester, hops);
        } else if (entry.state() == ChildState.CRASHED && failover.hasQuorum()) {
            children.startCrashed(entry, requester);
        } else {
            children.await(entry.key(), requester);
        }
    }

    private void passToOwner(Entry entry, Pid requester, int hops) {
        peers.on(entry.claim().owner())
                .filter(_ -> hops < HOPS_MAX)
                .ifPresent(owner -> pass(owner, entry.spec(), requester, hops));
    }

    private void routeToPlace(ChildSpec spec, Pid requester, int hops) {
        Optional<NodeName> chosen = placer.place(spec);
        boolean here = chosen.filter(self::equals).isPresent();
        if (here || (hops >= HOPS_MAX && placer.mayRunHere(spec))) {
            startHere(spec, requester);
        } else {
            chosen.flatMap(peers::on).ifPresent(server -> pass(server, spec, requester, hops));
        }
    }

    private void startHere(ChildSpec spec, Pid requester) {
        Payload key = new Payload(spec.id());
        Optional<Entry> orphan = records.get(key);
        if (!failover.claim(spec)) {
            return;
        }
        children.awaitStart(key, requester);
        orphan.ifPresentOrElse(failover::takeOver, () -> children.startNew(key, requester));
    }

    private void pass(Pid server, ChildSpec spec, Pid requester, int hops) {
        if (requester.equals(Self.pid())) {
            pending.asked(spec.id(), server);
        } else {
            forwarded.passed(new ForwardedRequests.Request(spec.id(), requester, server));
        }
        Self.cast(server, new SupervisorProtocol.Place(spec, requester, hops + 1));
    }

    /// Handles the loss of a server that may be the target of requests.
    void lost(Pid server) {
        pending.lost(server);
        forwarded
                .lost(server)
                .forEach(request -> Self.cast(request.requester(), new SupervisorProtocol.AskAgain(request.id())));
    }

    /// Repeats the request for a child whose target is lost.
    void askAgain(String id) {
        pending.again(id).ifPresent(this::ask);
    }

    /// Sends the requests that have no target.
    void askUnasked() {
        pending.unasked().forEach(this::ask);
    }

    /// Repeats the requests that have been pending since the previous call. Called every second.
    void askOverdue() {
        pending.overdue().forEach(this::ask);
        forwarded.tick();
    }
}
