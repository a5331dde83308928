package dev.pando.core.internal.manifest;

import dev.pando.core.internal.schema.Declaration;
import dev.pando.core.internal.schema.Schema;
import dev.pando.core.internal.schema.TypeRef;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The text of a [Manifest], in the database and in a project's file. This is the stored format "manifest 1". A
/// build's hash is that of this text, so a later release must write the same text for the same types.
///
/// ```text
/// format 1
///
/// entity Account Account
///   id id String
///   state [Account$State]
///   request [Account$Add] long
///   record Account$Add
///     field cents long
///   record Account$State
///     field currency String = EUR
///     field history List<long>
/// ```
///
/// The declarations after a migration's line are those of its former type.
public final class ManifestText {

    static final String FORMAT = "format 1";
    private static final Pattern SPECIAL = Pattern.compile("[^\\p{L}\\p{N}$_.:#+/-]");

    private static final Pattern ESCAPED = Pattern.compile("%.{0,4}");
    /// Stands for an empty name, which would be no word.
    private static final String EMPTY = "\"\"";

    private final StringBuilder text = new StringBuilder();

    private ManifestText() {}

    public static String write(Manifest manifest) {
        var out = new ManifestText();
        out.line(FORMAT);
        manifest.retired().forEach(name -> out.line("retired", escape(name)));
        manifest.sections().values().forEach(out::section);
        return out.text.toString();
    }

    /// Parses a manifest. It ignores indentation, blank lines, and lines that begin with `#`.
    ///
    /// @throws IllegalArgumentException that names the invalid line
    public static Manifest read(String text) {
        return new ManifestParser(text).manifest();
    }

    private void section(Section section) {
        line("\n" + keyword(section.owner()), escape(section.name()), escape(section.className()));
        section.id().forEach(part -> line("  id", escape(part.name()), part.type() + words(part.constants())));
        section.state().ifPresent(state -> line("  state", type(state)));
        for (Section.Message message : section.messages()) {
            line(message.isJob() ? "  job" : "  request", type(message.type()), type(message.answer()));
        }
        declarations("  ", section.declarations());
        section.stateMigrations().forEach(former -> migration("state-migration", former));
        section.messageMigrations().forEach(former -> migration("message-migration", former));
    }

    static String keyword(Section.Owner owner) {
        return owner.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Gives migrations an order that does not depend on the source code.
    public static String sortKey(Schema former) {
        var out = new ManifestText();
        out.migration("", former);
        return out.text.toString();
    }

    private void migration(String keyword, Schema former) {
        line("  " + keyword, type(former.root()));
        declarations("    ", former.declarations());
    }

    private void declarations(String indent, SortedMap<String, Declaration> declarations) {
        declarations.forEach((name, declaration) -> {
            switch (declaration) {
                case Declaration.Opaque _ -> line(indent + "value", escape(name));
                case Declaration.Constants(List<String> names) -> line(indent + "enum", escape(name) + words(names));
                case Declaration.Fields record -> {
                    line(indent + (record.isId() ? "id-record" : "record"), escape(name));
                    for (Declaration.Field field : record.fields()) {
                        String literal = field.literal()
                                .map(value -> " = " + escape(value))
                                .orElse("");
                        line(indent + "  field", escape(field.name()), type(field.type()) + literal);
                    }
                    record.removed().forEach(removed -> line(indent + "  removed", escape(removed)));
                }
            }
        });
    }

    static String type(TypeRef type) {
        return switch (type) {
            case TypeRef.Scalar(String name) -> name;
            case TypeRef.Container(String name, List<TypeRef> arguments) ->
                arguments.stream().map(ManifestText::type).collect(Collectors.joining(",", name + "<", ">"));
            case TypeRef.Named(List<String> cases) ->
                cases.stream().map(ManifestText::escape).collect(Collectors.joining("|", "[", "]"));
        };
    }

    private void line(String... words) {
        text.append(String.join(" ", words)).append('\n');
    }

    private static String words(List<String> names) {
        return names.stream().map(name -> " " + escape(name)).collect(Collectors.joining());
    }

    private static String escape(String name) {
        return name.isEmpty()
                ? EMPTY
                : SPECIAL.matcher(name)
                        .replaceAll(special -> special.group()
                                .chars()
                                .mapToObj(unit -> "%" + HexFormat.of().toHexDigits((char) unit))
                                .collect(Collectors.joining()));
    }

    static String unescape(String word) {
        return word.equals(EMPTY)
                ? ""
                : ESCAPED.matcher(word)
                        .replaceAll(unit -> Matcher.quoteReplacement(
                                String.valueOf((char) HexFormat.fromHexDigits(unit.group(), 1, 5))));
    }
}
