package dev.pando.bench.check;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Compares how long Pando takes for a few things, beside plain code, with what is stated.
///
/// Each round is a new JVM, and the best round of each comparison counts: the compiler and other work on the machine
/// can make a round slower than Pando is, but none makes it faster.
public final class SpeedCheck {

    private static final int ROUNDS = 3;

    /// Measures all comparisons once.
    @FunctionalInterface
    interface Round {
        Map<Comparison, Double> measure() throws IOException;
    }

    /// The result of one comparison.
    ///
    /// @param ratio how many times as long Pando has taken as the plain code
    /// @param limit the highest ratio that is good enough
    public record Outcome(String title, double ratio, double limit) {

        public boolean isMet() {
            return ratio <= limit;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "%s: %.2f times as long as plain code, expected at most %.2f", title, ratio, limit);
        }
    }

    /// Takes about a minute.
    ///
    /// @throws IllegalStateException when a JVM fails
    public static List<Outcome> run(Consumer<String> progress) throws IOException {
        return run(StatedRatio.all(), CheckJvm::run, progress);
    }

    static List<Outcome> run(List<StatedRatio> stated, Round round, Consumer<String> progress) throws IOException {
        Map<Comparison, Double> best = new EnumMap<>(Comparison.class);
        for (int number = 1; number <= ROUNDS; number++) {
            Map<Comparison, Double> ratios = round.measure();
            progress.accept("round %d of %d: %s".formatted(number, ROUNDS, text(ratios)));
            ratios.forEach((comparison, ratio) -> best.merge(comparison, ratio, Math::min));
        }
        return stated.stream()
                .map(one -> new Outcome(one.comparison().title(), measured(best, one.comparison()), one.limit()))
                .toList();
    }

    private static double measured(Map<Comparison, Double> ratios, Comparison comparison) {
        return Objects.requireNonNull(ratios.get(comparison), () -> "not measured: " + comparison.id());
    }

    private static String text(Map<Comparison, Double> ratios) {
        return ratios.entrySet().stream()
                .map(one -> String.format(Locale.ROOT, "%s %.2f", one.getKey().id(), one.getValue()))
                .collect(Collectors.joining(", "));
    }
}
