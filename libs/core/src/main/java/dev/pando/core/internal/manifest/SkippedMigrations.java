package dev.pando.core.internal.manifest;

import dev.pando.core.internal.schema.Declaration;
import dev.pando.core.internal.schema.Schema;
import dev.pando.core.internal.schema.TypeRef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the migrations of a version that would not run on the values for which they were written.
///
/// @param build has the reader
/// @param previous the version that has run last before the reader
public record SkippedMigrations(Version reader, Version previous, Manifest build) {

    private static final String RENAME =
            "Give each field that the migration changes a new name in today's record, or give that record a new name";

    /// For the values of one writer, if the reader is new.
    ///
    /// @param introduced the new versions of all kinds of the build
    public List<Change> of(Version writer, Collection<Version> introduced) {
        if (reader.isLegacy()) {
            return List.of();
        }
        List<Change> changes = new ArrayList<>();
        NestedMigration.candidates(introduced, reader, build)
                .filter(NestedMigration::isNew)
                .flatMap(migration -> migration.changesOf(writer))
                .forEach(changes::add);
        for (Root written : writer.roots()) {
            reader.section().migrations(written.role()).stream()
                    .filter(former -> reader.originOf(former, written).version().equals(reader))
                    .forEach(former -> neverRuns(writer, written, former).ifPresent(changes::add));
            if (reader.route(writer, written)
                    .migration()
                    .filter(former -> isDuplicate(former, written.role()))
                    .isPresent()) {
                changes.add(new Change(
                        written.scope(writer.section()),
                        Change.Effect.AMBIGUOUS,
                        Evidence.OfType.ANY_VALUE,
                        name(reader, written) + " has two migrations from one type",
                        "Combine them, because only one runs on a value"));
            } else if (reader.hasRoute(written) && isAmbiguous(writer, written)) {
                changes.add(new Change(
                        written.scope(writer.section()),
                        Change.Effect.AMBIGUOUS,
                        Evidence.OfType.ANY_VALUE,
                        name(reader, written) + " has values whose fields do not show which migration they need",
                        reader.route(writer, written).rivals().isEmpty()
                                ? RENAME
                                : "Add " + Wording.migration(written.role())
                                        + " whose former type has exactly the stored fields"));
            }
        }
        return changes;
    }

    /// Describes the migrations that cannot run, for a start that they do not prevent: they are logged already,
    /// or no stored value needs them.
    ///
    /// @param kinds all versions of the build
    public static Stream<String> warnings(Version reader, Collection<Version> kinds, Manifest build) {
        Stream<Change> nested =
                NestedMigration.candidates(kinds, reader, build).flatMap(NestedMigration::changesOfEarlierVersions);
        // The former type of one answer may well be today's type of another.
        Stream<Change> unchanged = reader.roots().stream()
                .filter(own -> own.role() != Change.Role.ANSWER
                        && own.migrationsIn(reader.section()).stream()
                                .anyMatch(former -> reader.equalsOwnType(former, own)
                                        && !hasOtherInput(reader, former, own.role())))
                .map(own -> fromTodaysType(reader, own));
        return Stream.concat(nested, unchanged)
                .map(change -> change.describe("Any earlier values stay unconverted"))
                .distinct();
    }

    /// Describes the migrations that release 0.5 has logged, and that skip values from before them.
    public static Stream<String> legacyWarnings(Version reader, Manifest build) {
        return reader.earlier().stream()
                .flatMap(writer -> writer.roots().stream()
                        .filter(written -> reader.section().migrations(written.role()).stream()
                                .map(former -> reader.originOf(former, written))
                                .anyMatch(origin -> origin.version().isLegacy()
                                        && writer.number() < origin.version().number()
                                        && skips(origin, writer, written, build))))
                .map(written -> name(reader, written)
                        + " has a migration that skips some or all earlier values, as it did in release 0.5."
                        + " Check those values, and correct them with a request")
                .distinct();
    }

    private static boolean skips(Version.Origin origin, Version writer, Root written, Manifest build) {
        Version first = origin.version();
        return !first.converts(writer, written)
                && (new SkippedMigrations(first, writer, build)
                                .neverRuns(writer, written, origin.former())
                                .isPresent()
                        || (first.route(writer, written).migration().isPresent()
                                && !new Fit(written.type(), written.typeIn(first.section())).isExact()));
    }

