package dev.pando.core.wire;

import dev.pando.core.internal.WireAccess;
import dev.pando.core.internal.schema.Naming;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Derives a serializer ([Shape]) for each allow-listed type and all types that those contain. Refuses types that
/// cannot be decoded safely.
final class Shapes {

    /// Reads any value that has no named type in it.
    static final Shape JDK_VALUE = new AnyShape(Map.of(), Map.of(), _ -> true);

    private final Map<Class<?>, Shape> byClass = Scalars.byClass();
    private final Map<String, NamedShape> byName = new LinkedHashMap<>();
    private final Shape any = anyOf(_ -> true);
    private final Set<Class<?>> unions;
    private final Set<Class<?>> roots;
    private final Map<Class<?>, Integer> followed;
    private final Deque<RecordShape> unfinished = new ArrayDeque<>();
    private final Map<Type, Shapes> withFormer = new ConcurrentHashMap<>();
    private final Map<WireAccess.Argument, Readings.Target> arguments = new ConcurrentHashMap<>();

    Shapes(Set<Class<?>> roots, Set<Class<?>> unions, Map<Class<?>, Integer> followed, Set<ValueCodec<?>> values) {
        this.roots = roots;
        this.unions = unions;
        this.followed = followed;
        values.forEach(this::addValue);
        add(new RecordShape(Payload.class));
        for (Class<?> root : roots) {
            of(root, root.getName());
        }
        finishAll();
    }

    private Shapes(Shapes today, Type former) {
        roots = today.roots;
        unions = today.unions;
        followed = Map.of();
        byClass.putAll(today.byClass);
        TypeArguments.elements(former).stream()
                .filter(type -> !TypeArguments.isContainer(type))
                .forEach(type -> of(type, "the migration from " + former.getTypeName()));
        finishAll();
        today.byName.forEach(byName::putIfAbsent);
    }

    /// These serializers, plus those for the former type of a migrated state. If both have a type of the same
    /// name, the former type's serializer wins.
    Shapes withFormer(Type former) {
        return withFormer.computeIfAbsent(former, _ -> new Shapes(this, former));
    }

    private void finishAll() {
        while (!unfinished.isEmpty()) {
            finish(unfinished.remove());
        }
    }

    /// The serializer of exactly this class; null for a collection, and for a class that is not on the allow-list.
    @Nullable
    Shape known(Class<?> type) {
        return byClass.get(type);
    }

    /// The serializer that reads a declared type. For a type variable or a class that is not on the allow-list,
    /// the result accepts a value of any allowed type.
    Shape declared(Type type) {
        return switch (type) {
            case Class<?> plain -> byClass.getOrDefault(plain, any);
            case ParameterizedType generic -> ofGeneric(generic, this::declared);
            case WildcardType wildcard -> declared(wildcard.getUpperBounds()[0]);
            default -> any;
        };
    }

    Readings.Target target(Type type) {
        Class<?> raw = TypeArguments.raw(type).orElse(Object.class);
        return new Readings.Target(declared(type), actual -> raw.isPrimitive() || raw.isAssignableFrom(actual));
    }

    Readings.Target target(WireAccess.Argument argument) {
        return arguments.computeIfAbsent(argument, _ -> target(typeOf(argument)));
    }

    static Type typeOf(WireAccess.Argument argument) {
        return TypeArguments.typeOf(argument.owner(), argument.ancestor(), argument.index())
                .orElse(Object.class);
    }

    /// As [#any], but a stored name stands for one of these types if it can.
    Shape anyOf(Predicate<Class<?>> expected) {
        return new AnyShape(byClass, byName, expected);
    }

    /// Whether a record has the field, which is given as `type.field`.
    boolean hasField(String name, Naming naming) {
        int dot = name.lastIndexOf('.');
        String type = naming.canonical(name.substring(0, dot));
        return byName.entrySet().stream()
                .anyMatch(named -> named.getValue().index(name.substring(dot + 1)) >= 0
                        && naming.canonical(named.getKey()).equals(type));
    }

    Definitions readOnly() {
        return new Definitions(byName);
    }

    Shape any() {
        return any;
    }

