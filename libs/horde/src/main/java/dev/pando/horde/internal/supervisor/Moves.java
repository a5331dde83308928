package dev.pando.horde.internal.supervisor;

import dev.pando.core.BackOff;
import dev.pando.core.ChildSpec;
import dev.pando.core.ExitReason;
import dev.pando.core.Exported;
import dev.pando.core.HandOver;
import dev.pando.core.Handoff;
import dev.pando.core.Inheritance;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Self;
import dev.pando.core.Token;
import dev.pando.core.wire.Payload;
import dev.pando.core.wire.WireException;
import dev.pando.horde.Arrival;
import dev.pando.horde.ChildState;
import dev.pando.horde.internal.GroupedLog;
import dev.pando.horde.internal.supervisor.SupervisorProtocol.Adopt;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/// Hands children of this node over to other nodes. Confined to the server's process.
///
/// 1. A child whose behaviour is a [Handoff] is suspended, and its state is taken. Any other child is stopped.
/// 2. The other node claims the child, starts it, and says so.
/// 3. This node gives up its claim and the process.
///
/// If the other node refuses or does not answer, the child goes on here. A node that stops asks the next node
/// instead, with the same state. It gives up the state only if no node can go on with it.
///
/// The older claim counts until it is given up. If both nodes run the child after all, because the answer was
/// lost, the copy here wins, as after a partition.
final class Moves {

    private static final String LOST = "has lost the state of";
    private static final int PARALLEL = 256;
    private static final Duration PAUSE = Duration.ofMillis(10);
    /// The pauses between asking all nodes and asking them again.
    private static final BackOff ROUND = new BackOff(Duration.ofMillis(50), Duration.ofSeconds(1));
    private static final int ROUNDS_MAX = 8;

    /// What moves need of the server.
    interface Context {

        Optional<Entry> mine(Payload key);

        /// Changes the record of a child.
        Entry change(Entry entry, ChildState state, Optional<Pid> pid);

        /// Whether other nodes may believe that a child still belongs to the node that it came from. They would
        /// not take it from here.
        boolean isHeldByFormer(Entry entry);

        /// The node for a child, if that is another one.
        ///
        /// @param without nodes that are not to be chosen
        Optional<NodeName> elsewhere(ChildSpec spec, Set<NodeName> without);

        Optional<Pid> server(NodeName node);

        /// Which states a process has merged, see [Merges].
        List<Ref> mergedBy(Pid pid);

        /// Tells the peers what has changed.
        void flush();

        /// Another node runs the child now: this one gives it up.
        void moved(Entry former, Entry now);

        /// The child goes on here.
        ///
        /// @param pid its process, if that lives
        /// @param inheritance what it starts with otherwise
        void stays(Entry entry, Optional<Pid> pid, Optional<Inheritance> inheritance);

        boolean isLeaving();

        /// A move is over: the child has gone or stays.
        void settled();
    }

    private final Node node;
    private final Context context;
    private final Duration timeout;
    private final GroupedLog eventLog;
    private final Map<Payload, Move> open = new LinkedHashMap<>();
    private final Deque<Wish> queue = new ArrayDeque<>();
    private final Set<Payload> queued = new LinkedHashSet<>();
    /// Moves of children that came here a moment ago and cannot go on yet, see [Context#isHeldByFormer].
    private final Map<Payload, Wish> early = new LinkedHashMap<>();
    private final Map<Payload, List<Runnable>> afterwards = new LinkedHashMap<>();
    private long steps;

    private record Wish(Payload key, Optional<NodeName> to) {}

    private enum Phase {
        /// The child is asked for its state, and then handles no more messages.
        SUSPENDING,
        /// The child ends here first: it has no state that could go along.
        STOPPING,
        /// The other node is asked to start it.
        ADOPTING
    }

    private static final class Move {
        final Payload key;
        final Token token;
        final Optional<Pid> pid;
        final Arrival.Cause cause;
        final Ref suspension;
        /// The server that is to take it.
        Pid target;
        /// Nodes that have refused it since all were asked anew.
        final Set<NodeName> refusedBy = new HashSet<>();
        /// Nodes on which it did not start.
        final Set<NodeName> failedOn = new HashSet<>();
        int rounds;
        Phase phase;
        /// Names the phase, so that messages of an earlier one are known to be late.
        long step;
        Optional<Inheritance> inheritance = Optional.empty();
        /// Whether its process has ended meanwhile.
        boolean ended;

