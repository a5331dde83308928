package dev.pando.core.wire;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The serializer for a value of any allow-listed or built-in type. The tag on the wire identifies the type.
record AnyShape(Map<Class<?>, Shape> byClass, Map<String, NamedShape> byName, Predicate<Class<?>> expected)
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
            case ZoneId _ when !(value instanceof ZoneOffset) -> listed(ZoneId.class);
            default -> listed(value.getClass());
        };
    }

    private Shape listed(Class<?> type) {
        Shape shape = byClass.containsKey(type) ? byClass.get(type) : JdkValues.unlisted(type.getName());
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
            definition = in.resolve(definition, byName.values().stream().filter(shape -> expected.test(shape.type())));
        }
        return definition.listed().readBody(in, definition);
    }
}
