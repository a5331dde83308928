package dev.pando.core;

import static java.util.Objects.requireNonNull;

import dev.pando.core.wire.Payload;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Exports, restores and merges the state of a server through its [Handoff], together with its cached answers.
/// Only the server's own process uses it.
final class StateTransfer<S> {

    private static final Logger log = LoggerFactory.getLogger(GenServer.class);

    private final GenServer<?, S> server;
    private final LocalProcess self;
    private final @Nullable Handoff<S, Object> handoff;

    @SuppressWarnings("unchecked") // a mismatch of the types fails when the state is passed
    StateTransfer(GenServer<?, S> server, LocalProcess self) {
        this.server = server;
        this.self = self;
        this.handoff = server instanceof Handoff<?, ?> movable ? (Handoff<S, Object>) movable : null;
    }

    HandOver.Outcome export(S state, @Nullable Answers answers) {
        if (handoff == null) {
            return new HandOver.Outcome.Refused(ExitReason.NotAccepted.of(server.getClass(), Handoff.class));
        }
        if (self.hasOpen() || (answers != null && answers.areOwed())) {
            return new HandOver.Outcome.Refused(new ExitReason.Overloaded(self + " has calls open", 0));
        }
        try {
            List<Exported.Answered> given = answers == null ? List.of() : answers.export();
            return new HandOver.Outcome.Taken(
                    new Exported(new Payload(handoff.export(state)), handoff.version(), given));
        } catch (Exception | Error e) {
            // Debug level is enough: the supervisor that asked for the state logs what follows from the failure.
            log.debug("{} could not export its state", self, e);
            return new HandOver.Outcome.Refused(Node.reasonOf(e));
        }
    }

    S restore(Exported exported, Answers answers) throws Exception {
        answers.restore(exported.answers());
        return requireNonNull(handoff).restore(exported.state().value(), exported.version());
    }

    /// Returns the merged state, or the unchanged one if the merge fails.
    S merge(S state, Exported other, Supplier<Answers> answers) {
        if (handoff == null) {
            return state;
        }
        try {
            S merged = handoff.merge(state, other.state().value(), other.version());
            answers.get().restore(other.answers());
            return merged;
        } catch (Exception | Error e) {
            log.error("{} could not merge the state of another copy of it, which is lost", self, e);
            return state;
        }
    }
}
