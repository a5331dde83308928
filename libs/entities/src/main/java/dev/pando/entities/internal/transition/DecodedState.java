package dev.pando.entities.internal.transition;

/// A deeply immutable state, which requests share for as long as its entity has these very bytes.
///
/// @param heapBytes estimated
@SuppressWarnings("ArrayRecordComponent") // nobody compares them
public record DecodedState(byte[] stored, Object value, long heapBytes) {}
