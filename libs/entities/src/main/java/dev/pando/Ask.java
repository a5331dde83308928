package dev.pando;

import dev.pando.core.Call;

/// A request to an entity. Implement it with a record. A request to another kind of entity does not compile.
///
/// @param <E> the entity that handles it
/// @param <R> its answer; `Void` if there is none
public interface Ask<E extends Entity<?, ?>, R> extends Call<R> {

    /// Whether an answer from memory is enough if this request changes nothing. That saves a round trip to the
    /// database, but during a failover the answer may be older than a confirmed change. The default is `false`.
    default boolean allowsStaleAnswer() {
        return false;
    }
}
