package dev.pando.core.internal.manifest;

import dev.pando.core.internal.schema.Form;
import java.util.List;

/// One difference between what a *writer* build stores or sends, and how a *reader* build takes it.
///
/// @param problem a sentence from the reader's point of view, without a full stop
/// @param remedy one or more sentences, likewise
public record Change(Scope scope, Effect effect, Evidence evidence, String problem, String remedy) {

    public enum Role {
        ID,
        STATE,
        MESSAGE,
        ANSWER
    }

    /// The values to which a change can apply.
    ///
    /// @param roots the labels of whole values; empty for all
    /// @param isWritten whether the writer produces such values. Otherwise it only reads them
    public record Scope(String kind, Role role, List<String> roots, boolean isWritten) {

        Scope onlyStored() {
            return new Scope(kind, role, roots, false);
        }
    }

    /// What happens when the reader meets an affected value.
    public enum Effect {
        /// The reader may throw.
        FAILS,
        /// The reader adapts the value, and gets a wrong one.
        MISREADS,
        /// The value means something else, although it may fit exactly. Only a start can notice that: later on, the
        /// reader's own values look the same.
        REDEFINES,
        /// Only the rows can show whether the reader throws, as when it runs a migration.
        UNCERTAIN,
        /// Only the rows can show whether it matters which migration the reader chooses.
        AMBIGUOUS,
        /// A migration may run on a value that needs none. Only a start can notice that.
        RECONVERTS,
        /// Two keys of a map, or elements of a set, may become equal.
        MERGES,
        /// The reader does not know a field. A state keeps it, and a message loses it.
        SKIPS
    }

    public boolean isBreaking() {
        return effect != Effect.UNCERTAIN && effect != Effect.AMBIGUOUS && effect != Effect.SKIPS;
    }

    /// Whether a running writer can produce an affected value at any time.
    public boolean breaksRunningWriter() {
        return isBreaking() && scope.isWritten();
    }

    /// Whether the writer's deploy is one-way for the reader: for what it writes, or for the idle values that
    /// would then wait for its migration.
    public boolean preventsRollback() {
        return breaksRunningWriter() || effect == Effect.MISREADS;
    }

    /// Whether a stored answer would get another meaning unnoticed: by a reused field name, or a skipped migration.
    public boolean redefinesAnswer() {
        return scope.role() == Role.ANSWER
                && (effect == Effect.REDEFINES || effect == Effect.RECONVERTS)
                && (scope.isWritten() || evidence instanceof Evidence.Has);
    }

    /// Whether the reader has a field that the writer names in `@RemovedFields`, and so erases while it runs.
    public boolean reusesRemovedField() {
        return effect == Effect.REDEFINES && evidence instanceof Evidence.Has;
    }

    /// Whether the writer has a field that the reader neither has nor names in `@RemovedFields`.
    public boolean skipsWrittenField() {
        return effect == Effect.SKIPS && scope.isWritten();
    }

    /// Whether a value of its kind and role may be affected.
    public boolean matches(List<Form> value) {
        return (scope.roots().isEmpty()
                        || new Evidence.Has(Form.ROOT, Form.ROOT, scope.roots()).matches(value.getFirst()))
                && value.stream().anyMatch(evidence::matches);
    }

    /// The problem, a sentence on what it affects, and the remedy.
    public String describe(String affected) {
        return problem + ". " + affected + ". " + remedy + ".";
    }

    /// Whether another reader of the same writer has this change too. Which values fail depends on the reader.
    public boolean isLike(Change other) {
        return scope.equals(other.scope)
                && effect == other.effect
                && evidence.equals(other.evidence)
                && (effect != Effect.FAILS || problem.equals(other.problem));
    }
}
