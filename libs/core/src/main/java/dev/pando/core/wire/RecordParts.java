package dev.pando.core.wire;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.ref.SoftReference;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The components of a record class, with their accessors and the constructor.
///
/// A node creates several codecs, and the JIT optimizes a method handle only once it has been used often. So the
/// parts are computed once for each class and shared. The class refers to them softly, so they keep neither this
/// class nor its loader alive.
///
/// @param components in the order of the constructor
/// @param code the generated code that writes and reads them in that order
/// @param constructor builds the record from an array of their values
record RecordParts(
        List<Component> components,
        RecordCode code,
        MethodHandle constructor,
        Optional<KotlinDefaults> kotlinDefaults) {

    private static final ClassValue<SoftReference<RecordParts>> KNOWN = new ClassValue<>() {
        @Override
        protected SoftReference<RecordParts> computeValue(Class<?> type) {
            return new SoftReference<>(find(type));
        }
    };

    /// @param accessor reads the component from the record; both are typed as `Object`
    /// @param literal its [WireDefault]
    record Component(
            String name,
            String wireName,
            Type type,
            MethodHandle accessor,
            Field field,
            Optional<String> literal,
            boolean isNullable) {}

    /// The parts of a class.
    ///
    /// @throws WireException when the class cannot be opened
    static RecordParts of(Class<?> type) {
        RecordParts parts = KNOWN.get(type).get();
        while (parts == null) {
            KNOWN.remove(type);
            parts = KNOWN.get(type).get();
        }
        return parts;
    }

    private static RecordParts find(Class<?> type) {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            List<Component> components = new ArrayList<>();
            List<MethodHandle> accessors = new ArrayList<>();
            Class<?>[] parameters = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new);
            Constructor<?> canonical = type.getDeclaredConstructor(parameters);
            for (RecordComponent component : type.getRecordComponents()) {
                Method accessor = component.getAccessor();
                accessor.setAccessible(true);
                accessors.add(lookup.unreflect(accessor));
                // Java copies the annotations of a component to its field, and Kotlin puts them only there.
                Field field = type.getDeclaredField(component.getName());
                field.setAccessible(true);
                components.add(new Component(
                        component.getName(),
                        Optional.ofNullable(field.getAnnotation(WireName.class))
                                .map(WireName::value)
                                .orElse(component.getName()),
                        component.getGenericType(),
                        accessors.getLast().asType(MethodType.genericMethodType(1)),
                        field,
                        Optional.ofNullable(field.getAnnotation(WireDefault.class))
                                .map(WireDefault::value),
                        isNullable(component, field, canonical.getParameters()[components.size()])));
            }
            canonical.setAccessible(true);
            MethodHandle build = lookup.unreflectConstructor(canonical);
            return new RecordParts(
                    List.copyOf(components),
                    RecordCompiler.compile(components, accessors, build),
                    build.asSpreader(Object[].class, components.size())
                            .asType(MethodType.methodType(Object.class, Object[].class)),
                    KotlinDefaults.of(type, List.of(parameters)));
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new WireException(type.getName() + " cannot be read or built by the codec: " + e, e);
        }
    }

    /// Each library's `@Nullable` has other targets. An `Optional` is never null, because null has the bytes of an
    /// empty one.
    private static boolean isNullable(RecordComponent component, Field field, Parameter parameter) {
        AnnotatedType type = field.getAnnotatedType();
        AnnotatedType element =
                type instanceof AnnotatedArrayType array ? array.getAnnotatedGenericComponentType() : type;
        return !component.getType().isPrimitive()
                && component.getType() != Optional.class
                && Stream.of(component, component.getAccessor(), field, parameter, type, element)
                        .flatMap(target -> Stream.of(target.getAnnotations()))
                        .anyMatch(annotation ->
                                annotation.annotationType().getSimpleName().equals("Nullable"));
    }
}
