package dev.pando.core.wire;

import java.util.List;
import java.util.stream.Stream;

/// A serializer whose values carry the name of their type: a record, an enum, or a value with its own text form.
interface NamedShape extends Shape {

    Class<?> type();

    int tag();

    /// The [Definition]s that a serialized value of this type may begin with.
    List<Definition> definitions();

    /// The index of a field or constant; -1 when there is none of that name.
    int index(String member);

    /// Reads the rest of a value, after its [Definition].
    Object readBody(WireReader in, Definition definition);

    @Override
    default Object read(WireReader in) {
        return readAfter(in, in.definition(tag()));
    }

    /// As [#readBody], and refuses the definition of another type.
    default Object readAfter(WireReader in, Definition read) {
        Definition definition = read.isOf(this) ? read : in.resolve(read, Stream.of(this));
        if (!definition.isOf(this)) {
            throw new WireException("expected " + type().getName() + ", got " + WireException.cut(definition.type()));
        }
        return readBody(in, definition);
    }
}
