package dev.pando.horde.internal.supervisor.moves;

import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.Exported;
import dev.pando.core.GenServer;
import dev.pando.core.HandOver;
import dev.pando.core.Handoff;
import dev.pando.core.Inheritance;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.core.Token;
import dev.pando.core.internal.ProcessAccess;
import dev.pando.core.internal.ProcessAccess.Export;
import dev.pando.core.internal.server.PackedState;
import dev.pando.core.wire.Payload;
import dev.pando.core.wire.WireException;
import dev.pando.horde.ChildState;
import dev.pando.horde.internal.CrashSummary;
import dev.pando.horde.internal.GroupedLog;
import dev.pando.horde.internal.supervisor.moves.Move.Phase;
import dev.pando.horde.internal.supervisor.moves.MoveQueue.MoveRequest;
import dev.pando.horde.internal.supervisor.moves.Refusals.Next;
import dev.pando.horde.internal.supervisor.protocol.Claim.Promotion;
import dev.pando.horde.internal.supervisor.protocol.Entry;
import dev.pando.horde.internal.supervisor.protocol.StopReasons;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol;
import dev.pando.horde.internal.supervisor.protocol.SupervisorProtocol.Adopt;
import dev.pando.horde.internal.supervisor.replication.LostStates;
import dev.pando.horde.internal.supervisor.replication.Outbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/// Hands children of this node over to other nodes. Confined to the server's process.
///
/// 1. A server finishes its work, and exports its kept replies. If it is a [Handoff], it also exports its state, and
///    is suspended; an exclusive one also runs its `terminate`. Any other child is stopped, a server between two
///    messages.
/// 2. The other node claims the child, starts it, and confirms that.
/// 3. This node gives up its claim and the process.
///
/// If the other node refuses or does not answer, [Refusals] decides what follows.
///
/// [MoveWaits] limits how long a child may work off its mailbox and send its deferred replies.
/// [MoveFlow] limits how many moves begin at once.
///
/// **Invariant.** The former owner's claim wins until that owner gives it up. If the confirmation is lost and both
/// nodes run the child, the copy on this node wins, as after a partition.
public final class Moves {

    /// Outside of a drain, a move aborts at its timeout. So slow moves must not pile up at their target.
    private static final int OPEN_WITHOUT_DRAIN_MAX = 256;

    /// Beyond this backlog, other nodes learn only of the end of each move, and not of its beginning.
    private static final int ANNOUNCED_BACKLOG_MAX = 256;

    /// The operations of the server that moves need.
    public interface Context {

        Optional<Entry> mine(Payload key);

        /// Marks a child as moving.
        ///
        /// @param announces whether the other nodes learn of that
        Entry markHandingOver(Entry entry, Optional<Pid> pid, boolean announces);

        /// Whether other nodes may believe that a child still belongs to its previous owner. They would then
        /// refuse to adopt it from this node.
        boolean isHeldByFormer(Entry entry);

        /// Whether a child's failover to this node still waits for the voters.
        boolean isUnconfirmed(Entry entry);

        /// The node for a child, if that is another one.
        ///
        /// @param without the nodes to exclude
        Optional<NodeName> elsewhere(ChildSpec spec, Set<NodeName> without);

        Optional<Pid> server(NodeName node);

        /// The ids of the losing copies' states that a process has merged, see
        /// [dev.pando.horde.internal.supervisor.local.Merges].
        List<Ref> mergedBy(Pid pid);

        /// The state with which a child that does not run would start here.
        Optional<Inheritance> inheritance(Entry entry);

        Optional<CrashSummary> crashes(Entry entry);

        /// Replicates pending changes to the peers now, if a child has one.
        void flushIfChanged(Payload key);

        /// Makes a child, and its later moves, win against the copies that its earlier offers may have started.
        void promote(Entry entry, Promotion reason);

        /// Gives up a child that another node has adopted.
        void giveUp(Entry former, Entry now);