        Move(Entry entry, Pid target, Arrival.Cause cause, Ref suspension, Phase phase) {
            this.cause = cause;
            this.suspension = suspension;
            this.key = entry.key();
            this.target = target;
            this.token = entry.claim().token();
            this.pid = entry.pid();
            this.phase = phase;
        }
    }

    Moves(Node node, Context context, Duration timeout, GroupedLog eventLog) {
        this.node = node;
        this.context = context;
        this.timeout = timeout;
        this.eventLog = eventLog;
    }

    /// Queues a child for its move.
    ///
    /// @param to empty to have placement choose the node
    void want(Payload key, Optional<NodeName> to) {
        if (!open.containsKey(key) && queued.add(key)) {
            queue.add(new Wish(key, to));
        }
    }

    /// Has a child moved if this node leaves, and the child may go on elsewhere.
    void wantIfLeaving(Entry entry) {
        if (context.isLeaving() && entry.mayLeave()) {
            want(entry.key(), Optional.empty());
            advance();
        }
    }

    /// Begins the next moves, up to the number that may be under way at once.
    void advance() {
        while (open.size() < PARALLEL && !queue.isEmpty()) {
            Wish wish = queue.remove();
            Optional<Entry> entry = context.mine(wish.key());
            if (entry.filter(context::isHeldByFormer).isPresent()) {
                early.put(wish.key(), wish);
                continue;
            }
            queued.remove(wish.key());
            if (entry.isEmpty() || !begin(entry.get(), wish.to())) {
                over(wish.key());
            }
        }
    }

    /// Tries again to move children that could not go on yet; to be called when there is news.
    void advanceEarly() {
        if (!early.isEmpty()) {
            queue.addAll(early.values());
            early.clear();
            advance();
        }
    }

    boolean isIdle() {
        return open.isEmpty() && queued.isEmpty();
    }

    boolean isOpen(Payload key) {
        return open.containsKey(key);
    }

    /// Runs something once a child is not on its way any more.
    void afterwards(Payload key, Runnable what) {
        if (open.containsKey(key) || queued.contains(key)) {
            afterwards.computeIfAbsent(key, _ -> new ArrayList<>()).add(what);
        } else {
            what.run();
        }
    }

    /// @return `false` if no node takes the child, or its state allows no move
    private boolean begin(Entry entry, Optional<NodeName> to) {
        Optional<Pid> target = to.flatMap(context::server);
        if (to.isEmpty() || context.isLeaving()) {
            target = target.or(() -> another(entry, Set.of()));
        }
        if (target.isEmpty() || !isMovable(entry.state())) {
            return false;
        }
        boolean stateful = entry.spec().behaviour() instanceof Handoff && entry.state() == ChildState.RUNNING;
        boolean running = entry.state() == ChildState.RUNNING;
        Phase phase = stateful ? Phase.SUSPENDING : running ? Phase.STOPPING : Phase.ADOPTING;
        Move move = new Move(entry, target.get(), cause(to), node.newRef(), phase);
        open.put(entry.key(), move);
        Entry leaving = context.change(entry, ChildState.HANDING_OVER, stateful ? entry.pid() : Optional.empty());
        enter(move, phase);
        switch (phase) {
            case SUSPENDING -> suspend(move, move.pid.orElseThrow());
            case STOPPING -> stop(entry.spec(), move.pid.orElseThrow());
            case ADOPTING -> send(leaving, move);
        }
        return true;
    }

    private Arrival.Cause cause(Optional<NodeName> wished) {
        if (context.isLeaving()) {
            return Arrival.Cause.DRAINED;
        }
        return wished.isPresent() ? Arrival.Cause.MOVED : Arrival.Cause.REDISTRIBUTED;
    }

    private Optional<Pid> another(Entry entry, Set<NodeName> without) {
        return context.elsewhere(entry.spec(), without).flatMap(context::server);
    }

    private void enter(Move move, Phase phase) {
        move.phase = phase;
        move.step = ++steps;
        if (phase != Phase.STOPPING) {
            Self.sendAfter(timeout, new SupervisorProtocol.MoveOverdue((String) move.key.value(), move.step));
        }
    }

    private static void stop(ChildSpec spec, Pid pid) {
        Self.exit(pid, StopReasons.MOVE);
        Self.sendAfter(spec.shutdown(), new SupervisorProtocol.Overdue(pid));
    }

    /// What runs, and what waits to be started again.
    private static boolean isMovable(ChildState state) {
        return state == ChildState.RUNNING || state == ChildState.PENDING;
    }

