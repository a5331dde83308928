package dev.pando.core.internal.manifest;

import dev.pando.core.internal.schema.Declaration;
import dev.pando.core.internal.schema.Naming;
import dev.pando.core.internal.schema.Schema;
import dev.pando.core.internal.schema.TypeRef;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/// The parts of the sentences in which a [Change] describes itself.
final class Wording {

    private Wording() {}

    /// A type as source code spells it.
    static String type(String name) {
        return TypeRef.nameOf(name).replace('$', '.');
    }

    static String type(TypeRef type) {
        return switch (type) {
            case TypeRef.Scalar(String name) -> name;
            case TypeRef.Container nullable
            when type.isNullable() -> "@Nullable " + type(nullable.arguments().getFirst());
            case TypeRef.Container(String name, List<TypeRef> arguments) ->
                arguments.stream().map(Wording::type).collect(Collectors.joining(", ", name + "<", ">"));
            case TypeRef.Named(List<String> cases) ->
                cases.stream().map(Wording::type).collect(Collectors.joining(" or "));
        };
    }

    static String code(List<String> names, String conjunction) {
        return names.stream().map(name -> "`" + name + "`").collect(Collectors.joining(" " + conjunction + " "));
    }

    /// Suggests a `@WireName` if there is a successor, and then the alternative.
    static String renameOr(String former, List<String> successors, String alternative) {
        return successors.isEmpty()
                ? Character.toUpperCase(alternative.charAt(0)) + alternative.substring(1)
                : "If you have renamed it, write `@WireName(\"" + former + "\")` on " + code(successors, "or")
                        + ", which then gets the values of `" + type(former) + "`. Otherwise " + alternative;
    }

    static String retire(String name) {
        return "give it up with `builder.retire(\"" + type(name) + "\")`, which leaves its stored values unused";
    }

    static String addFromBranch(String member) {
        return "If it belongs to another branch or a later build, add the " + member
                + " to this build, which keeps them";
    }

    static String migration(Change.Role role) {
        return "a migration to `" + (role == Change.Role.STATE ? "migrations" : "messageMigrations") + "()`";
    }

    /// A valid `@WireDefault` for a field, if its type has literals.
    static Optional<String> wireDefault(Declaration.Field field, Schema schema) {
        return sample(field.type(), schema)
                .map(literal -> "`@WireDefault(\"" + literal + "\")` on `" + field.name() + "`");
    }

    private static Optional<String> sample(TypeRef type, Schema schema) {
        if (type instanceof TypeRef.Named(List<String> cases)) {
            Declaration declaration = schema.declaration(cases.getFirst());
            if (cases.size() > 1 || declaration instanceof Declaration.Fields) {
                return Optional.empty();
            }
            if (declaration instanceof Declaration.Constants(List<String> names)) {
                return names.stream().findFirst();
            }
        }
        return Optional.ofNullable(
                switch (Naming.WITHOUT_PACKAGE.canonical(type(type))) {
                    case "String", "URI" -> "";
                    case "BigInteger", "BigDecimal" -> "0";
                    case "Duration" -> "PT0S";
                    case "UUID" -> new UUID(0, 0).toString();
                    case "LocalDate" -> "1970-01-01";
                    case "LocalTime" -> "00:00";
                    case "LocalDateTime" -> "1970-01-01T00:00";
                    case "Instant", "OffsetDateTime", "ZonedDateTime" -> "1970-01-01T00:00:00Z";
                    case "OffsetTime" -> "00:00Z";
                    case "Year" -> "1970";
                    case "YearMonth" -> "1970-01";
                    case "MonthDay" -> "--01-01";
                    case "Period" -> "P0D";
                    case "ZoneId", "ZoneOffset" -> "Z";
                    case "Currency" -> "XXX";
                    case "Locale" -> "und";
                    default -> null;
                });
    }
}
