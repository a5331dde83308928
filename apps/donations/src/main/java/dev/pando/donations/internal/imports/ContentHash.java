package dev.pando.donations.internal.imports;

import java.util.HexFormat;

/// What is equal for equal content: 128 bits, as two halves.
record ContentHash(long high, long low) {

    static final ContentHash ZERO = new ContentHash(0, 0);

    /// Sums are equal for equal content in any order.
    ContentHash plus(ContentHash other) {
        return new ContentHash(high + other.high, low + other.low);
    }

    @Override
    public String toString() {
        HexFormat hex = HexFormat.of();
        return hex.toHexDigits(high) + hex.toHexDigits(low);
    }
}
