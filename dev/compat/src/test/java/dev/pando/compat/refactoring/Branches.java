package dev.pando.compat.refactoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.compat.refactoring.Change.Safety;
import dev.pando.compat.refactoring.Schema.Migration;
import dev.pando.compat.refactoring.Type.Scalar;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Draws the builds that do not continue the newest one.
record Branches(Dice dice, TypeGenerator generator) {

    record Hotfix(Change branch, Change merge) {}

    /// Adds a field to an ancestor of the newest build, and merges that. The merge also gives the field to the former
    /// types of the migrations since the ancestor.
    Hotfix hotfix(Schema ancestor, Schema newest) {
        Declaration owner = dice.pick(ancestor.declarations().stream()
                .filter(type -> type.role().isData() && newest.has(type.id()))
                .toList());
        Member field = newField();
        UnaryOperator<Schema> fix = schema ->
                schema.has(owner.id()) ? schema.with(schema.get(owner.id()).adding(field)) : schema;
        Schema merged = fix.apply(newest)
                .withMigrations(newest.migrations().stream()
                        .map(migration -> ancestor.has(migration)
                                ? migration
                                : new Migration(migration.id(), migration.root(), fix.apply(migration.former()))));
        // Each other kind equals a logged one, and so must start whatever the newest build has stored.
        boolean mustStart = ancestor.typesOf(owner.kind()).equals(newest.typesOf(owner.kind()))
                && ancestor.migrationsOf(owner.kind()).equals(newest.migrationsOf(owner.kind()))
                && ancestor.kinds().equals(newest.kinds());
        return new Hotfix(
                new Change(
                        "a hotfix adds " + ancestor.sourceName(owner) + "." + field.name(),
                        fix.apply(ancestor),
                        mustStart ? Safety.SAFE : Safety.BREAKING),
                new Change("merge the hotfix", merged, Safety.SAFE));
    }

    /// A build that follows the advice to add a field to a record.
    record Advised(Change change, String type, String field) {

        /// Other changes may still be refused.
        void requireSolvedIn(String refusal) {
            assertThat(refusal)
                    .as("the refusal after adding %s.%s as advised", type, field)
                    .doesNotContain(
                            "no field `" + field + "`",
                            "lost `" + field + "`",
                            "`" + field + "` again",
                            type + " has the form from before a migration");
        }
    }

    /// Follows the advice to add a field of another branch, if a refusal gives it for a plain added field.
    static Optional<Advised> addMissingField(Change branch, Schema newest, String refusal) {
        Schema schema = branch.schema();
        return schema.declarations().stream()
                .filter(type -> newest.has(type.id()))
                .flatMap(type -> pastAndPresentFields(newest.get(type.id()))
                        .filter(field ->
                                field.initial().isPresent() && field.type().element() instanceof Scalar)
                        .flatMap(field -> adviceToAdd(field)
                                .matcher(refusal)
                                .results()
                                .map(line -> new Advised(
                                        new Change(
                                                "add the missing " + field.name(),
                                                schema.with(type.adding(field)),
                                                branch.safety()),
                                        line.group("type"),
                                        field.storedName()))))
                .findFirst();
    }

    private static Stream<Member> pastAndPresentFields(Declaration type) {
        return Stream.concat(type.members().stream(), type.removals().stream().map(Declaration.Removal::field));
    }

    private static Pattern adviceToAdd(Member field) {
        return Pattern.compile(
                "(?<type>\\S+) has (lost|no field) `" + field.storedName() + "`.*add the field to this build");
    }

    /// Successive attempts at one feature. Each has another new field in the same record, and lacks that of the attempt
    /// before.
    Function<Schema, Change> attempts(Schema base) {
        Declaration original = dice.pick(base.declarations().stream()
                .filter(type -> type.role().isData())
                .toList());
        return failed -> {
            Declaration owner = failed.get(original.id()).declaringRemovals(true);
            Optional<Member> abandoned = owner.members().stream()
                    .filter(field -> !original.members().contains(field))
                    .findFirst();
            Member field = newField();
            Declaration changed = abandoned
                    .map(gone -> owner.removing(gone, false))
                    .orElse(owner)
                    .adding(field);
            Schema schema = failed.with(changed);
            String description = "an attempt adds " + schema.sourceName(changed) + "." + field.name();
            return abandoned.isEmpty()
                    ? new Change(description, schema, Safety.SAFE)
                    : new Change(description, schema, MemberRefactorings.declareRemovals(schema, changed, Safety.SAFE));
        };
    }

    private Member newField() {
        return generator.field(Scalar.LONG).withInitial("0");
    }
}