        /// Resumes or restarts the child on this node.
        ///
        /// @param pid its process, if that is alive
        /// @param inheritance the state to restart it with otherwise
        void keep(Entry entry, Optional<Pid> pid, Optional<Inheritance> inheritance);

        /// Restarts a child whose process has vacated. That process then forwards its messages.
        void restoreHere(Entry entry, Ref suspension, Inheritance inheritance);

        /// How long the child's latest `init` or `restore` took.
        Duration lastStart(Payload key);

        boolean isLeaving();
    }

    private final Node node;
    private final Context context;
    private final Duration timeout;
    private final LostStates lostStates;
    private final GroupedLog eventLog;
    private final Map<Payload, Move> open = new LinkedHashMap<>();
    private final MoveQueue queue;

    /// Knows a move by the id of its suspension.
    private final MoveFlow flow;
    private final MoveWaits waits;
    private final Offers offers;
    private final Refusals refusals;
    private final Exports exports;
    /// The processes that a drain has released, and that may not have forwarded their messages yet.
    private final List<Pid> released = new ArrayList<>();

    /// The processes that wait for the replies that have outlived the moves of a drain.
    private final List<Pid> relays = new ArrayList<>();

    /// The children that restart here because no node has taken them. Only a further request moves them again.
    private final Set<Payload> returned = new HashSet<>();

    private boolean keepsMemory;
    private long steps;

    public Moves(
            Node node,
            Context context,
            MoveFlow flow,
            MoveWaits waits,
            StateMessages states,
            Outbox outbox,
            Duration timeout,
            LostStates lostStates,
            GroupedLog eventLog) {
        this.node = node;
        this.context = context;
        this.flow = flow;
        this.queue = new MoveQueue(node.host().clock(), context, this::advance);
        this.waits = waits;
        this.offers = new Offers(node, context, states, outbox);
        this.exports = new Exports(node, context, flow, waits, Collections.unmodifiableMap(open), eventLog);
        this.refusals = new Refusals(context, waits, timeout);
        this.timeout = timeout;
        this.lostStates = lostStates;
        this.eventLog = eventLog;
    }

    /// Queues a child for its move.
    ///
    /// @param to the target node; empty to let the placement choose
    /// @param callerTimeout how long a caller waits for the move
    public void want(Payload key, Optional<NodeName> to, Optional<Duration> callerTimeout) {
        add(key, new MoveRequest(to, waits.deadlines(callerTimeout), Optional.empty()));
    }

    /// As [#want], for a move that is not worth a failed call.
    ///
    /// @param ifBusy runs if the child stays for that reason, or because its target is not ready
    void wantUnlessBusy(Payload key, Optional<NodeName> to, Runnable ifBusy) {
        if (!context.isLeaving()) {
            add(key, new MoveRequest(to, waits.deadlines(Optional.empty()), Optional.of(ifBusy)));
        }
    }

    /// Moves a child to a halted peer, which tries its `restore` again.
    public void retryRestore(Payload key, NodeName on, boolean isExclusive) {
        add(key, new MoveRequest(Optional.of(on), waits.deadlines(Optional.empty()), Optional.empty(), isExclusive));
        advance();
    }

    private void add(Payload key, MoveRequest added) {
        returned.remove(key);
        if (isIdle()) {
            flow.resetWindows();
        }
        if (queue.isEmpty()) {
            flow.beginBacklog(now());
        }
        Move move = open.get(key);
        MoveRequest known = move == null ? queue.request(key) : move.request;
        if (known != null && added.isOptional()) {
            return;
        }
        MoveRequest request = known == null ? added : known.and(added);
        if (move == null) {
            queue.put(key, request);
        } else if (move.phase == Phase.SUSPENDING) {
            move.request = request;
            request.to().flatMap(context::server).ifPresent(target -> move.target = target);
            if (move.waitEndNanos.isPresent() || move.turn == Export.Turn.NEXT) {
                exports.queue(move);
            }
        }
    }