    private void suspend(Move move, Pid pid) {
        HandOver.suspend(node, pid, move.suspension, Self.pid());
    }

    /// A child of this node has given its state away, or refuses to.
    void suspended(Payload key, Ref suspension, HandOver.Outcome outcome) {
        Move move = open.get(key);
        if (move == null || move.phase != Phase.SUSPENDING || !move.suspension.equals(suspension)) {
            return;
        }
        switch (outcome) {
            case HandOver.Outcome.Taken(Exported exported) -> adopt(move, new Inheritance.Of(exported));
            // Calls that are open now may be answered soon.
            case HandOver.Outcome.Refused(ExitReason.Overloaded _) ->
                Self.sendAfter(PAUSE, new SupervisorProtocol.SuspendAgain((String) key.value(), move.step));
            case HandOver.Outcome.Refused(ExitReason reason) when context.isLeaving() -> stopWithoutState(move, reason);
            case HandOver.Outcome.Refused(ExitReason reason) -> stay(move, reason);
        }
    }

    /// The child loses its state, and starts on the other node once it has ended here.
    private void stopWithoutState(Move move, ExitReason reason) {
        stateLost(move, reason);
        move.inheritance = Optional.of(new Inheritance.Lost(reason));
        enter(move, Phase.STOPPING);
        context.mine(move.key).ifPresent(entry -> stop(entry.spec(), move.pid.orElseThrow()));
    }

    void suspendAgain(String id, long step) {
        Move move = open.get(new Payload(id));
        if (move != null && move.step == step) {
            move.pid.ifPresent(pid -> suspend(move, pid));
        }
    }

