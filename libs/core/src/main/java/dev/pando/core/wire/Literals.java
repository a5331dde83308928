package dev.pando.core.wire;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Converts between values and the text of a [WireDefault].
final class Literals {

    private static final Definitions NO_TYPES = new Definitions(Map.of());

    private Literals() {}

    /// @throws RuntimeException whose message says why the text is no value of the type
    static Object parse(Shape shape, String text) {
        return switch (shape) {
            case Containers.Maybe(Shape element) -> Optional.of(parse(element, text));
            case EnumShape constants -> constants.parse(text);
            case TextShape value -> value.parse(text);
            case Scalars.Scalar<?> scalar -> parse(Scalars.nameOf(scalar.type()), text);
            default -> throw unsupported();
        };
    }

    private static Object parse(String type, String text) {
        return switch (type) {
            case "String" -> text;
            case "boolean" -> Boolean.valueOf(matching("true|false", text, "write true or false"));
            case "char" ->
                matching("[\\x00-\\uffff]", text, "write one character").charAt(0);
            case "byte" -> Byte.valueOf(text);
            case "short" -> Short.valueOf(text);
            case "int" -> Integer.valueOf(text);
            case "long" -> Long.valueOf(text);
            case "float" -> Float.valueOf(text);
            case "double" -> Double.valueOf(text);
            case "BigInteger" -> new BigInteger(text);
            case "BigDecimal" -> new BigDecimal(text);
            case "Instant" -> Instant.parse(text);
            case "Duration" -> Duration.parse(text);
            case "UUID" -> UUID.fromString(text);
            default -> throw unsupported();
        };
    }

    private static String matching(String pattern, String text, String remedy) {
        if (!text.matches(pattern)) {
            throw new IllegalArgumentException(remedy);
        }
        return text;
    }

    private static IllegalArgumentException unsupported() {
        return new IllegalArgumentException("only text, numbers, booleans, enums and value classes have literals."
                + " A collection or an Optional starts empty, and any other field needs a migration");
    }

    static Optional<String> spell(Shape shape, Object value) {
        var out = new WireWriter();
        shape.write(out, value);
        return spell(out);
    }

    /// The literal of the one value that was written; empty if its type has none.
    static Optional<String> spell(WireWriter written) {
        var in = new WireReader(written.toBytes(), NO_TYPES);
        while (in.peek() == Tag.PRESENT) {
            in.tag();
        }
        return switch (in.peek()) {
            case Tag.EMPTY, Tag.LIST, Tag.SET, Tag.MAP, Tag.RECORD, Tag.BYTES -> Optional.empty();
            case Tag.ENUM -> in.definition().members().stream().findFirst();
            case Tag.VALUE -> {
                var _ = in.definition();
                yield Optional.of(in.text());
            }
            default -> Optional.of(Shapes.JDK_VALUE.read(in).toString());
        };
    }
}