    /// Shortens the waits for busy children, because the node stops.
    ///
    /// @param drain the time that is left for all moves
    /// @param keepsMemory whether the children that would lose their memory stay for now
    public void limitToDrain(Duration drain, boolean keepsMemory) {
        waits.limitToDrain(drain);
        this.keepsMemory = keepsMemory;
    }

    /// Whether the drain moves a child now.
    public boolean isDrained(Entry entry) {
        return entry.mayLeave() && !(keepsMemory && entry.losesMemory());
    }

    /// Queues a child for a move if this node is draining and the child may move.
    public void wantIfLeaving(Entry entry) {
        if (context.isLeaving() && isDrained(entry) && !returned.contains(entry.key())) {
            want(entry.key(), Optional.empty(), Optional.empty());
            advance();
        }
    }

    /// Begins the next moves, up to the limit of concurrent moves.
    public void advance() {
        exports.askQueued();
        List<Move> batch = new ArrayList<>();
        for (Pid target : queue.placeNext()) {
            if (flow.admitsBatch(target)) {
                queue.take(target, this::admits, next -> batch.add(begin(next.child(), next.request(), next.target())));
            }
        }
        if (!batch.isEmpty()) {
            exports.startTimers(batch);
        }
    }

    private boolean admits(Pid target) {
        return (context.isLeaving() || open.size() < OPEN_WITHOUT_DRAIN_MAX)
                && flow.admits(target, queue.size(), now());
    }

    private long now() {
        return node.host().clock().nanos();
    }

    public void applyFlowTimer(Exports.FlowTimer timer) {
        timer.moves().forEach(timer.expires() ? flow::expire : flow::skipIfBusy);
        advance();
    }

    /// Handles another node's record of a child. That of a move's target shows that the child is starting there.
    public void markClaimedByTarget(Entry theirs) {
        Move move = open.get(theirs.key());
        if (move != null && theirs.claim().owner().equals(move.target.node())) {
            move.isClaimed = true;
            flow.markAnswered(move.suspension, now());
        }
    }

    private void close(Move move) {
        open.remove(move.key);
        flow.remove(move.suspension);
    }

    /// Removes and returns the processes that have moved away in a drain.
    public List<Pid> takeReleased() {
        List<Pid> all = List.copyOf(released);
        released.clear();
        return all;
    }

    public List<Pid> relays() {
        relays.removeIf(relay -> !node.isHere(relay) || !node.isAlive(relay));
        return List.copyOf(relays);
    }

    /// Begins the moves that had to wait for a former owner or a target. Called after each update from a peer.
    public void advanceAfterUpdate() {
        queue.retryEarly();
        advance();
    }

    public boolean isLeaving() {
        return context.isLeaving();
    }

    public boolean isIdle() {
        return open.isEmpty() && queue.isEmpty();
    }

    public boolean isOpen(Payload key) {
        return open.containsKey(key);
    }

    /// Runs an action once a child is no longer moving.
    public void afterwards(Payload key, Runnable what) {
        if (open.containsKey(key) || queue.request(key) != null) {
            queue.afterwards(key, what);
        } else {
            what.run();
        }
    }

    private Move begin(Entry entry, MoveRequest request, Pid target) {
        boolean running = entry.state() == ChildState.RUNNING;
        // A shard finishes its work in `terminate`, and a plain process has no point between two messages.
        boolean suspends = running
                && (entry.isHandoff() || (flow.hasWorkers() && entry.spec().behaviour() instanceof GenServer));
        Phase phase = suspends ? Phase.SUSPENDING : running ? Phase.STOPPING : Phase.ADOPTING;
        Move move = new Move(entry, target, request, now(), node.newRef(), phase);
        move.inheritance = context.inheritance(entry);
        open.put(entry.key(), move);
        flow.reserve(move.suspension, move.target, suspends && move.isHandoff, queue.size());
        Entry leaving = context.markHandingOver(
                entry, suspends ? entry.pid() : Optional.empty(), !suspends || queue.size() < ANNOUNCED_BACKLOG_MAX);
        enter(move, phase);
        switch (phase) {
            case SUSPENDING -> exports.ask(move);
            case STOPPING -> stop(move);
            case ADOPTING -> send(leaving, move);
        }
        if (move.mayInterrupt()) {
            initialCallbackTime(move).ifPresent(time -> setOverdue(move, waits.forInitialWork(move, time)));
        }
        return move;
    }

