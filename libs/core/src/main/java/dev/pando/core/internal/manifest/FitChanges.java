package dev.pando.core.internal.manifest;

import dev.pando.core.internal.schema.Declaration;
import dev.pando.core.internal.schema.TypeRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Turns the differences that a [Fit] has found into [Change]s.
final class FitChanges {

    /// The remedies that differ between entities and workers.
    ///
    /// @param conversion what to add for converting a value
    /// @param removal what to do about a type or constant that is gone
    /// @param otherBranch what to do about a field that only another build has
    record Advice(String conversion, Function<Fit.Vanished, String> removal, Function<Fit.Slot, String> otherBranch) {
        static final String ADD_FIELD = "add the field to this build, which keeps them";

        static Advice ofWorkers(String conversion) {
            return new Advice(conversion, _ -> "put it back", _ -> ADD_FIELD);
        }
    }

    private final Fit fit;
    private final Change.Scope scope;
    private final String subject;
    private final Manifest reader;
    private final Advice advice;
    private final List<Change> changes = new ArrayList<>();

    /// @param subject names the whole value in a sentence
    FitChanges(Fit fit, Change.Scope scope, String subject, Manifest reader, Advice advice) {
        this.fit = fit;
        this.scope = scope;
        this.subject = subject;
        this.reader = reader;
        this.advice = advice;
    }

    /// For a value that the reader takes as today's type.
    List<Change> ofTodaysType(Renames renames) {
        fit.records.forEach(this::addGainedFields);
        fit.records.forEach(record -> addChangedDefaults(record, ""));
        fit.lost.forEach(lost -> addLost(
                lost,
                fit.gained.stream()
                        .filter(gained -> renames.areRelated(lost.slot(), gained.slot()))
                        .toList()));
        addFailures();
        return changes;
    }

    /// For a value that the reader takes as the former type of a migration.
    List<Change> ofMigration() {
        fit.records.forEach(record -> addChangedDefaults(record, " in its migration"));
        for (Fit.Unpaired lost : fit.lost) {
            add(
                    Change.Effect.FAILS,
                    has(lost.slot()),
                    Wording.type(lost.slot().type()) + " has a migration that would lose `"
                            + lost.slot().name() + "`",
                    "Add that field to the migration's former record, or write " + removedFields(lost)
                            + " on it, which erases its values");
        }
        addFailures();
        if (scope.isWritten()) {
            add(
                    Change.Effect.UNCERTAIN,
                    Evidence.OfType.ANY_VALUE,
                    subject + " has a migration that fails",
                    "Correct the migration");
        }
        return changes;
    }

    private void addLost(Fit.Unpaired lost, List<Fit.Unpaired> related) {
        Fit.Slot slot = lost.slot();
        String type = Wording.type(slot.type());
        List<Fit.Unpaired> beside = related.stream()
                .filter(other -> other.slot().type().equals(slot.type()))
                .toList();
        String remove = "write " + removedFields(lost) + " on the record, which erases its values";
        String keep = ". If it belongs to another branch or a later build, "
                + advice.otherBranch().apply(slot);
        String convert = "To keep its values, add " + advice.conversion() + ". Otherwise " + remove;
        if (related.isEmpty()) {
            add(
                    Change.Effect.SKIPS,
                    has(slot),
                    type + " has no field `" + slot.name() + "`",
                    "If you have removed it, " + remove + keep + ". If you have moved it, add " + advice.conversion());
        } else if (beside.isEmpty()) {
            add(
                    Change.Effect.MISREADS,
                    has(slot),
                    type + " has lost `" + slot.name()
                            + (related.getFirst().slot().name().equals(slot.name())
                                    ? "` to "
                                            + Wording.type(
                                                    related.getFirst().slot().type())
                                    : "`, and " + describe(related.getFirst().slot()) + " is new"),
                    convert + keep);
        }
        // An idle value has neither field, and would change from one default to the other.
        if (lost.field().literal().isPresent()
                && related.stream().noneMatch(gained -> haveSameDefault(lost.field(), gained.field()))) {
            related.forEach(gained -> addRedefined(
                    lacks(gained.slot()), type + " has lost `" + slot.name() + "` with its default", convert + keep));
        }
        List<String> successors = names(beside.stream().filter(other -> fit.couldRead(other, lost)));
        String unit = "If its unit has changed, add " + advice.conversion() + ". ";
        for (Fit.Unpaired gained : beside) {
            add(
                    Change.Effect.MISREADS,
                    new Evidence.Both(has(slot), lacks(gained.slot())),
                    type + " has lost `" + slot.name() + "` and gained " + Wording.code(names(beside.stream()), "and"),
                    successors.isEmpty()
                            ? convert + keep
                            : chainedRename(lost) + unit + Wording.renameOr(slot.name(), successors, remove) + keep);
        }
    }

