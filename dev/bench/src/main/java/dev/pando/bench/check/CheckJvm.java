package dev.pando.bench.check;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.MeasuredProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/// The main class of a JVM that measures all comparisons.
final class CheckJvm {

    private static final String MARK = "ratio ";

    /// With one thread for all virtual threads it is not chance that decides which of them share a processor.
    private static final int PARALLELISM = 1;

    private static final RatioMeter METER =
            new RatioMeter(System::nanoTime, Duration.ofMillis(1500), Duration.ofMillis(20), 51);

    /// Starts one, and returns how many times as long as plain code Pando has taken.
    ///
    /// @throws IllegalStateException when it fails
    static Map<Comparison, Double> run() throws IOException {
        return parse(MeasuredProcess.lines(
                MeasuredJvm.command(CheckJvm.class, "-Xmx1g", List.of(), OptionalInt.of(PARALLELISM)),
                MeasuredProcess.LIMIT));
    }

    /// Other lines, such as log messages, are passed over.
    static Map<Comparison, Double> parse(List<String> lines) {
        Map<Comparison, Double> ratios = new EnumMap<>(Comparison.class);
        lines.stream().filter(line -> line.startsWith(MARK)).forEach(line -> {
            String[] parts = line.substring(MARK.length()).split(" ", -1);
            ratios.put(Comparison.of(parts[0]), Double.valueOf(parts[1]));
        });
        return ratios;
    }

    static String line(Comparison comparison, double ratio) {
        return MARK + comparison.id() + " " + ratio;
    }

    public static void main(String[] args) {
        MeasuredJvm.run(() -> {
            for (Comparison comparison : Comparison.values()) {
                System.out.println(line(comparison, comparison.measure(METER)));
            }
        });
    }

    private CheckJvm() {}
}
