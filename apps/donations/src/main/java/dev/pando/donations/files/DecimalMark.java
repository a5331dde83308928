package dev.pando.donations.files;

/// What stands between whole units and their decimals.
public enum DecimalMark {
    POINT,
    COMMA;

    char character() {
        return this == POINT ? '.' : ',';
    }
}
