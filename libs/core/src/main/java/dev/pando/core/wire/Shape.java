package dev.pando.core.wire;

import java.util.Optional;

/// The serializer of one declared type. Immutable once the codec is built.
interface Shape {

    /// Writes tag and value.
    void write(WireWriter out, Object value);

    /// Reads tag and value; refuses a value that does not fit the declared type.
    Object read(WireReader in);

    /// The value for a field that the sender did not have; empty if the field is mandatory.
    default Optional<Object> absent() {
        return Optional.empty();
    }
}
