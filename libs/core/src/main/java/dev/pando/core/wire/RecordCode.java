package dev.pando.core.wire;

import java.math.BigDecimal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Writes and reads the fields of one record class, in their order. The subclasses are made by [RecordCompiler].
abstract class RecordCode {

    /// The value of the reader's field index after the last field, while the record is constructed.
    static final int BUILDING = -1;

    /// The value of the reader's field index while it skips a field that the record does not have.
    static final int PASSING = -2;

    /// Writes all fields, and reports the current field to the writer for error messages.
    ///
    /// @param shapes the serializers of the fields
    abstract void write(WireWriter out, Object record, Shape[] shapes);

    /// Reads all fields and builds the record. Reports the current field to the reader for error messages.
    ///
    /// @param shapes the serializers of the fields
    abstract Object read(WireReader in, Shape[] shapes);

    // ---- methods for the generated code

    static void write(WireWriter out, @Nullable Object value, Shape[] shapes, int field) {
        shapes[field].write(out, present(value));
    }

    static void write(WireWriter out, @Nullable String value) {
        Scalars.writeText(out, present(value));
    }

    static void write(WireWriter out, @Nullable BigDecimal value) {
        Scalars.writeDecimal(out, present(value));
    }

    static void write(WireWriter out, @Nullable Instant value) {
        Scalars.writeInstant(out, present(value));
    }

    private static <T> T present(@Nullable T value) {
        if (value == null) {
            throw new WireException(Remedies.NULL);
        }
        return value;
    }

    static Object read(WireReader in, Shape[] shapes, int field) {
        return shapes[field].read(in);
    }

    /// Null has the bytes of an empty `Optional`. Any other value has the same bytes as without `@Nullable`.
    static void writeNullable(WireWriter out, @Nullable Object value, Shape[] shapes, int field) {
        if (value == null) {
            out.tag(Tag.EMPTY);
        } else {
            shapes[field].write(out, value);
        }
    }

    static @Nullable Object readNullable(WireReader in, Shape[] shapes, int field) {
        if (in.peek() != Tag.EMPTY) {
            return shapes[field].read(in);
        }
        in.tag();
        return null;
    }
}