    Definitions definitions(DefinitionNumbers numbers) {
        return new Definitions(byName, numbers);
    }

    private void addValue(ValueCodec<?> value) {
        if (byClass.containsKey(value.type())) {
            throw refused(value.type().getName(), "has a wire form already, built in or from another ValueCodec");
        }
        add(new TextShape(value));
    }

    private Shape of(Type type, String where) {
        return switch (type) {
            case Class<?> plain -> ofClass(plain, where);
            case ParameterizedType generic -> ofGeneric(generic, part -> of(part, where));
            case WildcardType wildcard -> of(wildcard.getUpperBounds()[0], where);
            case TypeVariable<?> variable -> throw refused(where, Remedies.ofTypeVariable(variable.getName()));
            default -> throw refused(where, Remedies.ofGenericArray(type));
        };
    }

    private static Shape ofGeneric(ParameterizedType type, Function<Type, Shape> shapes) {
        Class<?> raw = (Class<?>) type.getRawType();
        Type[] arguments = type.getActualTypeArguments();
        if (raw == Optional.class) {
            return new Containers.Maybe(shapes.apply(arguments[0]));
        }
        if (raw == List.class) {
            return new Containers.ListOf(shapes.apply(arguments[0]));
        }
        if (raw == Set.class) {
            return new Containers.SetOf(shapes.apply(arguments[0]));
        }
        if (raw == Map.class) {
            return new Containers.MapOf(shapes.apply(arguments[0]), shapes.apply(arguments[1]));
        }
        return shapes.apply(raw);
    }

    private Shape ofClass(Class<?> type, String where) {
        Shape known = byClass.get(type);
        if (known != null) {
            return known;
        }
        if (type.isEnum()) {
            return add(new EnumShape(type));
        }
        if (type.isRecord()) {
            return add(new RecordShape(type));
        }
        if (unions.contains(type)) {
            Set<Class<?>> members = new LinkedHashSet<>();
            roots.stream()
                    .filter(root -> root.isRecord() && type.isAssignableFrom(root))
                    .forEach(members::add);
            return oneOf(type, members, where);
        }
        if (type.isSealed()) {
            Set<Class<?>> members = new LinkedHashSet<>();
            leaves(type, members, where);
            return oneOf(type, members, where);
        }
        throw refused(where, Remedies.ofDeclared(type));
    }

    private Shape oneOf(Class<?> type, Set<Class<?>> members, String where) {
        Shape shape = new OneOf(type, members, byClass);
        byClass.put(type, shape);
        members.forEach(member -> of(member, where));
        return shape;
    }

    private Shape add(NamedShape shape) {
        byClass.put(shape.type(), shape);
        NamedShape other = byName.putIfAbsent(WireNames.of(shape.type()), shape);
        if (other != null) {
            throw refused(
                    shape.type().getName(),
                    "has the same name on the wire as " + other.type().getName() + ", '" + WireNames.of(shape.type())
                            + "'; give one of them another @WireName");
        }
        if (shape instanceof RecordShape unready) {
            unfinished.add(unready);
        }
        return shape;
    }

    private void finish(RecordShape shape) {
        Class<?> type = shape.type();
        List<Shape> fields = new ArrayList<>();
        for (RecordParts.Component component : shape.components()) {
            boolean open = type == Payload.class;
            fields.add(open ? any : of(component.type(), type.getName() + "." + component.name()));
        }
        shape.fields(fields);
        followed.forEach((ancestor, index) -> {
            if (ancestor.isAssignableFrom(type)) {
                Type reached = TypeArguments.typeOf(type, ancestor, index)
                        .orElseThrow(() -> refused(type.getName(), ancestor.getSimpleName() + " without a type"));
                if (reached != Void.class) {
                    of(reached, type.getName() + " as " + ancestor.getSimpleName());
                }
            }
        });
    }

    private void leaves(Class<?> type, Set<Class<?>> into, String where) {
        for (Class<?> member : type.getPermittedSubclasses()) {
            if (member.isSealed()) {
                leaves(member, into, where);
            } else if (member.isRecord() || member.isEnum() || byClass.containsKey(member)) {
                into.add(member);
            } else {
                throw refused(where, Remedies.ofPermitted(type, member));
            }
        }
    }

