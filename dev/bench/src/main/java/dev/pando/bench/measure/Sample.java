package dev.pando.bench.measure;

import java.util.List;
import java.util.Optional;

/// One virtual machine's value for one row. It is sent as a line of text, since the BEAM writes it too.
public record Sample(Row row, double value) {

    private static final String MARK = "sample ";

    public static Sample median(Row row, List<Double> values) {
        return new Sample(row, Statistics.median(values));
    }

    public static Sample medianTime(Row row, List<Long> nanos) {
        return median(row, nanos.stream().map(each -> row.unit().of(1, each)).toList());
    }

    /// Whether it counts what must not be.
    public boolean isWrong() {
        return row.unit() == Unit.WRONG && value > 0;
    }

    public String line() {
        return MARK + row.id() + " " + value;
    }

    /// Empty when the line is something else, such as a log message.
    ///
    /// @throws IllegalArgumentException when it is a damaged sample
    public static Optional<Sample> parse(String line) {
        if (!line.startsWith(MARK)) {
            return Optional.empty();
        }
        String[] parts = line.substring(MARK.length()).strip().split(" ", -1);
        if (parts.length != 2) {
            throw new IllegalArgumentException("not a row and a value: " + line);
        }
        double value = Double.parseDouble(parts[1]);
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException("not a finite value: " + line);
        }
        return Optional.of(new Sample(Row.of(parts[0]), value));
    }
}
