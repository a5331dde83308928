package dev.pando.bench.check;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// How long Pando may take, compared with a baseline.
///
/// @param ratio how many times as long it takes
/// @param tolerance how much higher a measured ratio may be, in percent
record StatedRatio(Comparison comparison, double ratio, int tolerance) {

    private static final String STATED = "ratios.txt";

    private static final int COLUMNS = 3;

    StatedRatio {
        if (!(ratio > 0) || tolerance < 0) {
            throw new IllegalArgumentException("no ratio to compare with: " + ratio + " and " + tolerance + "%");
        }
    }

    /// Those that `pando bench --check` compares with.
    static List<StatedRatio> all() throws IOException {
        try (InputStream in = StatedRatio.class.getResourceAsStream(STATED)) {
            if (in == null) {
                throw new IOException(STATED + " is missing");
            }
            return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /// Each line has a comparison, its ratio and its tolerance. Empty lines and those that begin with `#` do not count.
    static List<StatedRatio> parse(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(StatedRatio::parseLine)
                .toList();
    }

    private static StatedRatio parseLine(String line) {
        String[] parts = line.split("\\s+", -1);
        if (parts.length != COLUMNS || !parts[2].endsWith("%")) {
            throw new IllegalArgumentException("not a comparison, a ratio and a tolerance in %: " + line);
        }
        return new StatedRatio(
                Comparison.of(parts[0]),
                Double.parseDouble(parts[1]),
                Integer.parseInt(parts[2].substring(0, parts[2].length() - 1)));
    }

    double limit() {
        return ratio * (100 + tolerance) / 100;
    }
}
