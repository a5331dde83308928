package dev.pando.sql.internal.entities;

import org.jspecify.annotations.Nullable;

/// The stored form of an entity.
///
/// @param state null if the entity does not exist: it was deleted, or has never changed its initial state
/// @param header the runtime's own data, such as the requests that were handled
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
public record Row(byte @Nullable [] state, byte[] header) {}
