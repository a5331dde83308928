package dev.pando.proof.chaos.testbed;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A summary of durations, in milliseconds.
public record Times(int count, Optional<Double> median, Optional<Double> p99, Optional<Double> max) {

    public static Times of(List<Double> times) {
        if (times.isEmpty()) {
            return new Times(0, Optional.empty(), Optional.empty(), Optional.empty());
        }
        List<Double> sorted = times.stream().sorted().toList();
        int half = sorted.size() / 2;
        double median = sorted.size() % 2 == 1 ? sorted.get(half) : (sorted.get(half - 1) + sorted.get(half)) / 2;
        int rank = (sorted.size() * 99 + 99) / 100;
        return new Times(
                sorted.size(), Optional.of(median), Optional.of(sorted.get(rank - 1)), Optional.of(sorted.getLast()));
    }

    /// Summarizes a duration that only some of the figures have.
    public static <F> Times of(List<F> figures, Function<F, Optional<Double>> time) {
        return of(figures.stream().flatMap(each -> time.apply(each).stream()).toList());
    }

    public static double millis(long nanos) {
        return nanos / 1e6;
    }

    public static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
