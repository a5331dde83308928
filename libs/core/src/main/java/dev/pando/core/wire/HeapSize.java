package dev.pando.core.wire;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Estimates the heap that a deserialized message takes. No factor on its serialized size would do: a text takes
/// about the same, and a list of small records over ten times as much. Unlike [Immutability], it covers mutable
/// values, and calls no accessor of the application.
final class HeapSize {

    private static final int HEADER_BYTES = 16;
    private static final int FIELD_BYTES = 8;
    private static final int REFERENCE_BYTES = 4;
    private static final int HASH_ENTRY_BYTES = 40;

    /// An object and the header of its array.
    private static final int CONTAINER_BYTES = 40;

    private record Layout(int bytes, List<Field> references) {}

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            List<Field> fields = Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
            return new Layout(
                    HEADER_BYTES + FIELD_BYTES * fields.size(),
                    fields.stream()
                            .filter(field ->
                                    type.isRecord() && !field.getType().isPrimitive() && field.trySetAccessible())
                            .toList());
        }
    };

    private HeapSize() {}

    /// It does not look into other classes than records and containers.
    static long of(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case Record _ -> ofObject(value);
            case Enum<?> _, Boolean _, Byte _ -> 0;
            case Short _, Integer _, Long _ -> isCached((Number) value) ? 0 : HEADER_BYTES;
            case String text -> CONTAINER_BYTES + (long) text.length();
            case byte[] bytes -> HEADER_BYTES + (long) bytes.length;
            case Object[] array -> ofAll(Arrays.asList(array), REFERENCE_BYTES);
            case List<?> list -> ofAll(list, REFERENCE_BYTES);
            case Collection<?> set -> ofAll(set, HASH_ENTRY_BYTES);
            case Map<?, ?> map -> ofAll(map.keySet(), HASH_ENTRY_BYTES) + ofAll(map.values(), 0);
            case Optional<?> optional -> HEADER_BYTES + of(optional.orElse(null));
            default ->
                value.getClass().isArray()
                        ? HEADER_BYTES + (long) FIELD_BYTES * Array.getLength(value)
                        : ofObject(value);
        };
    }

    /// The JDK shares the boxes of small numbers.
    private static boolean isCached(Number number) {
        return number.longValue() == number.byteValue();
    }

    private static long ofAll(Collection<?> values, int entryBytes) {
        long bytes = CONTAINER_BYTES;
        for (Object value : values) {
            bytes += entryBytes + of(value);
        }
        return bytes;
    }

    private static long ofObject(Object value) {
        Layout layout = LAYOUTS.get(value.getClass());
        long bytes = layout.bytes();
        for (Field field : layout.references()) {
            try {
                bytes += of(field.get(value));
            } catch (IllegalAccessException e) {
                throw new LinkageError(field + " was made accessible", e);
            }
        }
        return bytes;
    }
}
