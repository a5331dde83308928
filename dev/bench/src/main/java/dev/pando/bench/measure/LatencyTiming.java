package dev.pando.bench.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;

/// The latency of the single operations of a load: two quantiles for each measured batch.
///
/// @param medians nanoseconds within which half of a batch was done
/// @param slowest nanoseconds within which 99 of a hundred were
public record LatencyTiming(Timing timing, List<Long> medians, List<Long> slowest) {

    /// Measures it.
    ///
    /// @param work makes the load, which reports how many nanoseconds each operation took
    public static LatencyTiming of(Function<LongConsumer, Load> work, long operationsMax, Effort effort)
            throws Exception {
        Latencies latencies = new Latencies();
        Load load = work.apply(latencies);
        List<Long> medians = new ArrayList<>();
        List<Long> slowest = new ArrayList<>();
        Timing timing = Timing.of(
                new Load() {
                    @Override
                    public void run(long operations) throws Exception {
                        latencies.clear();
                        load.run(operations);
                    }

                    @Override
                    public void settle() throws Exception {
                        medians.add(latencies.quantile(0.5));
                        slowest.add(latencies.quantile(0.99));
                        load.settle();
                    }
                },
                operationsMax,
                effort);
        return new LatencyTiming(timing, timing.measured(medians), timing.measured(slowest));
    }

    public Sample median(Row row) {
        return Sample.medianTime(row, medians);
    }

    public Sample slowest(Row row) {
        return Sample.medianTime(row, slowest);
    }
}
