package dev.pando.bench.check;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.MeasuredProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/// The main class of a JVM that measures one comparison. Pando has warmed up for only 1.5 s by then, so the ratio
/// also guards the cold rows.
final class CheckJvm {

    /// One carrier thread, so that random scheduling does not decide which virtual threads share a processor.
    private static final int PARALLELISM = 1;

    private static final RatioMeter METER =
            new RatioMeter(System::nanoTime, Duration.ofMillis(1500), Duration.ofMillis(20), 31);

    /// Starts one, and returns how many times as long as the baseline Pando has taken.
    ///
    /// @throws IllegalStateException when it fails
    static double run(Comparison comparison) throws IOException {
        List<String> command =
                MeasuredJvm.command(CheckJvm.class, "-Xmx1g", List.of(comparison.id()), OptionalInt.of(PARALLELISM));
        return MeasuredProcess.results(command, Double.class).getFirst();
    }

    public static void main(String[] args) {
        MeasuredJvm.run(() -> MeasuredJvm.print(Comparison.of(args[0]).measure(METER)));
    }

    private CheckJvm() {}
}
