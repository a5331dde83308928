package dev.pando.entities.internal.transition;

import static java.util.Objects.requireNonNull;

import dev.pando.Entity;
import dev.pando.core.Node;
import dev.pando.core.wire.StateFormat;
import dev.pando.core.wire.WireException;
import dev.pando.entities.internal.base.Kind;
import dev.pando.entities.internal.base.Payloads;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Converts between the state of an entity and its stored form, for one request. That form is the serialized state,
/// or the object itself for an in-memory entity. It is null while the entity does not exist.
///
/// Each request of a durable entity reads the bytes anew. So a handler sees the same objects whether or not its
/// entity was in memory, and cannot damage the state by failing halfway through a change.
final class StoredState {

    private static final int STATE_BYTES_MAX = 16 << 20;

    private final Node node;
    private final StateReader reader;
    private final Kind kind;
    private final Entity<Object, Object> entity;

    /// Null for an in-memory entity.
    private final @Nullable StateFormat<Object> format;

    private final @Nullable Object stored;
    private final Object value;
    private byte[] bytes = {};

    StoredState(Node node, StateReader reader, Kind kind, Entity<Object, Object> entity, @Nullable Object stored)
            throws Exception {
        this.node = node;
        this.reader = reader;
        this.kind = kind;
        this.entity = entity;
        this.format = kind.inMemory ? null : kind.newFormat();
        this.stored = stored;
        if (format == null) {
            value = stored == null ? init() : stored;
        } else {
            // The initial state is also read from bytes, so that it is as immutable as a stored one.
            bytes = stored == null ? node.encode(init()) : (byte[]) stored;
            value = read(format);
        }
    }

    Object value() {
        return value;
    }

    private Object init() throws Exception {
        return requireNonNull(entity.init(), "init has returned null. Return an empty state instead");
    }

    private Object read(StateFormat<Object> format) {
        return reader.state(kind, entity, format, bytes);
    }

    /// The stored form as this build writes it. It is the same object as before if that is no other.
    @Nullable
    Object rewrite() {
        byte[] written = format == null || stored == null ? bytes : serialize(format, value);
        return Arrays.equals(written, bytes) ? stored : written;
    }

    private byte[] serialize(StateFormat<Object> format, Object next) {
        try {
            return Payloads.bounded(next, format.write(node.codec(), next), STATE_BYTES_MAX);
        } catch (WireException e) {
            // This throws if the state itself is at fault, and not the fields that it has to keep.
            var _ = node.encode(next);
            reader.requireKnownFields(kind, entity, bytes);
            throw e;
        }
    }

    /// The stored form of the next state. It is the same object as before if the state has not changed.
    @SuppressWarnings("ReferenceEquality")
    @Nullable
    Object write(Object next) throws Exception {
        if (format == null) {
            // The handler may have changed the initial state in place, so compare with a new one.
            return stored == null && equalsByContent(next) && next.equals(init()) ? null : next;
        }
        byte[] written = serialize(format, next);
        if (Arrays.equals(written, bytes)) {
            return stored;
        }
        // A state of another build gives other bytes. A read must not store those, or an older node might fail.
        boolean isOnlyConverted = next == value && Arrays.equals(written, format.write(node.codec(), read(format)));
        return isOnlyConverted ? stored : written;
    }

    /// The `equals` of another class may compare only an id.
    private static boolean equalsByContent(Object state) {
        return state instanceof Record
                || state instanceof Enum<?>
                || state.getClass().getName().startsWith("java.");
    }
}
