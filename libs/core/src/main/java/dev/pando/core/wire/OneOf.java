package dev.pando.core.wire;

import java.util.Map;

/// The serializer for a value whose type is one of a fixed set, such as the cases of a sealed interface.
record OneOf(Class<?> type, Map<Class<?>, Shape> cases) implements Shape {
    @Override
    public void write(WireWriter out, Object value) {
        Class<?> actual = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        Shape shape = cases.get(actual);
        if (shape == null) {
            throw new WireException(Remedies.ofCase(type, actual));
        }
        shape.write(out, value);
    }

    @Override
    public Object read(WireReader in) {
        Definition definition = in.definition();
        if (!definition.isAmong(type::isAssignableFrom)) {
            definition = in.resolve(definition, cases.values().stream().map(NamedShape.class::cast));
        }
        NamedShape listed = definition.listed();
        // Only the case's own serializer knows the type arguments.
        NamedShape shape = cases.get(listed.type()) instanceof RecordShape own ? own : listed;
        Object value = shape.readBody(in, definition);
        if (!type.isInstance(value)) {
            throw new WireException(
                    "expected " + type.getName() + ", got " + value.getClass().getName());
        }
        return value;
    }
}
