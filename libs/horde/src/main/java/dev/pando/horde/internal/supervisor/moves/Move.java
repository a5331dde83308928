package dev.pando.horde.internal.supervisor.moves;

import dev.pando.core.Exported;
import dev.pando.core.Inheritance;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Ref;
import dev.pando.core.Token;
import dev.pando.core.internal.ProcessAccess.Export;
import dev.pando.core.internal.server.PackedState;
import dev.pando.core.wire.Payload;
import dev.pando.horde.internal.supervisor.moves.MoveQueue.Wish;
import dev.pando.horde.internal.supervisor.protocol.Entry;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// One move that has begun. [Moves] drives it.
final class Move {

    enum Phase {
        /// The child finishes its work, and exports its state or only its kept replies.
        SUSPENDING,
        /// The child stops here first, because it has no state to move.
        STOPPING,
        /// The other node is asked to start it.
        ADOPTING
    }

    final Payload key;
    final Token token;
    final Optional<Pid> pid;
    final long begunNanos;
    final Ref suspension;
    final boolean isHandoff;
    /// The time that the child gets to stop.
    final Duration shutdown;
    Wish wish;
    /// The server that is asked to adopt the child.
    Pid target;
    /// The nodes that have refused the child in this round.
    final Set<NodeName> refusedBy = new HashSet<>();
    /// The nodes on which the child did not start.
    final Set<NodeName> failedOn = new LinkedHashSet<>();

    int rounds;
    Export.Turn turn = Export.Turn.AFTER_MAILBOX;
    /// When the child was last asked for its state.
    long askedNanos;
    /// When the wait for a child that has refused ends.
    OptionalLong waitEndNanos = OptionalLong.empty();

    Phase phase;
    /// Identifies the current phase, so that late messages from an earlier phase are ignored.
    long step;
    Optional<Inheritance> inheritance = Optional.empty();
    /// Whether the child's process has ended during the move.
    boolean ended;

    Move(Entry entry, Pid target, Wish wish, long begunNanos, Ref suspension, Phase phase) {
        this.wish = wish;
        this.begunNanos = begunNanos;
        this.suspension = suspension;
        this.isHandoff = entry.isHandoff();
        this.shutdown = entry.spec().shutdown();
        this.key = entry.key();
        this.target = target;
        this.token = entry.claim().token();
        this.pid = entry.pid();
        this.phase = phase;
    }

    boolean hasState() {
        return inheritance.flatMap(PackedState::stateIn).isPresent();
    }

    /// The serialized state and replies.
    PackedState packed() {
        return inheritance.orElse(null) instanceof Inheritance.Of(Exported state)
                        && state.state().value() instanceof PackedState packed
                ? packed
                : PackedState.EMPTY;
    }

    /// Whether the move waits for a handler that it will interrupt in the end, since it has no state to lose.
    boolean mayInterrupt() {
        return phase == Phase.SUSPENDING && !isHandoff && !wish.isOptional();
    }

    String id() {
        return (String) key.value();
    }
}