    private void enter(Move move, Phase phase) {
        move.phase = phase;
        move.step = ++steps;
        if (phase != Phase.STOPPING && !context.isLeaving()) {
            setOverdue(move, timeout);
        }
    }

    private static void setOverdue(Move move, Duration after) {
        Self.sendAfter(after, new SupervisorProtocol.MoveOverdue(move.id(), move.step));
    }

    private static void stop(Move move) {
        Pid pid = move.pid.orElseThrow();
        Self.exit(pid, StopReasons.MOVE);
        Self.sendAfter(move.shutdown, new SupervisorProtocol.Overdue(pid));
    }

    public void hurryExports(Exports.Due batch) {
        batch.requests().forEach(request -> exports.waiting(request).ifPresent(this::hurry));
        advance();
    }

    private void hurry(Move move) {
        move.turn = Export.Turn.NEXT;
        if (initialCallbackTime(move).isPresent()) {
            // It may never be free, and has no request to lose.
            move.request = new MoveRequest(move.request.to(), move.request.deadlines(), Optional.empty());
        }
        if (move.mayInterrupt()) {
            setOverdue(move, timeForHandlers(move));
        }
        exports.queue(move);
    }

    private Duration timeForHandlers(Move move) {
        return initialCallbackTime(move)
                .map(time -> waits.forInitialWork(move, time))
                .orElseGet(() -> waits.forHandlers(move));
    }

    private Optional<Duration> initialCallbackTime(Move move) {
        return ProcessAccess.get().initialCallbackTime(node, move.pid.orElseThrow());
    }

    /// Handles a local child that has exported its state or refused to.
    public void acceptExport(Payload key, Ref suspension, HandOver.Outcome outcome) {
        Move move = open.get(key);
        if (move == null || move.phase != Phase.SUSPENDING || !move.suspension.equals(suspension)) {
            return;
        }
        switch (outcome) {
            case HandOver.Outcome.Taken(Exported replies) when !move.isHandoff -> retire(move, replies);
            case HandOver.Outcome.Taken(Exported exported) -> {
                move.export = Optional.of(new Inheritance.Of(exported));
                move.inheritance = move.export;
                if (move.isExclusive) {
                    vacate(move);
                } else {
                    offer(move);
                }
            }
            case HandOver.Outcome.Refused(ExitReason.Overloaded reason) -> awaitBusy(move, reason);
            case HandOver.Outcome.Refused(ExitReason reason) when context.isLeaving() -> stopWithoutState(move, reason);
            case HandOver.Outcome.Refused(ExitReason reason) -> stay(move, reason);
        }
    }

    /// Stops a server without [Handoff] after its mailbox. From now on, requests wait for its successor.
    private void retire(Move move, Exported replies) {
        move.inheritance = Optional.of(new Inheritance.Of(replies));
        Pid pid = beginStop(move);
        ProcessAccess.get().retire(node, pid, StopReasons.MOVE);
        Self.sendAfter(
                Collections.max(List.of(waits.forHandlers(move), move.shutdown)), new SupervisorProtocol.Overdue(pid));
    }

    private Pid beginStop(Move move) {
        enter(move, Phase.STOPPING);
        context.mine(move.key).ifPresent(entry -> context.markHandingOver(entry, Optional.empty(), true));
        return move.pid.orElseThrow();
    }

