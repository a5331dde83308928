package dev.pando.core.internal.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The type of a field or of a whole value, as far as it decides about the bytes.
public sealed interface TypeRef {

    /// Follows the name of a type, with a number, if another type of its [Schema] has the same name.
    char DUPLICATE_MARK = '#';

    /// The [Container] around the type of a `@Nullable` field.
    String NULLABLE = "Nullable";

    /// A primitive or a JDK value with a tag of its own. A box has the name of its primitive.
    record Scalar(String name) implements TypeRef {
        public static final Scalar VOID = new Scalar("void");

        /// A type that is not declared, such as a type variable.
        public static final Scalar ANY = new Scalar("Object");
    }

    /// An `Optional`, a `List`, a `Set`, a `Map` or [#NULLABLE].
    record Container(String name, List<TypeRef> arguments) implements TypeRef {}

    /// One declared type, or the cases of a sealed one, whose own name is never stored.
    ///
    /// @param cases sorted keys of [Schema#declarations]
    record Named(List<String> cases) implements TypeRef {}

    /// The name under which the values of a declaration are stored.
    static String nameOf(String key) {
        int mark = key.indexOf(DUPLICATE_MARK);
        return mark < 0 ? key : key.substring(0, mark);
    }

    default boolean isNullable() {
        return this instanceof Container container && container.name().equals(NULLABLE);
    }

    /// The content of an `Optional` or a nullable type; empty for any other type.
    default Optional<TypeRef> optional() {
        return this instanceof Container(String name, List<TypeRef> arguments)
                        && (name.equals("Optional") || isNullable())
                ? Optional.of(arguments.getFirst())
                : Optional.empty();
    }

    /// The labels that a [Form] can have for a value of this type.
    default List<String> labels() {
        return switch (this) {
            case Scalar(String name) -> List.of(name);
            // Null has the bytes of an empty Optional.
            case Container nullable
            when isNullable() ->
                Stream.concat(Stream.of("Optional"), nullable.arguments().getFirst().labels().stream())
                        .toList();
            case Container(String name, List<TypeRef> arguments) -> {
                List<String> labels = new ArrayList<>(List.of(name));
                for (String first : arguments.getFirst().labels()) {
                    if (arguments.size() == 1) {
                        labels.add(Form.label(name, first));
                    } else {
                        arguments.getLast().labels().forEach(value -> labels.add(Form.label(name, first, value)));
                    }
                }
                yield labels;
            }
            case Named(List<String> cases) ->
                cases.stream().map(TypeRef::nameOf).toList();
        };
    }

    /// Whether this is a scalar of that name, or a container of such.
    default boolean holds(String scalar) {
        return this instanceof Container container
                ? container.arguments().stream().anyMatch(each -> each.holds(scalar))
                : equals(new Scalar(scalar));
    }
}
