package dev.pando.core.wire;

import java.math.BigDecimal;
import java.math.BigInteger;

/// Reads a number that another build wrote as another numeric type. A conversion never rounds or truncates: it keeps
/// the value, or fails.
///
/// [Scalars] calls this only after it has read an unexpected tag, so frames of the same build pay nothing for
/// this.
final class Numbers {

    /// The largest scale that is converted. A few bytes can state a scale whose power of ten takes seconds to compute.
    private static final int SCALE_MAX = 400;

    /// The most bits of a number that is converted to a primitive type or rescaled.
    private static final int BITS_MAX = 4096;

    /// Reads an integer of the type `wanted`, whose range is `min` to `max`.
    static long whole(WireReader in, int wanted, long min, long max) {
        Number number = read(in, wanted);
        BigInteger whole = integral(number, wanted);
        if (whole.bitLength() >= Long.SIZE || whole.longValue() < min || whole.longValue() > max) {
            throw inexact(number, wanted);
        }
        return whole.longValue();
    }

    static BigInteger bigInteger(WireReader in) {
        return integral(read(in, Tag.BIG_INTEGER), Tag.BIG_INTEGER);
    }

    /// A floating-point number becomes the decimal that it prints as, such as 0.1, which converts back to it.
    static BigDecimal decimal(WireReader in) {
        Number number = read(in, Tag.DECIMAL);
        BigDecimal exact = exact(number, Tag.DECIMAL);
        return isFloating(number) ? new BigDecimal(number.toString()) : exact;
    }

    static double toDouble(WireReader in) {
        Number number = read(in, Tag.DOUBLE);
        return isFloating(number) ? number.doubleValue() : (Double) floating(number, Tag.DOUBLE);
    }

    static float toFloat(WireReader in) {
        Number number = read(in, Tag.FLOAT);
        if (!isFloating(number)) {
            return (Float) floating(number, Tag.FLOAT);
        }
        if (Double.compare(number.floatValue(), number.doubleValue()) != 0) {
            throw inexact(number, Tag.FLOAT);
        }
        return number.floatValue();
    }

    private static Number read(WireReader in, int wanted) {
        in.unreadTag();
        in.converted();
        if (in.peek() == Tag.PRESENT) {
            in.tag();
        }
        int found = in.peek();
        Shape shape = switch (found) {
            case Tag.BYTE -> Scalars.BYTE;
            case Tag.SHORT -> Scalars.SHORT;
            case Tag.INT -> Scalars.INT;
            case Tag.LONG -> Scalars.LONG;
            case Tag.FLOAT -> Scalars.FLOAT;
            case Tag.DOUBLE -> Scalars.DOUBLE;
            case Tag.BIG_INTEGER -> Scalars.BIG_INTEGER;
            case Tag.DECIMAL, Tag.BIG_DECIMAL -> Scalars.DECIMAL;
            default -> throw Scalars.unexpected(Tag.name(wanted), found);
        };
        return (Number) shape.read(in);
    }

    private static BigInteger integral(Number number, int wanted) {
        BigDecimal exact = exact(number, wanted);
        if (exact.scale() == 0) {
            return exact.unscaledValue();
        }
        if (isHuge(exact) || exact.stripTrailingZeros().scale() > 0) {
            throw inexact(number, wanted);
        }
        return exact.toBigInteger();
    }

    /// The float or double that has the value of an integer or decimal, or that prints as the decimal.
    private static Number floating(Number number, int wanted) {
        BigDecimal exact = exact(number, wanted);
        if (isHuge(exact)) {
            throw inexact(number, wanted);
        }
        Number near = wanted == Tag.FLOAT ? (Number) exact.floatValue() : (Number) exact.doubleValue();
        boolean same = Double.isFinite(near.doubleValue())
                && (new BigDecimal(near.doubleValue()).compareTo(exact) == 0
                        || (number instanceof BigDecimal && new BigDecimal(near.toString()).compareTo(exact) == 0));
        if (!same) {
            throw inexact(number, wanted);
        }
        return near;
    }

    private static BigDecimal exact(Number number, int wanted) {
        if (isFloating(number) && !Double.isFinite(number.doubleValue())) {
            throw inexact(number, wanted);
        }
        return switch (number) {
            case BigDecimal decimal -> decimal;
            case BigInteger whole -> new BigDecimal(whole);
            case Float _, Double _ -> new BigDecimal(number.doubleValue());
            default -> BigDecimal.valueOf(number.longValue());
        };
    }

    private static boolean isFloating(Number number) {
        return number instanceof Float || number instanceof Double;
    }

    private static boolean isHuge(BigDecimal number) {
        return Math.abs(number.scale()) > SCALE_MAX || number.unscaledValue().bitLength() > BITS_MAX;
    }

    private static WireException inexact(Number number, int wanted) {
        boolean huge = !isFloating(number) && isHuge(exact(number, wanted));
        String shown = huge ? "value" : WireException.cut(number.toString());
        return new WireException("the " + number.getClass().getSimpleName() + " " + shown + " does not fit into "
                + Tag.name(wanted) + " without loss");
    }

    private Numbers() {}
}
