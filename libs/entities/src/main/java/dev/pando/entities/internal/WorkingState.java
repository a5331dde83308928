package dev.pando.entities.internal;

import dev.pando.Entity;
import dev.pando.core.Node;
import dev.pando.core.wire.StateFormat;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The state of an entity during one turn, as an object and in its stored form: serialized for a durable entity, and
/// the object itself for an in-memory one. The stored form is null while the entity does not exist.
///
/// A durable entity keeps only bytes between turns. So its size is known, and a handler that fails halfway through
/// a change cannot damage it.
final class WorkingState {

    private static final int STATE_BYTES_MAX = 16 << 20;

    private final Node node;
    private final Entity<Object, Object> entity;

    /// Null for an in-memory entity.
    private final @Nullable StateFormat<Object> format;

    private @Nullable Object stored;
    private @Nullable Object value;
    private byte[] initial = {};

    WorkingState(Node node, Kind kind, Entity<Object, Object> entity, @Nullable Object stored) {
        this.node = node;
        this.entity = entity;
        this.format = kind.inMemory ? null : kind.newFormat();
        this.stored = stored;
    }

    @Nullable
    Object stored() {
        return stored;
    }

    /// The state for the next handler.
    Object value() throws Exception {
        if (value == null) {
            value = format == null ? (stored == null ? init() : stored) : read(format);
        }
        return value;
    }

    private Object init() throws Exception {
        return Objects.requireNonNull(entity.init(), "init has returned null. Return an empty state instead");
    }

    /// The initial state is also read from bytes, so that it is as immutable as a stored one.
    private Object read(StateFormat<Object> format) throws Exception {
        if (stored == null) {
            initial = node.encode(init());
        }
        return format.read(
                node.codec().acrossPackages(), stored == null ? initial : (byte[]) stored, entity.migrations());
    }

    /// The stored form of a handler's result. It is [#stored] itself if the state has not changed.
    @SuppressWarnings("ReferenceEquality")
    @Nullable
    Object prepare(Object next) throws Exception {
        if (format == null) {
            // The handler may have changed the initial state in place, so compare with a new one.
            return stored == null && next.equals(init()) ? null : next;
        }
        byte[] bytes = Payloads.bounded(next, format.write(node.codec(), next), STATE_BYTES_MAX);
        if (Arrays.equals(bytes, stored == null ? initial : (byte[]) stored)) {
            return stored;
        }
        // A state of another build gives other bytes. A read must not store those, or an older node might fail.
        boolean isOnlyConverted = next == value && Arrays.equals(bytes, format.write(node.codec(), read(format)));
        return isOnlyConverted ? stored : bytes;
    }

    void accept(@Nullable Object stored, Object value) {
        this.stored = stored;
        this.value = value;
    }

    void delete() {
        stored = null;
        value = null;
    }

    /// Discards the object that a failed handler may have changed.
    void rollBack() {
        value = null;
    }
}
