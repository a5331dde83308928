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

    /// One carrier thread, so that random scheduling does not decide which virtual threads share a processor.
    private static final int PARALLELISM = 1;

    private static final RatioMeter METER =
            new RatioMeter(System::nanoTime, Duration.ofMillis(1500), Duration.ofMillis(20), 51);

    /// Starts one, and returns how many times as long as plain code Pando has taken.
    ///
    /// @throws IllegalStateException when it fails
    static Map<Comparison, Double> run() throws IOException {
        List<String> command = MeasuredJvm.command(CheckJvm.class, "-Xmx1g", List.of(), OptionalInt.of(PARALLELISM));
        Map<Comparison, Double> ratios = new EnumMap<>(Comparison.class);
        MeasuredProcess.results(command, Ratio.class).forEach(one -> ratios.put(one.comparison(), one.value()));
        return ratios;
    }

    record Ratio(Comparison comparison, double value) {}

    public static void main(String[] args) {
        MeasuredJvm.run(() -> {
            for (Comparison comparison : Comparison.values()) {
                MeasuredJvm.print(new Ratio(comparison, comparison.measure(METER)));
            }
        });
    }

    private CheckJvm() {}
}
