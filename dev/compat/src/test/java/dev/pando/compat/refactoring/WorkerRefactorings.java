package dev.pando.compat.refactoring;

import dev.pando.compat.refactoring.Change.Safety;
import dev.pando.compat.refactoring.Declaration.Role;
import java.util.List;
import java.util.function.Function;

/// Draws the refactorings that apply to workers, which have neither migrations nor stored values.
final class WorkerRefactorings {

    private static final List<Function<Draft, Change>> ALL = List.of(
            MemberRefactorings::addField,
            MemberRefactorings::addField,
            MemberRefactorings::addFieldThatNeedsDefault,
            MemberRefactorings::removeField,
            MemberRefactorings::replaceField,
            MemberRefactorings::renameField,
            MemberRefactorings::renameField,
            MemberRefactorings::renameField,
            MemberRefactorings::widenNumber,
            MemberRefactorings::narrowNumber,
            MemberRefactorings::retypeAsText,
            MemberRefactorings::makeOptional,
            MemberRefactorings::moveFieldIntoNewRecord,
            MemberRefactorings::reorderMembers,
            MemberRefactorings::deleteWireName,
            MemberRefactorings::addConstant,
            MemberRefactorings::removeConstant,
            MemberRefactorings::renameConstant,
            MemberRefactorings::addCase,
            MemberRefactorings::removeCase,
            TypeRefactorings::addMessage,
            WorkerRefactorings::renameType);

    private final Dice dice;
    private final TypeGenerator generator;
    private final boolean specsAreData;

    WorkerRefactorings(Dice dice, boolean specsAreData) {
        this.dice = dice;
        this.generator = new TypeGenerator(dice);
        this.specsAreData = specsAreData;
    }

    Schema first() {
        return withoutJobs(generator.complete(Schema.EMPTY.with(generator.kind())));
    }

    private static Schema withoutJobs(Schema schema) {
        return schema.without(type -> type.role() == Role.JOB || type.role() == Role.OUTCOME)
                .withoutUnusedTypes();
    }

    /// The source of a kind, with a worker that has its types.
    static String file(Schema schema, Declaration kind) {
        return new Sources(schema).file(kind)
                + "record Worker(String id, %s arguments) implements GeneratedWorker<%s.Message, %s> {}"
                        .formatted(
                                schema.sourceName(WorkerOracle.typeOf(schema, WorkerOracle.ARGUMENTS)),
                                schema.sourceName(kind),
                                schema.sourceName(WorkerOracle.typeOf(schema, Role.STATE)));
    }

    /// The wire name of a worker's type has its package, so only the line that Pando suggests is right.
    private static Change renameType(Draft draft) {
        Change change = TypeRefactorings.renameType(draft);
        Draft.require(change.safety() == Safety.BREAKING);
        return change;
    }

    Change next(Schema released) {
        try {
            Change change = dice.pick(ALL).apply(new Draft(released, released, dice, generator));
            Schema next = change.schema();
            Draft.require(next.migrations().isEmpty()
                    && next.equals(withoutJobs(next))
                    && !differ(released, next, Role.ENTITY));
            // No deploy halts for a message, so a breaking change of one is left to the unit test.
            Draft.require(
                    change.safety() != Safety.BREAKING || isHandedOver(released, next) || !isSent(released, next));
            return forWorkers(released, change);
        } catch (Draft.NotApplicable _) {
            return next(released);
        }
    }

    /// Corrects the safety that a change has for entities.
    Change forWorkers(Schema released, Change change) {
        Schema next = change.schema();
        if (!isHandedOver(released, next) && !isSent(released, next)) {
            return new Change(change.description(), next, Safety.SAFE);
        }
        if (!specsAreData || change.safety() == Safety.BREAKING) {
            return change;
        }
        Safety safety = gainsImplicitArgument(released, next)
                ? Safety.BREAKING
                : gainsImplicitArgument(next, released) ? Safety.ONE_WAY : change.safety();
        return new Change(change.description(), next, safety);
    }

    private boolean isHandedOver(Schema one, Schema other) {
        return differ(one, other, Role.STATE)
                || (specsAreData && !arguments(one).equals(arguments(other)));
    }

    private static boolean isSent(Schema one, Schema other) {
        return differ(one, other, Role.REQUEST) || differ(one, other, Role.ANSWER);
    }

    private static boolean differ(Schema one, Schema other, Role role) {
        return !closure(one, role).equals(closure(other, role));
    }

    private static List<Declaration> closure(Schema schema, Role role) {
        return schema.declarations().stream()
                .filter(type -> type.role() == role)
                .flatMap(type -> schema.closure(type.id()))
                .toList();
    }

    private static List<Declaration> arguments(Schema schema) {
        return schema.closure(
                        WorkerOracle.typeOf(schema, WorkerOracle.ARGUMENTS).id())
                .toList();
    }

    private static boolean gainsImplicitArgument(Schema before, Schema after) {
        return arguments(after).stream()
                .filter(type -> type.role().isData() && before.has(type.id()))
                .anyMatch(type -> type.members().stream()
                        .anyMatch(field -> field.type() instanceof Type.Scalar
                                && !field.declaresDefault()
                                && before.get(type.id()).members().stream()
                                        .noneMatch(former -> former.id() == field.id())));
    }
}
