package dev.pando.bench.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Compares how long Pando takes for a few things, beside a baseline, with what is stated.
///
/// Each round is a new JVM, and a comparison is repeated only while it is above its limit: the compiler and other
/// work on the machine can make a round slower than Pando is, but none makes it faster.
public final class SpeedCheck {

    private static final int ROUNDS_MAX = 3;

    /// Measures a comparison once.
    @FunctionalInterface
    interface Round {
        double measure(Comparison comparison) throws IOException;
    }

    /// The result of one comparison.
    ///
    /// @param ratio how many times as long Pando has taken as the baseline
    /// @param limit the highest ratio that is good enough
    public record Outcome(String title, double ratio, double limit) {

        public boolean isMet() {
            return ratio <= limit;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "%s: %.2f times as long as the baseline, expected at most %.2f", title, ratio, limit);
        }
    }

    /// Takes about six minutes, or two without PostgreSQL and `wrk`.
    ///
    /// @throws IllegalStateException when a JVM fails
    public static List<Outcome> run(Consumer<String> progress) throws IOException {
        List<StatedRatio> stated = StatedRatio.all();
        if (!ServiceRatios.canRun()) {
            progress.accept("PostgreSQL or wrk is not installed: the donation service is left out");
            stated = stated.stream()
                    .filter(one -> !one.comparison().isOfService())
                    .toList();
        }
        return run(stated, CheckJvm::run, progress);
    }

    static List<Outcome> run(List<StatedRatio> stated, Round round, Consumer<String> progress) throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        for (StatedRatio one : stated) {
            Comparison comparison = one.comparison();
            double best = Double.POSITIVE_INFINITY;
            for (int number = 1; number <= ROUNDS_MAX && best > one.limit(); number++) {
                double ratio = round.measure(comparison);
                progress.accept(String.format(Locale.ROOT, "%s, round %d: %.2f", comparison.id(), number, ratio));
                best = Math.min(best, ratio);
            }
            outcomes.add(new Outcome(comparison.title(), best, one.limit()));
        }
        return outcomes;
    }
}