    /// After `amount` becomes `net` and `total` becomes `amount`, the types look as if `total` had become `net`. The
    /// remedy for that would swap the two values.
    private String chainedRename(Fit.Unpaired lost) {
        String type = lost.slot().type();
        List<String> kept = names(fit.records.stream()
                .filter(record -> record.type().equals(type))
                .flatMap(record -> record.read().fields().stream()
                        .filter(field -> record.written().field(field.name()).isPresent()))
                .map(field -> new Fit.Unpaired(new Fit.Slot(type, field.name()), field))
                .filter(other -> fit.couldRead(other, lost))
                .distinct());
        return kept.isEmpty()
                ? ""
                : "If `" + lost.slot().name() + "` is now called " + Wording.code(kept, "or")
                        + ", give each renamed field a `@WireName` with its own former name, and ignore the rest of"
                        + " this advice. ";
    }

    private void addFailures() {
        String migration = "add " + advice.conversion();
        for (Fit.Unpaired gained : fit.gained) {
            if (!Fit.hasDefault(gained.field())) {
                add(
                        Change.Effect.FAILS,
                        lacks(gained.slot()),
                        Wording.type(gained.slot().type()) + " has gained `"
                                + gained.slot().name() + "`, which has no default",
                        Wording.wireDefault(gained.field(), fit.read)
                                .map(annotation -> "If it is a new field, write " + annotation
                                        + ", with the value for existing data")
                                .orElse("If it is a new field, make it an `Optional`, or " + migration));
            }
        }
        fit.narrowed.forEach(field -> add(
                Change.Effect.FAILS,
                field.evidence(),
                retyped(field),
                field.written().equals(TypeRef.Scalar.VOID) || field.read().equals(TypeRef.Scalar.VOID)
                        ? "No migration converts from or to `Void`. Restore the type and add a new request for the new"
                                + " answer, or stop all nodes before this deploy"
                        : "Restore the type, or " + migration));
        addMergedKeys(migration);
        for (Fit.Retyped field : fit.widened) {
            if ((field.written().holds("float") || field.written().holds("double"))
                    && field.read().holds("BigDecimal")) {
                changes.add(new Change(
                        scope,
                        Change.Effect.UNCERTAIN,
                        field.evidence(),
                        retyped(field),
                        "For values that are not finite, " + migration));
            }
        }
        fit.vanished.forEach(gone -> addVanished(gone, migration));
    }

    private void addMergedKeys(String migration) {
        String remedy = "Restore it, or " + migration + " that combines such entries";
        for (Fit.Unpaired field :
                Stream.concat(fit.removed.stream(), fit.lost.stream()).toList()) {
            if (fit.isInKey(field.slot().type())) {
                // An undeclared one is the reverse of an added field, which stays a safe change.
                changes.add(new Change(
                        fit.removed.contains(field) ? scope : scope.onlyStored(),
                        Change.Effect.MERGES,
                        has(field.slot()),
                        Wording.type(field.slot().type()) + " has lost `"
                                + field.slot().name()
                                + "`, so that keys of a map or elements of a set can become equal",
                        remedy));
            }
        }
        // 1.0 and 1.00 differ only as decimals.
        fit.narrowed.stream()
                .filter(field -> field.written().holds("BigDecimal"))
                .forEach(field -> changes.add(new Change(
                        scope.onlyStored(),
                        Change.Effect.MERGES,
                        field.evidence(),
                        retyped(field),
                        "Restore the type, or " + migration)));
    }

    private void addVanished(Fit.Vanished gone, String migration) {
        String name = gone.fullName();
        if (!reader.retires(name)) {
            add(
                    Change.Effect.FAILS,
                    gone.evidence(),
                    gone.owner()
                            .map(owner -> Wording.type(owner) + " has lost the constant `" + gone.name() + "`")
                            .orElse(Wording.type(name) + " is missing"
                                    + (gone.slot().equals(Fit.Slot.ROOT) ? "" : " from " + describe(gone.slot()))),
                    Wording.renameOr(
                            gone.name(),
                            gone.successors().stream().map(Wording::type).toList(),
                            migration + ", or " + advice.removal().apply(gone)));
        }
    }