    private static WireException refused(String where, String why) {
        return new WireException(where + ": " + why);
    }

    /// The serializer for a value of any allow-listed or built-in type. The tag on the wire identifies the type.
    private record AnyShape(Map<Class<?>, Shape> byClass, Map<String, NamedShape> byName, Predicate<Class<?>> expected)
            implements Shape {
        @Override
        public void write(WireWriter out, Object value) {
            shapeOf(value).write(out, value);
        }

        private Shape shapeOf(Object value) {
            Shape exact = byClass.get(value.getClass());
            return exact != null ? exact : shapeOfKind(value);
        }

        private Shape shapeOfKind(Object value) {
            return switch (value) {
                case Optional<?> _ -> new Containers.Maybe(this);
                case List<?> _ -> new Containers.ListOf(this);
                case Set<?> _ -> new Containers.SetOf(this);
                case Map<?, ?> _ -> new Containers.MapOf(this, this);
                case Enum<?> constant -> listed(constant.getDeclaringClass());
                default -> listed(value.getClass());
            };
        }

        private Shape listed(Class<?> type) {
            Shape shape = byClass.get(type);
            if (shape == null) {
                throw new WireException(Remedies.ofValue(type));
            }
            return shape;
        }

        @Override
        public Object read(WireReader in) {
            int tag = in.peek();
            return switch (tag) {
                case Tag.FALSE, Tag.TRUE -> Scalars.BOOL.read(in);
                case Tag.BYTE -> Scalars.BYTE.read(in);
                case Tag.SHORT -> Scalars.SHORT.read(in);
                case Tag.INT -> Scalars.INT.read(in);
                case Tag.LONG -> Scalars.LONG.read(in);
                case Tag.FLOAT -> Scalars.FLOAT.read(in);
                case Tag.DOUBLE -> Scalars.DOUBLE.read(in);
                case Tag.CHAR -> Scalars.CHAR.read(in);
                case Tag.TEXT -> Scalars.TEXT.read(in);
                case Tag.BYTES -> Scalars.BYTES.read(in);
                case Tag.BIG_INTEGER -> Scalars.BIG_INTEGER.read(in);
                case Tag.DECIMAL -> Scalars.DECIMAL.read(in);
                case Tag.EMPTY, Tag.PRESENT -> new Containers.Maybe(this).read(in);
                case Tag.LIST -> new Containers.ListOf(this).read(in);
                case Tag.SET -> new Containers.SetOf(this).read(in);
                case Tag.MAP -> new Containers.MapOf(this, this).read(in);
                case Tag.BIG_DECIMAL -> Scalars.DECIMAL.read(in);
                case Tag.INSTANT -> Scalars.INSTANT.read(in);
                case Tag.DURATION -> Scalars.DURATION.read(in);
                case Tag.ID -> Scalars.ID.read(in);
                default -> readNamed(in);
            };
        }

        private Object readNamed(WireReader in) {
            Definition definition = in.definition();
            if (!definition.isAmong(expected)) {
                definition =
                        in.resolve(definition, byName.values().stream().filter(shape -> expected.test(shape.type())));
            }
            return definition.listed().readBody(in, definition);
        }
    }

    /// The serializer for a value whose type is one of a fixed set, such as the cases of a sealed interface.
    record OneOf(Class<?> type, Set<Class<?>> members, Map<Class<?>, Shape> byClass) implements Shape {
        @Override
        public void write(WireWriter out, Object value) {
            Class<?> actual = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
            Shape shape = members.contains(actual) ? byClass.get(actual) : null;
            if (shape == null) {
                throw new WireException(Remedies.ofCase(type, actual));
            }
            shape.write(out, value);
        }

        @Override
        public Object read(WireReader in) {
            Definition definition = in.definition();
            if (!definition.isAmong(type::isAssignableFrom)) {
                definition = in.resolve(
                        definition, members.stream().map(byClass::get).map(NamedShape.class::cast));
            }
            Object value = definition.listed().readBody(in, definition);
            if (!type.isInstance(value)) {
                throw new WireException("expected " + type.getName() + ", got "
                        + value.getClass().getName());
            }
            return value;
        }
    }
}