    private Optional<Change> neverRuns(Version writer, Root written, Schema former) {
        var fit = new Fit(written.type(), former);
        if (fit.isExact() && !hasOtherInput(reader, former, written.role())) {
            return Optional.of(fromTodaysType(reader, written));
        }
        if (fit.acceptsRoot() && wasInactive(former, writer, written)) {
            return Optional.of(new Change(
                    written.scope(writer.section()),
                    Change.Effect.RECONVERTS,
                    Evidence.OfType.ANY_VALUE,
                    name(reader, written)
                            + " has a migration that would begin to run, because its former type no longer"
                            + " equals today's",
                    "If it is obsolete, delete it, which leaves the values as they are. To convert all of"
                            + " them, first deploy the former types without it"));
        }
        return fit.vanished.stream()
                .filter(gone -> gone.owner().isEmpty())
                .flatMap(gone -> gone.successors().stream()
                        .filter(copy -> isMisnamed(
                                        copy,
                                        former.declaration(copy),
                                        written.type().declarations().get(gone.name()))
                                && !reader.converts(writer, written))
                        .map(copy -> new Change(
                                written.scope(writer.section()),
                                Change.Effect.REDEFINES,
                                gone.evidence(),
                                name(reader, written)
                                        + " has a migration that can never run, because no build has stored the type `"
                                        + copy + "`",
                                "Write `@WireName(\"" + gone.name()
                                        + "\")` on that former type, so that the migration converts these values. If"
                                        + " it is meant for other values, write `builder.retire(\""
                                        + Wording.type(copy) + "\")`, which leaves these unconverted")))
                .findFirst();
    }

    private static Change fromTodaysType(Version reader, Root written) {
        return new Change(
                written.scope(reader.section()),
                Change.Effect.REDEFINES,
                Evidence.OfType.ANY_VALUE,
                name(reader, written) + " has a migration that can never run, because its former type equals today's",
                RENAME + ". Wrap a plain value in a record. If the migration is obsolete, delete it");
    }

    /// Whether the previous version has had the migration, from its own type. Its values may be from either side.
    private boolean wasInactive(Schema former, Version writer, Root written) {
        return writer.equals(previous)
                && reader.closestIn(writer, former, written)
                        .filter(same ->
                                writer.equalsOwnType(same, written) && !hasOtherInput(writer, same, written.role()))
                        .isPresent();
    }

    /// Whether the former type was also that of a case or an answer whose type has changed.
    private static boolean hasOtherInput(Version reader, Schema former, Change.Role role) {
        return reader.earlier().stream()
                .flatMap(version -> version.roots().stream())
                .filter(root -> (root.role() == Change.Role.STATE) == (role == Change.Role.STATE))
                .anyMatch(root -> new Fit(root.type(), former).isExact()
                        && !new Fit(root.type(), root.typeIn(reader.section())).isExact());
    }

    private boolean isMisnamed(String name, Declaration copy, @Nullable Declaration stored) {
        return copy instanceof Declaration.Fields former
                && stored instanceof Declaration.Fields record
                && !former.fields().isEmpty()
                && former.names().equals(record.names())
                && !build.retires(name)
                && reader.earlier().stream()
                        .noneMatch(version -> version.section().declarations().containsKey(name));
    }

    /// Two branches may each have added one.
    private boolean isDuplicate(Schema former, Change.Role role) {
        return Collections.frequency(reader.section().migrations(role), former)
                > Math.max(1, Collections.frequency(previous.section().migrations(role), former));
    }

    /// Whether only the rows can show that the choice of a migration makes no difference.
    private boolean isAmbiguous(Version writer, Root written) {
        Version.Route route = reader.route(writer, written);
        var asToday = new Fit(written.type(), written.typeIn(reader.section()));
        boolean mayLookCurrent = asToday.acceptsRoot()
                && asToday.records.stream().limit(1).allMatch(record -> mayLookAlike(record, written));
        return !route.rivals().isEmpty()
                || route.migration()
                        .filter(former ->
                                reader.originOf(former, written).version().equals(reader)
                                        || (mayLookCurrent && !wasVerified(former, written)))
                        .isPresent();
    }

    private static boolean mayLookAlike(Fit.Records record, Root written) {
        return written.type().root() instanceof TypeRef.Container
                || (record.written().names().equals(record.read().names())
                        && record.written().fields().stream()
                                .noneMatch(field -> Collections.disjoint(
                                        field.type().labels(),
                                        record.read()
                                                .field(field.name())
                                                .orElseThrow()
                                                .type()
                                                .labels())));
    }

    private boolean wasVerified(Schema former, Root written) {
        Schema today = written.typeIn(reader.section());
        return reader.earlier().stream()
                .anyMatch(version ->
                        reader.counterpartIn(version, former, written).isPresent()
                                && new Fit(written.typeIn(version.section()), today).isExact());
    }

    private static String name(Version reader, Root root) {
        return root.type().root() instanceof TypeRef.Named
                ? Wording.type(root.type().root())
                : reader.section().name();
    }
}
