package dev.pando.core.wire;

import java.net.URI;
import java.util.Collection;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds out whether nothing can change a value that the codec has read, and estimates its heap.
///
/// The declared types do not show that, because a constructor may copy a collection into a mutable one.
final class Immutability {

    private static final int OBJECT_BYTES = 24;
    private static final int REFERENCE_BYTES = 8;
    private static final int HASH_ENTRY_BYTES = 48;

    private static final List<String> UNMODIFIABLE = List.of(
            "java.util.Collections$Unmodifiable", "java.util.ImmutableCollections$", "java.util.Collections$Empty");

    private final Shapes shapes;
    private long bytes;

    private Immutability(Shapes shapes) {
        this.shapes = shapes;
    }

    /// Empty if any part of the value may be mutable.
    static OptionalLong heapOf(Object value, Shapes shapes) {
        var walk = new Immutability(shapes);
        return walk.isImmutable(value) ? OptionalLong.of(walk.bytes) : OptionalLong.empty();
    }

    private boolean isImmutable(@Nullable Object value) {
        bytes += REFERENCE_BYTES + (value instanceof Enum<?> ? 0 : OBJECT_BYTES);
        return switch (value) {
            case null -> true;
            case Enum<?> _, URI _, Currency _, Locale _ -> true;
            case String text -> {
                bytes += OBJECT_BYTES + 2L * text.length();
                yield true;
            }
            case byte[] _ -> false;
            case Record record ->
                shapes.known(record.getClass()) instanceof RecordShape shape
                        && areImmutable(shape.fieldValues(record), 0);
            case Optional<?> maybe -> isImmutable(maybe.orElse(null));
            case Collection<?> elements ->
                isUnmodifiable(elements) && areImmutable(elements, elements instanceof Set<?> ? HASH_ENTRY_BYTES : 0);
            case Map<?, ?> entries ->
                isUnmodifiable(entries)
                        && areImmutable(entries.keySet(), HASH_ENTRY_BYTES)
                        && areImmutable(entries.values(), 0);
            default ->
                shapes.known(value.getClass()) instanceof Scalars.Scalar<?>
                        || value.getClass().getPackageName().equals("java.time");
        };
    }

    private boolean areImmutable(Collection<?> values, int bytesEach) {
        bytes += (long) bytesEach * values.size();
        for (Object value : values) {
            if (!isImmutable(value)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isUnmodifiable(Object collection) {
        return UNMODIFIABLE.stream().anyMatch(collection.getClass().getName()::startsWith);
    }
}