    private void interrupt(Move move, Pid pid) {
        eventLog.add(
                Level.WARN,
                "interrupts",
                move.id(),
                "its handler has outlasted the time for its move, and may run again on another node. If it blocks"
                        + " on purpose, move that code into Self.spawnLink");
        boolean hadItsTime = move.waitEndNanos.isEmpty()
                && Duration.ofNanos(now() - move.begunNanos).compareTo(move.shutdown) >= 0;
        if (hadItsTime) {
            Self.exit(pid, ExitReason.killed());
        } else {
            stop(move);
        }
    }

    /// Ends the children without [Handoff] that are still busy when the supervisor stops.
    public void interruptAll() {
        open.values().stream().filter(Move::mayInterrupt).forEach(move -> interrupt(move, move.pid.orElseThrow()));
    }

    private void awaitBusy(Move move, ExitReason reason) {
        if (exports.awaitBusy(move)) {
            advance();
        } else {
            postpone(move, reason);
        }
    }

    private void postpone(Move move, ExitReason reason) {
        stay(move, reason);
        move.request.ifBusy().ifPresent(Runnable::run);
    }

    /// The child loses its state, and starts on the other node once it has ended here.
    private void stopWithoutState(Move move, ExitReason reason) {
        lostStates.logDropped(move.id(), reason);
        move.inheritance = Optional.of(new Inheritance.Lost(reason));
        enter(move, Phase.STOPPING);
        stop(move);
    }

    public void suspendAgain(String id, long step) {
        exports.waiting(new Exports.Request(new Payload(id), step)).ifPresent(exports::queue);
        advance();
    }

    /// Handles the exit of a child's process. An exit that the move did not cause aborts the move. The caller then
    /// treats it like any other exit, and calls [#finish].
    ///
    /// @return whether the move continues
    public boolean applyExit(Payload key, ExitReason reason) {
        Move move = open.get(key);
        if (move == null) {
            return false;
        }
        move.ended = true;
        boolean goesOn = context.mine(key)
                .filter(entry -> switch (move.phase) {
                    case SUSPENDING -> false;
                    case STOPPING -> !hasFinished(entry.spec(), reason);
                    case ADOPTING -> true;
                })
                .isPresent();
        if (!goesOn) {
            close(move);
        } else {
            offerStopped(key);
        }
        return goesOn;
    }

    /// Whether a child exited because it had finished its work, and not because it was stopped.
    private static boolean hasFinished(ChildSpec spec, ExitReason reason) {
        return reason instanceof ExitReason.Normal && !spec.restart().after(reason);
    }

    /// Runs the actions that waited for a move, and begins the next moves.
    public void finish(Payload key) {
        queue.finish(key);
        advance();
    }

    private void vacate(Move move) {
        enter(move, Phase.STOPPING);
        move.isVacated = true;
        ProcessAccess.get().vacate(node, move.pid.orElseThrow(), move.shutdown);
    }

    /// Offers a child whose process has ended, or has given up all that it held.
    public void offerStopped(Payload key) {
        Move move = open.get(key);
        if (move != null && move.phase == Phase.STOPPING) {
            move.endedNanos = now();
            offer(move);
        }
    }

    private void offerWithoutState(Move move, ExitReason reason) {
        lostStates.logDropped(move.id(), reason);
        move.inheritance = Optional.of(new Inheritance.Lost(reason));
        offer(move);
    }

    private void offer(Move move) {
        context.mine(move.key).ifPresent(entry -> {
            enter(move, Phase.ADOPTING);
            send(entry, move);
        });
    }

