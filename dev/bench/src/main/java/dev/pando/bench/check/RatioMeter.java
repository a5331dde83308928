package dev.pando.bench.check;

import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Statistics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/// Times two loads by turns, a few milliseconds each, so that other work on the machine meets both alike.
///
/// @param nanos the clock
/// @param warmUp of each load
/// @param batch about how long each turn takes
/// @param turns how many times each load is measured
record RatioMeter(LongSupplier nanos, Duration warmUp, Duration batch, int turns) {

    /// The time per operation of the first load, divided by that of the second: the median of all turns.
    double ratio(Load one, Load other) throws Exception {
        long operations = warmUp(one);
        long others = warmUp(other);
        List<Double> ratios = new ArrayList<>();
        for (int turn = 0; turn < turns; turn++) {
            double took = (double) run(one, operations) / operations;
            ratios.add(took / ((double) run(other, others) / others));
        }
        return Statistics.median(ratios);
    }

    /// How many operations fill a batch once the load is compiled.
    private long warmUp(Load load) throws Exception {
        long end = nanos.getAsLong() + warmUp.toNanos();
        long operations = 1;
        long took;
        do {
            took = run(load, operations);
            operations = took < batch.toNanos() / 2 ? 2 * operations : operations;
        } while (took < batch.toNanos() / 2 || nanos.getAsLong() - end < 0);
        return operations;
    }

    private long run(Load load, long operations) throws Exception {
        long start = nanos.getAsLong();
        load.run(operations);
        long took = nanos.getAsLong() - start;
        load.settle();
        return took;
    }
}
