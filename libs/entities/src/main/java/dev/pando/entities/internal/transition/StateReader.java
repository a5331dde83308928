package dev.pando.entities.internal.transition;

import dev.pando.Entity;
import dev.pando.core.wire.StateFormat;
import dev.pando.entities.internal.base.Kind;

/// Reads the stored states of entities.
@FunctionalInterface
public interface StateReader {

    /// Reads a state whole, or throws.
    ///
    /// @param format remembers the fields that this build does not know
    Object state(Kind kind, Entity<?, ?> entity, StateFormat<Object> format, byte[] stored);

    /// Throws if a later build has set a field that this one does not know. It is asked when a change cannot keep
    /// the unknown fields.
    default void requireKnownFields(Kind kind, Entity<?, ?> entity, byte[] stored) {}
}
