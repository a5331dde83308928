package dev.pando.core.wire;

import java.util.List;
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

    private RecordInterner() {}

    /// An interner for a record type with only `String` components; empty for all other types.
    static Optional<RecordInterner> of(List<RecordParts.Component> components) {
        boolean isText =
                !components.isEmpty() && components.stream().allMatch(component -> component.type() == String.class);
        return isText ? Optional.of(new RecordInterner()) : Optional.empty();
    }

    /// A record that was read before and equals this one, or this one.
    Object equalTo(Object record) {
        int hash = record.hashCode();
        int place = (hash ^ hash >>> 16) & SIZE - 1;
        @Nullable Object known = records[place];
        if (known != null && known.equals(record)) {
            return known;
        }
        records[place] = record;
        return record;
    }
}
