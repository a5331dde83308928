package dev.pando.bench.measure;

import java.util.Collections;
import java.util.List;

/// The figures of several rounds.
///
/// @param best the fastest or the smallest, as the unit has it
/// @param rounds how many values there were
public record Statistics(double median, double best, double worst, int rounds) {

    public static Statistics of(Unit unit, List<Double> values) {
        double best = unit.best(values);
        double min = Collections.min(values);
        return new Statistics(median(values), best, best == min ? Collections.max(values) : min, values.size());
    }

    /// The middle value, or the mean of the two in the middle.
    public static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }
}
