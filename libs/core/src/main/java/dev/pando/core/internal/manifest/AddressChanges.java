package dev.pando.core.internal.manifest;

import dev.pando.core.internal.schema.Declaration;
import dev.pando.core.internal.schema.TypeRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the changes after which a request would reach another entity: those of ids and of kinds.
public final class AddressChanges {

    private static final int LINES_PER_DIFFERENCE = 5;

    private AddressChanges() {}

    static List<Change> ofId(Section writer, Section reader, Manifest readerBuild) {
        String changed =
                writer.name() + " has changed its id from " + describe(writer.id()) + " to " + describe(reader.id());
        if (writer.owner() != reader.owner()) {
            return List.of(change(
                    writer,
                    Change.Effect.REDEFINES,
                    writer.name() + " has changed between `Entity` and `RegionalEntity`",
                    undoOrNewKind(writer)));
        }
        if (!Fit.isOnlyRenamed(names(writer.id()), names(reader.id()))) {
            return List.of(change(writer, Change.Effect.REDEFINES, changed, undoOrNewKind(writer)));
        }
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < writer.id().size(); i++) {
            Section.IdComponent from = writer.id().get(i);
            Section.IdComponent to = reader.id().get(i);
            if (from.type().equals(to.type())) {
                List<String> successors = Fit.without(to.constants(), from.constants());
                for (String lost : Fit.without(from.constants(), to.constants())) {
                    String name = writer.name() + "$" + lost;
                    if (!readerBuild.retires(name)) {
                        changes.add(change(
                                writer,
                                Change.Effect.FAILS,
                                writer.name() + " has lost the constant `" + lost + "` in its id",
                                Wording.renameOr(lost, successors, "restore it, or " + Wording.retire(name)) + ". "
                                        + Wording.addFromBranch("constant")));
                    }
                }
            } else if (!to.type().equals("String")
                    && !(from.type().equals("int") && to.type().equals("long"))) {
                changes.add(change(writer, Change.Effect.FAILS, changed, undoOrNewKind(writer)));
            }
        }
        return changes;
    }

    /// The names of the kinds that only `after` has.
    public static List<String> added(Manifest before, Manifest after) {
        return Fit.without(
                List.copyOf(after.sections().keySet()), before.sections().keySet());
    }

    /// The kinds of `after` that are new, and have the shape of a vanished one.
    public static List<String> successors(Section vanished, Manifest before, Manifest after) {
        return after.sections().values().stream()
                .filter(added -> !before.sections().containsKey(added.name())
                        && (hasTypesOf(vanished, added) || hasFieldsOf(vanished, added)))
                .map(Section::name)
                .toList();
    }

    private static boolean hasTypesOf(Section vanished, Section added) {
        // An IDE renames `AccountState` along with `Account`. The longer name may contain the other.
        String names = Stream.of(vanished.name(), added.name())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return hasMostOf(
                outline(vanished).map(line -> line.replaceAll(names, "*")).toList(),
                outline(added).map(line -> line.replaceAll(names, "*")).toList());
    }

    /// Recognizes a kind whose requests and state were renamed along with it.
    private static boolean hasFieldsOf(Section vanished, Section added) {
        return types(vanished.id()).equals(types(added.id()))
                && vanished.state()
                        .map(AddressChanges::withoutNames)
                        .equals(added.state().map(AddressChanges::withoutNames))
                && hasMostOf(fields(vanished), fields(added));
    }

    /// The same commit may also add members or change a few, so not all lines must match.
    private static boolean hasMostOf(List<String> vanished, List<String> added) {
        return !vanished.isEmpty() && Fit.without(vanished, added).size() * LINES_PER_DIFFERENCE <= vanished.size();
    }

    private static List<String> fields(Section kind) {
        return kind.declarations().values().stream()
                .flatMap(type -> type instanceof Declaration.Fields record && !record.isId()
                        ? record.fields().stream()
                        : Stream.empty())
                .map(field -> field.name() + " " + withoutNames(field.type()))
                .toList();
    }

    private static String withoutNames(TypeRef type) {
        return switch (type) {
            case TypeRef.Scalar scalar -> scalar.name();
            case TypeRef.Container container -> container.name();
            case TypeRef.Named _ -> "*";
        };
    }

    private static Stream<String> outline(Section kind) {
        return Stream.of(
                        Stream.of(
                                "id " + types(kind.id()),
                                "state " + kind.state().map(ManifestText::type)),
                        kind.messages().stream()
                                .map(message ->
                                        ManifestText.type(message.type()) + ManifestText.type(message.answer())),
                        kind.declarations().entrySet().stream()
                                .flatMap(type -> type.getValue() instanceof Declaration.Fields record
                                        ? record.fields().stream()
                                                .map(field -> type.getKey() + " " + field.name() + " "
                                                        + ManifestText.type(field.type()))
                                        : Stream.of(type.getKey())))
                .flatMap(lines -> lines);
    }

    /// The change for a kind that a build no longer has.
    public static Change ofKind(Section vanished, List<String> successors) {
        String gained = successors.isEmpty() ? "" : ", and " + String.join(" and ", successors) + " is new";
        return change(
                vanished,
                Change.Effect.REDEFINES,
                vanished.name() + " is missing" + gained,
                Wording.renameOr(vanished.name(), successors, Wording.retire(vanished.name())));
    }

    static String undoOrNewKind(Section writer) {
        return "Undo that. To start empty instead, give the class another kind, and write `builder.retire(\""
                + writer.name() + "\")`";
    }

    private static Change change(Section writer, Change.Effect effect, String problem, String remedy) {
        return new Change(
                new Change.Scope(writer.name(), Change.Role.ID, List.of(), true),
                effect,
                Evidence.OfType.ANY_VALUE,
                problem,
                remedy);
    }

    private static List<String> names(List<Section.IdComponent> id) {
        return id.stream().map(Section.IdComponent::name).toList();
    }

    private static List<String> types(List<Section.IdComponent> id) {
        return id.stream().map(Section.IdComponent::type).toList();
    }

    private static String describe(List<Section.IdComponent> id) {
        return id.stream().map(part -> part.type() + " " + part.name()).collect(Collectors.joining(", ", "(", ")"));
    }
}
