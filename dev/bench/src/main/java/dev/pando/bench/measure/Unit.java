package dev.pando.bench.measure;

import java.util.Collections;
import java.util.List;

/// The unit of a figure, which also determines whether more is better.
public enum Unit {
    PER_SECOND("/s"),
    NANOS("ns"),
    MICROS("µs"),
    MILLIS("ms"),
    SECONDS("s"),
    BYTES("B"),
    PERCENT("%"),
    /// So many times as much as something else.
    TIMES("x"),
    /// That came out right.
    ROUNDS("ok"),
    /// That did not.
    WRONG("!");

    private final String symbol;

    Unit(String symbol) {
        this.symbol = symbol;
    }

    public String symbol() {
        return symbol;
    }

    public double best(List<Double> values) {
        return switch (this) {
            case PER_SECOND, ROUNDS -> Collections.max(values);
            case NANOS, MICROS, MILLIS, SECONDS, BYTES, PERCENT, TIMES, WRONG -> Collections.min(values);
        };
    }

    /// Converts a number of operations and their duration to this unit.
    public double of(long operations, long nanos) {
        return switch (this) {
            case PER_SECOND -> operations * 1e9 / nanos;
            case NANOS -> (double) nanos / operations;
            case MICROS -> nanos / 1e3 / operations;
            case MILLIS -> nanos / 1e6 / operations;
            case SECONDS -> nanos / 1e9 / operations;
            case BYTES, PERCENT, TIMES, ROUNDS, WRONG ->
                throw new IllegalArgumentException(this + " are not measured by a clock");
        };
    }
}
