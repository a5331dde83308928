package dev.pando.core.wire;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Replaces a record that was read by an equal one that was read shortly before.
///
/// It handles only records whose fields are all strings. These are mostly names, such as `NodeName`, which come
/// often and with few different values. Sharing them saves memory in tables, and `equals` finds the same object.
///
/// Thread-safe: records are immutable, so a racy read sees a complete record or none.
final class RecordInterner {

    private static final int SIZE = 64;

    private final @Nullable Object[] records = new @Nullable Object[SIZE];

    private final List<RecordParts.Component> components;

    private RecordInterner(List<RecordParts.Component> components) {
        this.components = components;
    }

    /// An interner for a record type with only `String` components; empty for all other types.
    static Optional<RecordInterner> of(List<RecordParts.Component> components) {
        boolean isText =
                !components.isEmpty() && components.stream().allMatch(component -> component.type() == String.class);
        return isText ? Optional.of(new RecordInterner(components)) : Optional.empty();
    }

    /// A record that was read before and equals this one, or this one.
    Object equalTo(Object record) {
        int hash = record.hashCode();
        int place = (hash ^ hash >>> 16) & SIZE - 1;
        @Nullable Object known = records[place];
        if (known != null && haveEqualFields(known, record)) {
            return known;
        }
        records[place] = record;
        return record;
    }

    /// A record's own `equals` may compare only its id.
    private boolean haveEqualFields(Object one, Object other) {
        try {
            for (RecordParts.Component component : components) {
                if (!Objects.equals(
                        component.field().get(one), component.field().get(other))) {
                    return false;
                }
            }
            return true;
        } catch (IllegalAccessException e) {
            throw new WireException(one.getClass().getName() + " cannot be read: " + e, e);
        }
    }
}