    /// The process of a child has ended. If that was not for its move, the move is over: the child is treated
    /// as any other that has ended, and the caller then calls [#done].
    ///
    /// @return whether the move goes on
    boolean ended(Payload key, ExitReason reason) {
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
            open.remove(key);
        } else if (move.phase == Phase.STOPPING) {
            enter(move, Phase.ADOPTING);
            context.mine(key).ifPresent(entry -> send(entry, move));
        }
        return goesOn;
    }

    /// Whether a child ended since its work is done, and not since it was told to stop.
    private static boolean hasFinished(ChildSpec spec, ExitReason reason) {
        return reason instanceof ExitReason.Normal && !spec.restart().after(reason);
    }

    /// Runs what waited for the end of a move, and begins the next moves. If the child is queued again, its
    /// move is not over.
    void done(Payload key) {
        if (!queued.contains(key)) {
            over(key);
        }
        Wish wish = early.remove(key);
        if (wish != null) {
            queue.add(wish);
        }
        advance();
    }

    private void adopt(Move move, Inheritance inheritance) {
        context.mine(move.key).ifPresent(entry -> {
            enter(move, Phase.ADOPTING);
            move.inheritance = Optional.of(inheritance);
            send(entry, move);
        });
    }

    private void send(Entry entry, Move move) {
        if (context.server(move.target.node()).filter(move.target::equals).isEmpty()) {
            refused(move, new ExitReason.NoConnection(move.target.node()));
            return;
        }
        // Nothing that was said of the claim before may come after this.
        context.flush();
        try {
            Self.cast(
                    move.target, new Adopt(entry, move.inheritance, Self.pid(), merged(move), Optional.of(move.cause)));
        } catch (WireException e) {
            ExitReason why = ExitReason.Crash.of(e);
            if (context.isLeaving() && hasState(move)) {
                stateLost(move, why);
                adopt(move, new Inheritance.Lost(why));
            } else {
                stay(move, why);
            }
        }
    }

    /// Which states the child has merged when it starts there, the one that goes along included: if another
    /// copy of the child wins meanwhile, this node sends it that state as well.
    private List<Ref> merged(Move move) {
        List<Ref> merged = new ArrayList<>();
        if (hasState(move)) {
            merged.add(move.suspension);
            move.pid.ifPresent(pid -> merged.addAll(context.mergedBy(pid)));
        }
        return merged;
    }

    /// The state of a child that has been taken for its move.
    record Taken(Ref id, Exported state) {}

    Optional<Taken> taken(Payload key) {
        Move move = open.get(key);
        return move != null && move.inheritance.orElse(null) instanceof Inheritance.Of(Exported state)
                ? Optional.of(new Taken(move.suspension, state))
                : Optional.empty();
    }

    private static boolean hasState(Move move) {
        return move.inheritance.filter(Inheritance.Of.class::isInstance).isPresent();
    }

    void adopted(Entry now, Token former) {
        Move move = adopting((String) now.key().value(), former);
        if (move != null) {
            open.remove(move.key);
            context.mine(move.key).ifPresent(entry -> context.moved(entry, now));
            move.pid
                    .filter(_ -> !move.ended)
                    .ifPresent(pid -> HandOver.release(
                            node, pid, move.suspension, now.pid().orElseThrow()));
            done(move.key);
        }
    }

    /// @param tried whether the other node has tried to start the child
    void notAdopted(String id, Token former, ExitReason reason, boolean tried) {
        Move move = adopting(id, former);
        if (move != null) {
            if (tried) {
                move.failedOn.add(move.target.node());
            }
            refused(move, reason);
        }
    }

    /// The other node does not take a child. It stays here, unless this node stops: then the next node is
    /// asked. After the last one all are asked again, some times, since the reason may have passed.
    private void refused(Move move, ExitReason reason) {
        Optional<Entry> entry = context.mine(move.key);
        if (!context.isLeaving() || entry.isEmpty()) {
            stay(move, reason);
            return;
        }
        move.refusedBy.add(move.target.node());
        Set<NodeName> asked = new HashSet<>(move.refusedBy);
        asked.addAll(move.failedOn);
        Optional<Pid> next = another(entry.get(), asked);
        if (next.isPresent()) {
            move.target = next.get();
            enter(move, Phase.ADOPTING);
            send(entry.get(), move);
        } else if (move.rounds < ROUNDS_MAX
                && another(entry.get(), move.failedOn).isPresent()) {
            enter(move, Phase.ADOPTING);
            move.refusedBy.clear();
            Self.sendAfter(
                    ROUND.delay(move.rounds++),
                    new SupervisorProtocol.OfferAgain((String) move.key.value(), move.step));
        } else if (hasState(move) && another(entry.get(), Set.of()).isPresent()) {
            stateLost(move, reason);
            move.failedOn.clear();
            move.refusedBy.clear();
            move.target = another(entry.get(), Set.of()).orElseThrow();
            adopt(move, new Inheritance.Lost(reason));
        } else {
            stay(move, reason);
        }
    }

    private void stateLost(Move move, ExitReason reason) {
        eventLog.add(Level.ERROR, LOST, move.key.value(), "it starts anew on another node: " + reason.describe());
    }

    /// Offers a child again that all nodes have refused.
    void offerAgain(String id, long step) {
        Move move = open.get(new Payload(id));
        if (move != null && move.step == step) {
            context.mine(move.key).ifPresent(entry -> {
                another(entry, move.failedOn).ifPresent(target -> move.target = target);
                send(entry, move);
            });
        }
    }

    /// A move has taken too long: the child stays. A node that stops waits on, since the other one may be about
    /// to start the child. If that node is lost, this one hears of it.
    void overdue(String id, long step) {
        Move move = open.get(new Payload(id));
        if (move != null && move.step == step && !context.isLeaving()) {
            stay(move, new ExitReason.Timeout(timeout));
        }
    }

    /// A node is lost, which may have been asked to take children.
    void lost(Pid server) {
        List.copyOf(open.values()).stream()
                .filter(move -> move.target.equals(server) && move.phase == Phase.ADOPTING)
                .forEach(move -> refused(move, new ExitReason.NoConnection(server.node())));
    }

    /// This node does not own a child any more: there is nothing to move.
    void drop(Payload key) {
        if (open.remove(key) != null || early.containsKey(key)) {
            done(key);
        }
    }

    private void stay(Move move, ExitReason reason) {
        open.remove(move.key);
        // A node that leaves says how many have stayed.
        eventLog.add(
                context.isLeaving() ? Level.DEBUG : Level.INFO,
                "goes on here, and not on another node, with",
                move.key.value(),
                reason.describe());
        context.mine(move.key).ifPresent(entry -> {
            Optional<Pid> pid = move.pid.filter(_ -> !move.ended);
            pid.ifPresent(suspended -> HandOver.resume(node, suspended, move.suspension));
            context.stays(entry, pid, Optional.of(new Inheritance.Lost(reason)));
        });
        done(move.key);
    }

    private void over(Payload key) {
        List<Runnable> waiting = afterwards.remove(key);
        if (waiting != null) {
            waiting.forEach(Runnable::run);
        }
        context.settled();
    }

    private @Nullable Move adopting(String id, Token token) {
        Move move = open.get(new Payload(id));
        return move != null && move.token.equals(token) && move.phase == Phase.ADOPTING ? move : null;
    }
}
