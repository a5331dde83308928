package dev.pando.core.wire;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the type arguments that a class passes to one of its generic supertypes.
///
/// @hidden
public final class TypeArguments {

    /// The class that `type` fills in for a parameter of `ancestor`: for
    /// `record Account() implements GenServer<Message, State>`, `ancestor = GenServer` and `index = 0`, that is
    /// `Message`. Empty if the argument is itself a type variable.
    public static Optional<Class<?>> classOf(Class<?> type, Class<?> ancestor, int index) {
        return typeOf(type, ancestor, index).flatMap(TypeArguments::raw);
    }

    /// As [#classOf], but for a `List`, `Set`, `Map` or `Optional` the classes of its contents, at any depth:
    /// `String` and `Item` for `Map<String, List<Item>>`. Type variables are left out.
    public static List<Class<?>> classesOf(Class<?> type, Class<?> ancestor, int index) {
        return typeOf(type, ancestor, index).map(TypeArguments::elements).orElse(List.of());
    }

    static List<Class<?>> elements(Type type) {
        return switch (type) {
            case ParameterizedType generic
            when isContainer((Class<?>) generic.getRawType()) ->
                Arrays.stream(generic.getActualTypeArguments())
                        .flatMap(argument -> elements(argument).stream())
                        .toList();
            case WildcardType wildcard -> elements(wildcard.getUpperBounds()[0]);
            default -> raw(type).stream().toList();
        };
    }

    static boolean isContainer(Class<?> type) {
        return type == List.class || type == Set.class || type == Map.class || type == Optional.class;
    }

    static Optional<Type> typeOf(Class<?> type, Class<?> ancestor, int index) {
        return resolve(type, ancestor, index, new HashMap<>());
    }

    static Optional<Class<?>> raw(Type type) {
        return switch (type) {
            case Class<?> plain -> Optional.of(plain);
            case ParameterizedType generic -> raw(generic.getRawType());
            default -> Optional.empty();
        };
    }

    private static Optional<Type> resolve(Type type, Class<?> ancestor, int index, Map<TypeVariable<?>, Type> outer) {
        Optional<Class<?>> raw = raw(type);
        if (raw.isEmpty() || !ancestor.isAssignableFrom(raw.get())) {
            return Optional.empty();
        }
        Map<TypeVariable<?>, Type> bound = bindings(type, raw.get(), outer);
        if (raw.get() == ancestor) {
            Type argument = bound.get(ancestor.getTypeParameters()[index]);
            return argument == null || argument instanceof TypeVariable<?> ? Optional.empty() : Optional.of(argument);
        }
        for (Type parent : raw.get().getGenericInterfaces()) {
            Optional<Type> found = resolve(parent, ancestor, index, bound);
            if (found.isPresent()) {
                return found;
            }
        }
        Type parent = raw.get().getGenericSuperclass();
        return parent == null ? Optional.empty() : resolve(parent, ancestor, index, bound);
    }

    static Map<TypeVariable<?>, Type> bindings(Type type, Class<?> raw, Map<TypeVariable<?>, Type> outer) {
        Map<TypeVariable<?>, Type> bound = new HashMap<>();
        if (type instanceof ParameterizedType generic) {
            TypeVariable<?>[] names = raw.getTypeParameters();
            Type[] arguments = generic.getActualTypeArguments();
            for (int i = 0; i < names.length; i++) {
                bound.put(names[i], substitute(arguments[i], outer));
            }
        }
        return bound;
    }

    static Type substitute(Type type, Map<TypeVariable<?>, Type> bound) {
        return switch (type) {
            case TypeVariable<?> name -> bound.getOrDefault(name, name);
            case ParameterizedType generic ->
                new GenericType(
                        (Class<?>) generic.getRawType(),
                        Arrays.stream(generic.getActualTypeArguments())
                                .map(argument -> substitute(argument, bound))
                                .toList());
            case WildcardType wildcard -> substitute(wildcard.getUpperBounds()[0], bound);
            default -> type;
        };
    }

    private TypeArguments() {}
}
