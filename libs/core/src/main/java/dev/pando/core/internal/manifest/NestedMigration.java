package dev.pando.core.internal.manifest;

import dev.pando.core.internal.schema.Declaration;
import dev.pando.core.internal.schema.Schema;
import dev.pando.core.internal.schema.TypeRef;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the values of one kind that have a migrated record inside them. A migration converts only whole values of
/// its own kind, so the reader would take such a part as it is: 700 cents as 700 euros.
///
/// @param former the former type, with the role of the list that declares the migration
/// @param owner declares the migration
/// @param reader the owner, or any other kind of its build
record NestedMigration(Root former, Version owner, Version reader, Manifest build) {

    static Stream<NestedMigration> candidates(Collection<Version> owners, Version reader, Manifest build) {
        return owners.stream()
                .flatMap(owner -> Stream.of(Change.Role.STATE, Change.Role.MESSAGE)
                        .flatMap(role -> owner.section().migrations(role).stream()
                                .map(former -> new NestedMigration(new Root(role, "", former), owner, reader, build))));
    }

    /// Whether no earlier version of its owner has the migration.
    boolean isNew() {
        return origin().equals(owner);
    }

    private Version origin() {
        return owner.originOf(former.type(), former).version();
    }

    private boolean isOwn() {
        return owner.equals(reader);
    }

    /// For the versions before the migration. If the log has none, today's types stand in for them, unless they
    /// have only wrapped the former type. In another kind, these are the versions with the former fields.
    Stream<Change> changesOfEarlierVersions() {
        if (!isOwn()) {
            return reader.earlier().stream()
                    .filter(writer -> retypedIn(writer.section().declarations()).isEmpty())
                    .flatMap(this::changesOf);
        }
        List<Version> writers = origin().earlier();
        return writers.isEmpty() && !isUnchanged()
                ? changesOf(reader)
                : writers.stream().flatMap(this::changesOf);
    }

    Stream<Change> changesOf(Version writer) {
        Set<String> migrated = namesOfParts(former.type()).collect(Collectors.toCollection(LinkedHashSet::new));
        return writer.roots().stream()
                .filter(written ->
                        namesOfParts(written.type()).anyMatch(migrated::contains) && !(isOwn() && takes(written)))
                .flatMap(written -> skippedParts(writer, written).map(part -> change(writer, written, part)));
    }

    private boolean isFormer(String key) {
        return keysOf(former.type().root()).map(TypeRef::nameOf).anyMatch(TypeRef.nameOf(key)::equals);
    }

    private boolean takes(Root whole) {
        return (whole.role() == Change.Role.STATE) == (former.role() == Change.Role.STATE)
                && new Fit(whole.type(), former.type()).acceptsRoot();
    }

    private Stream<String> skippedParts(Version writer, Root written) {
        var asToday = new Fit(written.type(), written.typeIn(reader.section()));
        if (!asToday.acceptsRoot() || isJobMigratedByOtherKind(writer, written)) {
            return Stream.empty();
        }
        // The former type of an older migration may share the part with today's types, and so change with them.
        Optional<Schema> ofWhole = reader.route(writer, written).migration();
        if (ofWhole.isPresent()) {
            return retypedParts(new Fit(written.type(), ofWhole.get()));
        }
        // A migration that runs on other values may be meant only for those.
        return isOwn() && !canRun() ? namesOfParts(written.type()).filter(this::isFormer) : retypedParts(asToday);
    }

    /// The records in which a reading changes the type of a field by itself, where the migration would.
    private Stream<String> retypedParts(Fit reading) {
        Set<Fit.Slot> retyped = reading.retyped();
        // A value that only becomes optional keeps its meaning.
        reading.widened.stream()
                .filter(field -> field.read().optional().equals(Optional.of(field.written())))
                .forEach(field -> retyped.remove(field.slot()));
        retyped.retainAll(retypedIn(reading.read.declarations()));
        return retyped.stream().map(Fit.Slot::type).distinct();
    }