    private void send(Entry entry, Move move) {
        if (!move.target.equals(context.server(move.target.node()).orElse(null))) {
            offerElsewhereOrStay(move, new ExitReason.NoConnection(move.target.node()));
            return;
        }
        if (!offers.isReadableByTarget(move)) {
            offerElsewhereOrStay(move, ExitReason.Other.of(move.target.node() + " would drop its pending step"));
            return;
        }
        move.offeredNanos = now();
        // Replicate pending changes first, so that no earlier update about the child arrives after this message.
        context.flushIfChanged(move.key);
        flow.markSent(move.suspension, move.target, move.packed().bytes(), now());
        if (!offers.sendInBatch(entry, move)) {
            sendAlone(entry, move);
        }
    }

    /// Handles an offer that fits into no batch.
    public void resendAlone(Pid target, Adopt offer) {
        Move move = adopting(offer.former().id(), offer.former().claim().token());
        if (move != null && move.target.equals(target)) {
            context.mine(move.key).ifPresent(entry -> sendAlone(entry, move));
        }
    }

    private void sendAlone(Entry entry, Move move) {
        try {
            offers.sendAlone(entry, move);
        } catch (WireException e) {
            ExitReason why = ExitReason.Crash.of(e);
            if (context.isLeaving() && move.hasState()) {
                offerWithoutState(move, why);
            } else {
                stay(move, why);
            }
        }
    }

    /// The state of a child that was exported for its move.
    public record Taken(Ref id, Exported state) {}

    public Optional<Taken> taken(Payload key) {
        return Optional.ofNullable(open.get(key))
                .flatMap(move ->
                        move.inheritance.flatMap(PackedState::stateIn).map(state -> new Taken(move.suspension, state)));
    }

    /// Completes a move. Call [#advance] afterwards, once for a whole batch.
    ///
    /// @return `false` if the move was aborted
    public boolean complete(Entry now, Token former) {
        Move move = adopting(now.id(), former);
        Entry mine = context.mine(now.key()).orElse(null);
        // The late answer to an abandoned offer names the same token.
        if (move == null || (mine != null && !now.claim().continues(mine.claim()))) {
            return false;
        }
        flow.markAnswered(move.suspension, now());
        offers.reportRestored(move, now);
        if (context.isLeaving()) {
            relays.addAll(move.packed().lateReplies().values());
        }
        close(move);
        if (mine != null) {
            context.giveUp(mine, now);
        }
        if (move.pid.isPresent() && !move.ended) {
            HandOver.release(node, move.pid.get(), move.suspension, now.pid().orElseThrow());
            if (context.isLeaving()) {
                released.add(move.pid.get());
            }
        }
        queue.finish(move.key);
        return true;
    }

    /// Offers a refused child again, or aborts its move.
    ///
    /// @param tried whether the other node has tried to start the child
    public void applyRefusal(String id, Token former, ExitReason reason, boolean tried) {
        Move move = adopting(id, former);
        if (move != null) {
            flow.markAnswered(move.suspension, now());
            if (tried) {
                Refusals.addFailedStart(move, reason);
            }
            if (tried || move.isClaimed) {
                context.mine(move.key).ifPresent(entry -> context.promote(entry, Promotion.FAILED_START));
            }
            offerElsewhereOrStay(move, reason);
            if (!tried) {
                // A new node refuses children until it has a quorum.
                move.request.ifBusy().ifPresent(Runnable::run);
            }
            advance();
        }
    }

    private void offerElsewhereOrStay(Move move, ExitReason reason) {
        move.isClaimed = false;
        switch (context.mine(move.key).map(entry -> refusals.next(move, entry)).orElseGet(Next.Stay::new)) {
            case Next.Offer _ -> offer(move);
            case Next.OfferAfter(Duration delay) -> {
                enter(move, Phase.ADOPTING);
                Self.sendAfter(delay, new SupervisorProtocol.OfferAgain(move.id(), move.step));
            }
            case Next.Vacate _ -> {
                eventLog.add(
                        Level.WARN,
                        "ends the old process, and retries the restore, of",
                        move.id(),
                        "if it holds something exclusive, implement ExclusiveHandoff: " + reason.describe());
                vacate(move);
            }
            case Next.DropState _ -> offerWithoutState(move, reason);
            case Next.Stay _ -> stay(move, reason);
        }
    }