    private void addGainedFields(Fit.Records record) {
        String type = Wording.type(record.type());
        for (Declaration.Field field : record.read().fields()) {
            var slot = new Fit.Slot(record.type(), field.name());
            Optional<Declaration.Field> former = record.written().field(field.name());
            if (record.written().removed().contains(field.name())) {
                addRedefined(
                        has(slot),
                        type + " has `" + field.name() + "` again, which would bring removed values back",
                        "Keep it in `@RemovedFields`, and write `@WireName(\"" + field.name() + "2\")` on `"
                                + field.name() + "`, which then starts with its default");
            } else if (former.isEmpty()
                    && record.read().isId()
                    && field.literal().isEmpty()
                    && Fit.hasDefault(field)) {
                add(
                        Change.Effect.MISREADS,
                        lacks(slot),
                        type + " is an id, and has gained `" + field.name() + "`",
                        "Restore its components, or add " + advice.conversion());
            }
        }
    }

    /// Rows from before the first manifest can lack any field that has had a default.
    private void addChangedDefaults(Fit.Records record, String where) {
        for (Declaration.Field field : record.read().fields()) {
            record.written().field(field.name()).filter(Fit::hasDefault).ifPresent(former -> {
                Evidence evidence = new Evidence.Lacks(record.type(), field.name());
                String problem =
                        Wording.type(record.type()) + " has changed the default of `" + field.name() + "`" + where;
                if (!haveSameDefault(former, field)) {
                    String restore = former.literal()
                            .map(literal -> "write `@WireDefault(\"" + literal + "\")` on `")
                            .orElse(
                                    field.literal().isPresent()
                                            ? "remove the `@WireDefault` of `"
                                            : "restore the type of `");
                    addRedefined(evidence, problem, "Until `pando.migrate` has run, " + restore + field.name() + "`");
                } else if (!Fit.hasDefault(field)) {
                    String remedy = Wording.wireDefault(field, fit.read)
                            .map(annotation -> "Write " + annotation)
                            .orElse("Restore its type");
                    changes.add(new Change(scope.onlyStored(), Change.Effect.UNCERTAIN, evidence, problem, remedy));
                }
            });
        }
    }

    /// A number is spelled differently once it is widened, and a primitive's default is zero anyway. That of a nullable
    /// field is not.
    private static boolean haveSameDefault(Declaration.Field former, Declaration.Field field) {
        boolean becomesNull = field.type().isNullable()
                && field.literal().isEmpty()
                && former.type().optional().isEmpty();
        if (becomesNull) {
            return false;
        }
        return former.literal().equals(field.literal()) || normalDefault(former).equals(normalDefault(field));
    }

    private static Optional<String> normalDefault(Declaration.Field field) {
        if (field.type().holds("String")) {
            return field.literal();
        }
        String zero = field.type().holds("boolean") ? "false" : "0";
        return field.literal()
                .map(literal -> literal.replaceFirst("\\.0$", ""))
                .or(() ->
                        Optional.of(zero).filter(_ -> field.type() instanceof TypeRef.Scalar && Fit.hasDefault(field)));
    }

    private String retyped(Fit.Retyped field) {
        return describe(field.slot()) + " has changed from " + Wording.type(field.written()) + " to "
                + Wording.type(field.read());
    }

    private String describe(Fit.Slot slot) {
        return slot.equals(Fit.Slot.ROOT) ? subject : Wording.type(slot.type()) + "." + slot.name();
    }

    private void addRedefined(Evidence evidence, String problem, String remedy) {
        changes.add(new Change(scope.onlyStored(), Change.Effect.REDEFINES, evidence, problem, remedy));
    }

    private void add(Change.Effect effect, Evidence evidence, String problem, String remedy) {
        changes.add(new Change(scope, effect, evidence, problem, remedy));
    }

    private static List<String> names(Stream<Fit.Unpaired> fields) {
        return fields.map(each -> each.slot().name()).toList();
    }

    private static String removedFields(Fit.Unpaired lost) {
        return "`@RemovedFields(\"" + lost.slot().name() + "\")`";
    }

    static Evidence has(Fit.Slot slot) {
        return new Evidence.Has(slot.type(), slot.name());
    }

    static Evidence lacks(Fit.Slot slot) {
        return new Evidence.Lacks(slot.type(), slot.name());
    }
}
