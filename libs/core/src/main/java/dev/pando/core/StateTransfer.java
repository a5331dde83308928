package dev.pando.core;

import dev.pando.core.internal.ProcessAccess;
import dev.pando.core.internal.WireAccess;
import dev.pando.core.internal.server.PackedState;
import dev.pando.core.internal.server.WorkerNotice;
import dev.pando.core.wire.Payload;
import dev.pando.core.wire.TypeArguments;
import dev.pando.core.wire.WireException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exports, restores and merges the state of a server through its [Handoff], together with its cached answers.
/// Only the server's own process uses it, except where a member says otherwise.
final class StateTransfer<S> {

    private static final Logger log = LoggerFactory.getLogger(GenServer.class);

    /// Beyond this size, older answers move without their values, because they cost a drain memory and time.
    private static final int ANSWER_BYTES_MAX = 16 << 20;

    private static final ClassValue<Class<?>> EXPORTED_TYPES = new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> type) {
            return TypeArguments.classOf(type, Handoff.class, 1).orElse(Object.class);
        }
    };

    private final LocalProcess self;
    private final Handoff<S, Object> handoff;
    final BroadcastFilter broadcasts;

    /// The order that overtakes the messages in the mailbox. Any thread may set it.
    final AtomicReference<HandOver.Order.@Nullable Suspend> urgent = new AtomicReference<>();

    /// Set once the server has moved. Any thread may read it.
    volatile @Nullable Pid successor;

    private @Nullable LinkedWork linkedWork;

    @SuppressWarnings("unchecked") // a mismatch of the types fails when the state is passed
    StateTransfer(Handoff<?, ?> handoff, LocalProcess self) {
        this.self = self;
        this.handoff = (Handoff<S, Object>) handoff;
        this.broadcasts = new BroadcastFilter(self);
    }

    LinkedWork linkedWork() {
        LinkedWork made = linkedWork == null ? new LinkedWork(self) : linkedWork;
        linkedWork = made;
        return made;
    }

    HandOver.Outcome export(HandOver.Order.Suspend order, S state, @Nullable Answers answers) {
        if (mustWait(order, answers)) {
            return new HandOver.Outcome.Refused(new ExitReason.Overloaded(self + " has unfinished work", 0));
        }
        try {
            Object exported = handoff.export(state);
            return new HandOver.Outcome.Taken(
                    order.when().isPresent()
                            ? pack(exported, answers)
                            : PackedState.plain(
                                    exported, handoff.version(), answers == null ? List.of() : answers.export()));
        } catch (Exception | Error e) {
            // Debug level is enough: the supervisor that asked for the state logs what follows from the failure.
            log.debug("{} could not export its state", self, e);
            return new HandOver.Outcome.Refused(Node.reasonOf(e));
        }
    }

    private boolean mustWait(HandOver.Order.Suspend order, @Nullable Answers answers) {
        boolean owesReplies = self.hasOpen() || (answers != null && answers.areOwed());
        ProcessAccess.Export when = order.when().orElse(null);
        if (when == null) {
            return owesReplies;
        }
        long now = self.node.host().clock().nanos();
        if (owesReplies && now - when.repliesUntilNanos() < 0) {
            return true;
        }
        return now - when.workUntilNanos() < 0
                && ((linkedWork != null && linkedWork.isRunning(answers))
                        || (order.isUrgent()
                                && !Suspension.canForwardMailbox(self, now - when.repliesUntilNanos() >= 0)));
    }

    private Exported pack(Object state, @Nullable Answers answers) {
        var packed = new PackedState(
                self.node.encode(state),
                answers == null ? List.of() : packAnswers(answers),
                self.hasRegistrations() ? Optional.of(self.pid) : Optional.empty(),
                broadcasts.export());
        return new Exported(new Payload(packed), handoff.version(), List.of());
    }

    private List<PackedState.Answer> packAnswers(Answers answers) {
        List<Exported.Answered> kept = answers.export();
        if (kept.isEmpty()) {
            return List.of();
        }
        List<PackedState.Answer> packed = new ArrayList<>();
        long bytes = 0;
        for (Exported.Answered one : kept.reversed()) {
            boolean keepsValue = bytes < ANSWER_BYTES_MAX || answers.isAwaited(one.request());
            packed.add(keepsValue ? PackedState.Answer.of(self.node, one) : PackedState.Answer.dropped(one.request()));
            bytes += packed.getLast().value().length;
        }
        return List.copyOf(packed.reversed());
    }

    S restore(Exported exported, Answers answers) throws Exception {
        if (exported.state().value() instanceof PackedState packed) {
            packed.subscriber().ifPresent(predecessor -> broadcasts.restore(predecessor, packed.broadcasts()));
        }
        answers.restore(answersIn(exported));
        return handoff.restore(checked(stateIn(exported)), exported.version());
    }

    /// Returns the merged state, or the unchanged one if the merge fails.
    S merge(S state, Exported other, Answers answers) {
        try {
            S merged = handoff.merge(state, checked(stateIn(other)), other.version());
            answers.restore(answersIn(other));
            return merged;
        } catch (Exception | Error e) {
            log.error("{} could not merge the state of another copy of it, which is lost", self, e);
            ProcessAccess.get().report(self.node, new WorkerNotice.MergeFailed(self.pid, Node.reasonOf(e)));
            return state;
        }
    }

    private List<Exported.Answered> answersIn(Exported exported) {
        return exported.state().value() instanceof PackedState packed
                ? packed.unpackAnswers(self.node)
                : exported.answers();
    }

    /// [Handoff.AsIs] would pass a state of another type on to the handler.
    private Object checked(Object state) {
        Class<?> expected = EXPORTED_TYPES.get(handoff.getClass());
        if (!expected.isInstance(state)) {
            throw new WireException(self.kind() + " needs a " + expected.getName() + " as its state, and got "
                    + (state instanceof WireAccess.Unreadable
                            ? state
                            : "a " + state.getClass().getName()));
        }
        return state;
    }

    /// The exported state, with collections that the server can change in place.
    private Object stateIn(Exported exported) {
        Object state = exported.state().value();
        if (state instanceof PackedState packed) {
            return WireAccess.get().decodeModifiable(self.node.codec(), packed.state());
        }
        try {
            // Release 0.5 sends the state as part of a message, whose collections are unmodifiable.
            return WireAccess.get().decodeModifiable(self.node.codec(), self.node.encode(state));
        } catch (WireException _) {
            // The state has never left this node, so it has its own collections.
            return state;
        }
    }
}