    /// The fields of the former type, at any depth, that have another type in some declarations.
    @SuppressWarnings("JdkObsolete") // the type that Schema takes
    private Set<Fit.Slot> retypedIn(SortedMap<String, Declaration> others) {
        return steps(partsOf(former.type()).stream(), others)
                .flatMap(step -> step.retyped().stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private boolean canRun() {
        return Stream.concat(reader.earlier().stream(), Stream.of(reader))
                        .flatMap(version -> version.roots().stream())
                        .anyMatch(this::takes)
                || otherKinds().anyMatch(kind -> isJobOf(kind, former));
    }

    /// Any entity may start a job, so the migrations of all apply to it.
    private boolean isJobMigratedByOtherKind(Version writer, Root written) {
        return isJobOf(writer.section(), written)
                && otherKinds().anyMatch(kind -> !written.migrationsIn(kind).isEmpty());
    }

    private Stream<Section> otherKinds() {
        return build.sections().values().stream()
                .filter(kind -> !kind.name().equals(reader.section().name()));
    }

    private static boolean isJobOf(Section kind, Root root) {
        return root.role() == Change.Role.MESSAGE
                && kind.messages().stream()
                        .anyMatch(message -> message.isJob()
                                && message.type().equals(root.type().root()));
    }

    private boolean isUnchanged() {
        List<Fit> steps = steps(keysOf(former.type().root()), reader.section().declarations())
                .toList();
        return !steps.isEmpty() && steps.stream().allMatch(Fit::isExact);
    }

    /// From parts of the former type to each declaration of the same name.
    @SuppressWarnings("JdkObsolete") // the type that Schema takes
    private Stream<Fit> steps(Stream<String> keys, SortedMap<String, Declaration> later) {
        return keys.filter(later::containsKey)
                .map(key -> new TypeRef.Named(List.of(key)))
                .map(type -> new Fit(new Schema(type, former.type().declarations()), new Schema(type, later)));
    }

    private Change change(Version writer, Root written, String part) {
        String name = Wording.type(written.type().root());
        String subject = isFormer(part)
                ? Wording.type(part) + " has a migration that"
                : Wording.type(part) + " changes in a migration of "
                        + Wording.type(former.type().root()) + " that";
        return new Change(
                written.scope(writer.section()),
                Change.Effect.REDEFINES,
                new Evidence.OfType(part),
                subject + " can never run on the "
                        + written.role().name().toLowerCase(Locale.ROOT) + " " + name
                        + ", because it converts only whole "
                        + (former.role() == Change.Role.STATE ? "states" : "messages, jobs and answers")
                        + (isOwn() ? "" : " of " + owner.section().name()),
                remedy(written, part)
                        + (isFormer(part)
                                ? ""
                                : ". If its values keep their meaning, use today's " + Wording.type(part)
                                        + " in the former type instead")
                        + (!isOwn() || canRun()
                                ? ""
                                : ". Delete the migration that cannot run, unless another database needs it"));
    }

    private String remedy(Root written, String part) {
        TypeRef whole = written.type().root();
        String name = Wording.type(whole);
        if (!canBeFormerType(whole)) {
            return "No migration can take " + name + ". Keep the former fields of " + Wording.type(part)
                    + ", add an `Optional` field for each converted value, and convert in your code while it is empty";
        }
        String copy = whole instanceof TypeRef.Named
                ? "a copy of the former " + name + " with `@WireName(\""
                        + whole.labels().getFirst() + "\")`"
                : "the whole former " + name;
        return "Add " + Wording.migration(written.role())
                + (isOwn() ? "" : " of " + reader.section().name()) + " from " + copy
                + (whole.labels().contains(part) ? "" : ", which holds the former " + Wording.type(part))
                + (isUnchanged() ? ". Give each field that it changes a new name in today's record" : "");
    }

    /// `StateMigration` takes a class, or a list, set or map of classes.
    private static boolean canBeFormerType(TypeRef type) {
        return !(type instanceof TypeRef.Container container)
                || (type.optional().isEmpty()
                        && container.arguments().stream().noneMatch(TypeRef.Container.class::isInstance));
    }

    private static Stream<String> namesOfParts(Schema whole) {
        return partsOf(whole).stream().map(TypeRef::nameOf);
    }

    /// The declared types in a value at any depth, and its own.
    private static Set<String> partsOf(Schema whole) {
        Set<String> parts = new TreeSet<>();
        addParts(whole.root(), whole, parts);
        return parts;
    }

    private static void addParts(TypeRef type, Schema whole, Set<String> parts) {
        keysOf(type).forEach(key -> {
            if (parts.add(key) && whole.declaration(key) instanceof Declaration.Fields record) {
                record.fields().forEach(field -> addParts(field.type(), whole, parts));
            }
        });
    }

    private static Stream<String> keysOf(TypeRef type) {
        return switch (type) {
            case TypeRef.Scalar _ -> Stream.empty();
            case TypeRef.Container container -> container.arguments().stream().flatMap(NestedMigration::keysOf);
            case TypeRef.Named named -> named.cases().stream();
        };
    }
}
