package dev.pando.core.wire;

import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Works out the types within a generic record or sealed interface, such as those of `Page<Item>`.
final class Generics {
    /// The type argument of a value whose declared type is unknown. It stands for any allow-listed type.
    interface Erased {}

    private Generics() {}

    /// Whether the type arguments of a class decide what its values hold. Those of a `Ref<M>` do not.
    static boolean needsArguments(Class<?> type) {
        return needsArguments(type, new HashSet<>());
    }

    private static boolean needsArguments(Class<?> type, Set<Class<?>> enclosing) {
        if (TypeArguments.isContainer(type) || SortedShape.TYPES.contains(type)) {
            return true;
        }
        if (type.getTypeParameters().length == 0 || !enclosing.add(type)) {
            return false;
        }
        boolean needs = type.isRecord()
                ? Stream.of(type.getRecordComponents())
                        .anyMatch(component -> holdsVariable(component.getGenericType(), enclosing))
                : type.isSealed()
                        && Stream.of(type.getPermittedSubclasses())
                                .anyMatch(member -> needsArguments(member, enclosing));
        enclosing.remove(type);
        return needs;
    }

    private static boolean holdsVariable(Type type, Set<Class<?>> enclosing) {
        return normal(type) instanceof GenericType(Class<?> raw, List<Type> arguments)
                ? arguments.stream().anyMatch(argument -> holdsVariable(argument, enclosing))
                        && needsArguments(raw, enclosing)
                : normal(type) instanceof TypeVariable<?>;
    }

    /// Replaces each wildcard by its bound, and each parameterized type by a [GenericType].
    static Type normal(Type type) {
        return TypeArguments.substitute(type, Map.of());
    }

    static GenericType erased(Class<?> type) {
        return new GenericType(type, Collections.nCopies(type.getTypeParameters().length, Erased.class));
    }

    /// The class with its own type variables as arguments.
    static GenericType open(Class<?> type) {
        return new GenericType(type, List.<Type>of(type.getTypeParameters()));
    }

    /// A type from the declaration of `owner`, with the arguments in place of the variables.
    static Type within(Type owner, Type declared) {
        return TypeArguments.substitute(
                declared, TypeArguments.bindings(owner, TypeArguments.raw(owner).orElseThrow(), Map.of()));
    }

    /// A case of a sealed type, such as `Ok<Item>` of `Result<Item>`.
    static Type caseOf(Type sealed, Class<?> member) {
        if (!(sealed instanceof GenericType family) || member.getTypeParameters().length == 0) {
            return member;
        }
        Map<TypeVariable<?>, Type> bound = new HashMap<>();
        supertypes(open(member))
                .filter(parent -> parent.raw() == family.raw())
                .forEach(parent -> bind(parent, family, bound));
        return TypeArguments.substitute(open(member), bound);
    }

    /// A pattern that does not match belongs to a case that cannot occur, so any argument will do.
    private static void bind(Type pattern, Type actual, Map<TypeVariable<?>, Type> bound) {
        if (pattern instanceof TypeVariable<?> variable) {
            bound.put(variable, actual);
        } else if (pattern instanceof GenericType(Class<?> raw, List<Type> arguments)) {
            GenericType match = actual instanceof GenericType other && other.raw() == raw ? other : erased(raw);
            for (int i = 0; i < arguments.size(); i++) {
                bind(arguments.get(i), match.arguments().get(i), bound);
            }
        }
    }

    /// The generic types that a class passes to its supertypes, also inside of collections.
    static Stream<GenericType> passedBy(Class<?> owner) {
        return supertypes(owner).flatMap(Generics::genericArguments);
    }

    private static Stream<GenericType> genericArguments(GenericType type) {
        return type.arguments().stream()
                .filter(GenericType.class::isInstance)
                .map(GenericType.class::cast)
                .flatMap(argument ->
                        TypeArguments.isContainer(argument.raw()) ? genericArguments(argument) : Stream.of(argument));
    }

    private static Stream<GenericType> supertypes(Type type) {
        Class<?> raw = TypeArguments.raw(type).orElseThrow();
        return Stream.concat(Stream.of(raw.getGenericInterfaces()), Stream.ofNullable(raw.getGenericSuperclass()))
                .map(parent -> within(type, parent))
                .flatMap(parent -> parent instanceof GenericType generic
                        ? Stream.concat(Stream.of(generic), supertypes(parent))
                        : supertypes(parent));
    }

    static int depth(Type type) {
        return type instanceof GenericType generic
                ? 1
                        + generic.arguments().stream()
                                .mapToInt(Generics::depth)
                                .max()
                                .orElse(0)
                : 0;
    }
}
