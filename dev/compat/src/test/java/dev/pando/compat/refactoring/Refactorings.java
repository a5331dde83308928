package dev.pando.compat.refactoring;

import dev.pando.compat.refactoring.Change.Safety;
import dev.pando.compat.refactoring.Type.Scalar;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Draws the changes from one build to the next.
final class Refactorings {

    private static final int MAX_PER_BUILD = 3;

    record Hotfix(Change branch, Change merge) {}

    private record Weighted(int weight, Function<Draft, Change> refactoring) {}

    /// A refactoring that needs an earlier one seldom applies, and so has a high weight.
    private static final List<Function<Draft, Change>> ALL = Stream.of(
                    new Weighted(4, MemberRefactorings::addField),
                    new Weighted(3, MemberRefactorings::addFieldThatNeedsDefault),
                    new Weighted(4, MemberRefactorings::removeField),
                    new Weighted(1, MemberRefactorings::replaceField),
                    new Weighted(6, MemberRefactorings::renameField),
                    new Weighted(1, MemberRefactorings::widenNumber),
                    new Weighted(1, MemberRefactorings::narrowNumber),
                    new Weighted(2, MemberRefactorings::retypeAsText),
                    new Weighted(1, MemberRefactorings::makeOptional),
                    new Weighted(2, MemberRefactorings::moveFieldIntoNewRecord),
                    new Weighted(2, MemberRefactorings::reorderMembers),
                    new Weighted(3, MemberRefactorings::reuseFieldName),
                    new Weighted(3, MemberRefactorings::deleteDefault),
                    new Weighted(3, MemberRefactorings::deleteRemovedFields),
                    new Weighted(3, MemberRefactorings::deleteWireName),
                    new Weighted(1, MemberRefactorings::addConstant),
                    new Weighted(1, MemberRefactorings::removeConstant),
                    new Weighted(2, MemberRefactorings::renameConstant),
                    new Weighted(1, MemberRefactorings::addCase),
                    new Weighted(1, MemberRefactorings::removeCase),
                    new Weighted(1, MemberRefactorings::renameIdComponent),
                    new Weighted(1, MemberRefactorings::retypeIdComponent),
                    new Weighted(1, MemberRefactorings::reorderId),
                    new Weighted(1, MemberRefactorings::addOrRemoveIdComponent),
                    new Weighted(3, TypeRefactorings::addMessage),
                    new Weighted(1, TypeRefactorings::removeMessage),
                    new Weighted(3, TypeRefactorings::renameType),
                    new Weighted(2, TypeRefactorings::moveType),
                    new Weighted(1, TypeRefactorings::renameSealedInterface),
                    new Weighted(2, TypeRefactorings::addKind),
                    new Weighted(2, TypeRefactorings::removeKind),
                    new Weighted(3, TypeRefactorings::renameKind),
                    new Weighted(2, TypeRefactorings::movePackage),
                    new Weighted(3, TypeRefactorings::deleteWireName),
                    new Weighted(4, TypeRefactorings::deleteMigration))
            .flatMap(each -> Collections.nCopies(each.weight(), each.refactoring()).stream())
            .toList();

    private final Dice dice;
    private final TypeGenerator generator;
    private final Set<Set<String>> releasedForms = new HashSet<>();

    Refactorings(Dice dice) {
        this.dice = dice;
        this.generator = new TypeGenerator(dice);
    }

    Schema first() {
        return generator.complete(Schema.EMPTY.with(generator.kind()));
    }

    /// Applies some refactorings. Only the last one may be breaking, so a refusal has one cause.
    Change next(Schema released) {
        releasedForms.add(released.storedForms());
        Change change = applyOne(released, released);
        for (int left = dice.between(0, MAX_PER_BUILD - 1); left > 0 && change.safety() != Safety.BREAKING; left--) {
            change = change.andThen(applyOne(released, change.schema()));
        }
        return isRevert(released, change.schema()) ? next(released) : change;
    }

    /// Adds a field both to the build that a rollback has restored and to the newest one. Empty if the drawn record
    /// would need more than that in the merge.
    Optional<Hotfix> hotfix(Schema restored, Schema newest) {
        Declaration owner = dice.pick(restored.declarations().stream()
                .filter(type -> type.role().isData() && newest.has(type.id()))
                .toList());
        Declaration later = newest.get(owner.id());
        boolean isMigrated = newest.migrations().stream()
                .filter(migration -> !restored.migrations().contains(migration))
                .flatMap(migration -> migration.former().closure(migration.root()))
                .anyMatch(type -> type.id() == owner.id());
        if (isMigrated || !later.removals().stream().allMatch(Declaration.Removal::isDeclared)) {
            return Optional.empty();
        }
        Member field = generator.field(Scalar.LONG).withInitial("0");
        Schema branch = restored.with(owner.adding(field));
        releasedForms.addAll(List.of(branch.storedForms(), newest.storedForms()));
        // The branch lacks the changes of the newest build, whose values it may be unable to read.
        return Optional.of(new Hotfix(
                new Change("a hotfix adds " + restored.sourceName(owner) + "." + field.name(), branch, Safety.BREAKING),
                new Change("merge the hotfix", newest.with(later.adding(field)), Safety.SAFE)));
    }

    /// A return to earlier types is a rollback, which Pando never refuses.
    private boolean isRevert(Schema released, Schema next) {
        return releasedForms.contains(next.storedForms()) && !next.storedForms().equals(released.storedForms());
    }

    private Change applyOne(Schema released, Schema schema) {
        try {
            return dice.pick(ALL).apply(new Draft(released, schema, dice, generator));
        } catch (Draft.NotApplicable _) {
            return applyOne(released, schema);
        }
    }
}
