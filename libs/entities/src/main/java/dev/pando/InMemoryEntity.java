package dev.pando;

import java.time.Duration;
import java.util.Optional;

/// An [Entity] whose state lives only in memory, such as a game room or a cache. Its calls need no database.
///
/// It starts again with [#init] after its node has stopped, and after its shard has moved to a node that joins. The
/// state need not be serializable. Messages and timers are still stored, and reach it at least once. It is not
/// listed by [Pando#ids].
public interface InMemoryEntity<M, S> extends Entity<M, S> {

    /// Makes this entity a cache: its state is dropped after this long without a request, or earlier if memory is
    /// short. By default the state stays until the entity is deleted or stops.
    default Optional<Duration> idleTimeout() {
        return Optional.empty();
    }
}
