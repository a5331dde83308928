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
            case Many many when many.style() != Many.Style.PAGE -> Optional.of("0");
            case Maybe maybe when maybe.style() != Maybe.Style.CHOICE -> Optional.of(Content.ABSENT);
            default -> Optional.empty();
        };
    }

    enum Scalar implements Type {
        INT,
        LONG,
        DECIMAL,
        BOOLEAN,
        TEXT,
        DATE,
        PERIOD,
        ZONE,
        CURRENCY,
        LOCALE
    }

    /// A [Declaration].
    record Declared(int id) implements Type {}

    /// The address of an entity.
    record Reference(int kind) implements Type {}

    /// A value that may be absent.
    record Maybe(Type element, Maybe.Style style) implements Type {
        enum Style {
            OPTIONAL,
            NULLABLE,
            CHOICE
        }
    }

    /// A list, or a map whose keys stand for the indexes.
    record Many(Type element, Many.Style style) implements Type {
        enum Style {
            LIST,
            PAGE,
            MAP,
            SORTED_MAP,
            ENUM_MAP
        }

        boolean isMap() {
            return style != Style.LIST && style != Style.PAGE;
        }
    }
}