    /// Offers a child again that all nodes have refused.
    public void offerAgain(String id, long step) {
        Move move = open.get(new Payload(id));
        if (move != null && move.step == step) {
            if (context.isLeaving()) {
                context.mine(move.key).ifPresent(entry -> refusals.retarget(move, entry, move.failedOn));
            }
            offer(move);
        }
    }

    /// Aborts a move that has timed out, so the child stays. A node that is shutting down keeps waiting, because
    /// the target may be about to start the child. If the target is lost instead, this node learns of that.
    public void abortIfOverdue(String id, long step) {
        Move move = open.get(new Payload(id));
        if (move == null || move.step != step) {
            return;
        }
        if (context.isLeaving() && !move.mayInterrupt()) {
            return;
        }
        Duration left = move.mayInterrupt()
                ? timeForHandlers(move)
                : waits.forAnswer(move, timeout, context.lastStart(move.key));
        if (left.isPositive()) {
            setOverdue(move, left);
        } else if (move.mayInterrupt()) {
            interrupt(move, beginStop(move));
        } else if (move.phase == Phase.SUSPENDING) {
            postpone(move, new ExitReason.Timeout(timeout));
        } else {
            if (move.isClaimed) {
                eventLog.add(
                        Level.WARN,
                        "aborts the move of",
                        id,
                        "its start on " + move.target.node() + " takes too long. Raise SupervisorOptions.handOver");
            }
            abandonOffer(move, new ExitReason.Timeout(timeout));
        }
    }

    /// Handles the loss of a node that may be the target of moves.
    public void redirectFrom(Pid server) {
        List.copyOf(open.values()).stream()
                .filter(move -> move.target.equals(server) && move.phase == Phase.ADOPTING)
                .forEach(move -> abandonOffer(move, new ExitReason.NoConnection(server.node())));
    }

    private void abandonOffer(Move move, ExitReason reason) {
        context.mine(move.key).ifPresent(entry -> context.promote(entry, Promotion.ABANDONED_OFFER));
        offerElsewhereOrStay(move, reason);
    }

    /// Cancels a move that still waits for its child, and any other one once it is refused.
    public void cancelUnlessExported(Payload key) {
        Move move = open.get(key);
        if (move != null && move.phase == Phase.SUSPENDING) {
            stay(move, ExitReason.shutdown("it is terminated"));
        } else if (move != null) {
            move.isCancelled = true;
        }
    }

    /// Cancels the move of a child that this node no longer owns.
    public void drop(Payload key) {
        Move move = open.get(key);
        if (move != null) {
            close(move);
        }
        if (move != null || queue.waitsForFormerOwner(key)) {
            finish(key);
        }
    }

    private void stay(Move move, ExitReason reason) {
        close(move);
        if (move.isCancelled) {
            offers.reportCancelled(move);
        }
        // A draining node logs the number of remaining children instead.
        eventLog.add(
                context.isLeaving() ? Level.DEBUG : Level.INFO,
                "could not move, and keeps running,",
                move.key.value(),
                reason.describe());
        context.mine(move.key).ifPresent(entry -> {
            Optional<Pid> pid = move.pid.filter(_ -> !move.ended);
            if (pid.isPresent() && move.isVacated) {
                if (context.isLeaving()) {
                    returned.add(move.key);
                }
                context.restoreHere(entry, move.suspension, move.export.orElseThrow());
            } else {
                pid.ifPresent(suspended -> HandOver.resume(node, suspended, move.suspension));
                context.keep(entry, pid, move.inheritance);
            }
        });
        finish(move.key);
    }

    private @Nullable Move adopting(String id, Token token) {
        Move move = open.get(new Payload(id));
        return move != null && move.token.equals(token) && move.phase == Phase.ADOPTING ? move : null;
    }
}
