package dev.pando.compat.refactoring;

import java.util.Optional;

/// The type of a field.
sealed interface Type {

    /// The type of the elements of a container, and otherwise this type.
    default Type element() {
        return this;
    }

    /// The value that Pando gives a missing field without `@WireDefault`, as text of a [Content].
    default Optional<String> implicitDefault() {
        return switch (this) {
            case Scalar.INT, Scalar.LONG -> Optional.of("0");
            case Scalar.BOOLEAN -> Optional.of("false");
            case Many _ -> Optional.of("0");
            case Maybe _ -> Optional.of(Content.ABSENT);
            default -> Optional.empty();
        };
    }

    enum Scalar implements Type {
        INT,
        LONG,
        DECIMAL,
        BOOLEAN,
        TEXT,
        DATE
    }

    /// A [Declaration].
    record Declared(int id) implements Type {}

    /// The address of an entity.
    record Reference(int kind) implements Type {}

    /// An `Optional`.
    record Maybe(Type element) implements Type {}

    /// A `List`, or a `Map` whose keys are the indexes.
    record Many(Type element, boolean isMap) implements Type {}
}
