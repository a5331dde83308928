package dev.pando.proof.chaos.grants;

import dev.pando.core.Pid;
import dev.pando.proof.chaos.testbed.RegistryOperation;
import dev.pando.proof.chaos.testbed.RegistryOperation.Answer;
import dev.pando.proof.chaos.testbed.RegistryOperation.Outcome;
import dev.pando.testkit.Linearizability;
import java.util.Optional;

/// One key of a registry as a single copy would have it: who holds it, if anybody.
///
/// An operation without an answer counts only where it changes something. Else it might as well not have been
/// done.
final class GrantsModel implements Linearizability.Model<Optional<Pid>, RegistryOperation, Answer> {

    @Override
    public Optional<Pid> initial() {
        return Optional.empty();
    }

    @Override
    @SuppressWarnings("OptionalOfRedundantMethod") // nobody holds it: a state as others
    public Optional<Optional<Pid>> apply(Optional<Pid> holder, RegistryOperation operation, Optional<Answer> answer) {
        Optional<Pid> next = after(holder, operation);
        boolean possible = answer.map(given -> given.equals(answer(holder, operation, given)))
                .orElseGet(() -> !next.equals(holder));
        return possible ? Optional.of(next) : Optional.empty();
    }

    private static Optional<Pid> after(Optional<Pid> holder, RegistryOperation operation) {
        return switch (operation.kind()) {
            case REGISTER -> holder.or(operation::pid);
            case REREGISTER -> operation.pid();
            case UNREGISTER, LAPSE -> holder.filter(pid -> !operation.pid().equals(Optional.of(pid)));
            case FREE -> Optional.empty();
            case READ -> holder;
        };
    }

    /// The required answer. A grant may have any token.
    private static Answer answer(Optional<Pid> holder, RegistryOperation operation, Answer given) {
        return switch (operation.kind()) {
            case REGISTER -> holder.map(Answer::held).orElseGet(() -> granted(given));
            case REREGISTER -> granted(given);
            case UNREGISTER, LAPSE -> Answer.of(Outcome.DONE);
            case FREE -> Answer.of(holder.isPresent() ? Outcome.DONE : Outcome.NOBODY);
            case READ -> holder.map(Answer::held).orElseGet(() -> Answer.of(Outcome.NOBODY));
        };
    }

    private static Answer granted(Answer given) {
        return new Answer(Outcome.GRANTED, Optional.empty(), given.token(), "");
    }
}
