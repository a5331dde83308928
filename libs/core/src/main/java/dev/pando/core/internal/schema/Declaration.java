package dev.pando.core.internal.schema;

import java.util.List;
import java.util.Optional;

/// The members of a named type.
public sealed interface Declaration {

    /// A record.
    ///
    /// @param fields sorted by name, unless the record is an id
    /// @param removed its sorted `@RemovedFields`
    /// @param isId see [Naming#isId]
    record Fields(List<Field> fields, List<String> removed, boolean isId) implements Declaration {

        public Optional<Field> field(String name) {
            return fields.stream().filter(field -> field.name().equals(name)).findFirst();
        }

        public List<String> names() {
            return fields.stream().map(Field::name).toList();
        }
    }

    /// An enum, with its constants in alphabetical order.
    record Constants(List<String> names) implements Declaration {}

    /// A class with a `ValueCodec`, or a type of Pando, whose changes are not the application's.
    record Opaque() implements Declaration {}

    /// A component of a record.
    ///
    /// @param literal its `@WireDefault`, in the normal spelling
    record Field(String name, TypeRef type, Optional<String> literal) {}
}
