package dev.pando.horde.internal.supervisor.moves;

import dev.pando.core.BackOff;
import dev.pando.core.ExitReason;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.internal.ProcessAccess;
import dev.pando.horde.internal.supervisor.protocol.Entry;
import dev.pando.horde.internal.supervisor.protocol.StopReasons;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides how a move goes on when its target has not taken the child. Confined to the server's process.
///
/// **Problem.** A `restore` fails for a broken build, for one odd state, or because the old process still holds a
/// session, which its provider may also release late. The exception does not say which.
///
/// **Approach.** A drain tries the remedies in the order of their harm: another node, another round, the end of the old
/// process with further rounds, and a start without the state. Any other move gives up, unless the old process has
/// already ended.
///
/// **Invariant.** A worker that has not declared itself exclusive ends early only if it would lose its state otherwise.
final class Refusals {

    /// The back-off between two rounds of offering a child to all nodes.
    private static final BackOff ROUND = new BackOff(Duration.ofMillis(50), Duration.ofSeconds(1));
    private static final int ROUNDS_MAX = 8;

    /// Slower than [#ROUND], because each failed `restore` is a login attempt, and is logged.
    private static final BackOff RESTORE_RETRY = new BackOff(Duration.ofMillis(100), Duration.ofSeconds(2));

    /// The next step of a move, whose target is already updated.
    sealed interface Next {
        record Offer() implements Next {}

        record OfferAfter(Duration delay) implements Next {}

        record Vacate() implements Next {}

        record DropState() implements Next {}

        record Stay() implements Next {}
    }

    private final Moves.Context context;
    private final MoveWaits waits;
    private final Duration timeout;

    /// @param timeout that of a hand-over
    Refusals(Moves.Context context, MoveWaits waits, Duration timeout) {
        this.context = context;
        this.waits = waits;
        this.timeout = timeout;
    }

    /// Notes that the target has tried to start the child.
    static void addFailedStart(Move move, ExitReason reason) {
        // A start that has failed for an external cause may succeed in the next round.
        if (!StopReasons.isExternal(reason)) {
            move.failedOn.add(move.target.node());
        }
        move.hasFailedRestore |= move.hasState() && !Adoptions.isUnreadable(reason, move.target.node());
    }

    Next next(Move move, Entry entry) {
        if (move.isCancelled) {
            return new Next.Stay();
        }
        if (!context.isLeaving()) {
            return retryRestore(move).orElseGet(Next.Stay::new);
        }
        // A provider takes milliseconds to notice a closed socket. The next node's success would blame this one.
        return (move.restoreRetries == 0 ? retryRestore(move) : Optional.<Next>empty())
                .orElseGet(() -> nextNode(move, entry));
    }

    private Next nextNode(Move move, Entry entry) {
        move.refusedBy.add(move.target.node());
        Set<NodeName> asked = new HashSet<>(move.refusedBy);
        asked.addAll(move.failedOn);
        if (retarget(move, entry, asked)) {
            return new Next.Offer();
        }
        return retryRestore(move).orElseGet(() -> afterRound(move, entry));
    }

    private Optional<Next> retryRestore(Move move) {
        Duration left = waits.forRelease(move, context.isLeaving(), timeout);
        if (!move.hasFailedRestore || !(move.isVacated || move.isExclusive) || !left.isPositive()) {
            return Optional.empty();
        }
        beginAnew(move);
        return Optional.of(
                new Next.OfferAfter(Collections.min(List.of(left, RESTORE_RETRY.delay(move.restoreRetries++)))));
    }

    private Next afterRound(Move move, Entry entry) {
        if (move.rounds < ROUNDS_MAX && retarget(move, entry, move.failedOn)) {
            move.refusedBy.clear();
            return new Next.OfferAfter(ROUND.delay(move.rounds++));
        }
        if (!move.hasState() || move.failedOn.isEmpty() || !retarget(move, entry, Set.of())) {
            return new Next.Stay();
        }
        boolean mayBeInTheWay = move.hasFailedRestore
                && move.canResume()
                && ProcessAccess.get().mayHoldSomething(Self.node(), move.pid.orElseThrow());
        beginAnew(move);
        return mayBeInTheWay ? new Next.Vacate() : new Next.DropState();
    }

    private static void beginAnew(Move move) {
        move.failedEarlyOn.addAll(move.failedOn);
        move.failedOn.clear();
        move.refusedBy.clear();
        move.hasFailedRestore = false;
    }

    /// Lets the placement choose the target, and returns whether it has found one.
    boolean retarget(Move move, Entry entry, Set<NodeName> without) {
        Optional<Pid> chosen = context.elsewhere(entry.spec(), without).flatMap(context::server);
        chosen.ifPresent(target -> move.target = target);
        return chosen.isPresent();
    }
}
