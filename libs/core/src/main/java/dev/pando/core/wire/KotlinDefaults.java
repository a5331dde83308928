package dev.pando.core.wire;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds a Kotlin record with the default values of its missing properties.
///
/// For a class with default values, Kotlin's compiler adds a synthetic constructor. After the properties it takes a
/// bit mask for each 32 of them, and a marker. It ignores the bit of a property that has no default.
record KotlinDefaults(MethodHandle constructor) {
    private static final String MARKER = "kotlin.jvm.internal.DefaultConstructorMarker";

    static boolean isKotlin(Class<?> type) {
        return Stream.of(type.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    }

    /// Empty for a record without default values.
    static Optional<KotlinDefaults> of(Class<?> type, List<Class<?>> properties) throws IllegalAccessException {
        List<String> expected = new ArrayList<>();
        properties.forEach(property -> expected.add(property.getName()));
        expected.addAll(Collections.nCopies(Math.ceilDiv(properties.size(), Integer.SIZE), "int"));
        expected.add(MARKER);
        for (Constructor<?> each : type.getDeclaredConstructors()) {
            if (Stream.of(each.getParameterTypes()).map(Class::getName).toList().equals(expected)) {
                each.setAccessible(true);
                return Optional.of(new KotlinDefaults(MethodHandles.lookup().unreflectConstructor(each)));
            }
        }
        return Optional.empty();
    }

    /// Uses the given value of a missing property only if that has no default.
    Object construct(@Nullable Object[] values, BitSet missing) throws Throwable {
        int[] masks = new int[Math.ceilDiv(values.length, Integer.SIZE)];
        missing.stream().forEach(i -> masks[i / Integer.SIZE] |= 1 << (i % Integer.SIZE));
        @Nullable Object[] arguments = Arrays.copyOf(values, constructor.type().parameterCount());
        for (int i = 0; i < masks.length; i++) {
            arguments[values.length + i] = masks[i];
        }
        return constructor.invokeWithArguments(arguments);
    }
}
