package dev.pando.entities.internal.transition;

import static java.util.Objects.requireNonNull;

import dev.pando.Entity;
import dev.pando.core.Node;
import dev.pando.entities.internal.base.Kind;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Converts between the state of an entity and its *stored form*, for one request. That form is null while the entity
/// does not exist.
sealed interface StoredState permits SerializedState, StoredState.InMemory {

    /// Opens a state in its stored form, or from the [DecodedState] of that form.
    static StoredState of(
            Node node, StateReader reader, Kind kind, Entity<Object, Object> entity, @Nullable Object stored)
            throws Exception {
        return kind.inMemory
                ? new InMemory(entity, stored != null, stored == null ? init(entity) : stored)
                : new SerializedState(node, reader, kind, entity, stored);
    }

    static Object init(Entity<?, ?> entity) throws Exception {
        return requireNonNull(entity.init(), "init has returned null. Return an empty state instead");
    }

    Object value();

    /// The stored form of the next state. It is the same object as before if the state has not changed.
    @Nullable
    Object write(Object next) throws Exception;

    /// The state for further requests, if [#write] has found it unchanged.
    Optional<DecodedState> reusable();

    /// The stored form is the object itself.
    record InMemory(Entity<?, ?> entity, boolean exists, Object value) implements StoredState {

        /// The handler may have changed the initial state in place, so this compares with a new one.
        @Override
        public @Nullable Object write(Object next) throws Exception {
            return !exists && equalsByContent(next) && next.equals(StoredState.init(entity)) ? null : next;
        }

        @Override
        public Optional<DecodedState> reusable() {
            return Optional.empty();
        }

        /// The `equals` of another class may compare only an id.
        private static boolean equalsByContent(Object state) {
            return state instanceof Record
                    || state instanceof Enum<?>
                    || state.getClass().getName().startsWith("java.");
        }
    }
}
