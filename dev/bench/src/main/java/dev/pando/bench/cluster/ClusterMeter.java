package dev.pando.bench.cluster;

import dev.pando.bench.measure.Effort;
import dev.pando.bench.measure.LatencyTiming;
import dev.pando.bench.measure.Meter;
import dev.pando.bench.measure.Row;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Statistics;
import dev.pando.bench.measure.Timing;
import dev.pando.bench.measure.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Measures one subject from the near one of its two nodes.
public record ClusterMeter(ClusterSubject subject, Effort effort) implements Meter {

    private static final int SMALL = 64;
    private static final int LARGE = 1024;
    private static final int JOINS = 10_000;

    @Override
    public List<Sample> measure(Work work) throws Exception {
        return switch (work) {
            case RPC1 -> latency();
            case RPC64 -> time(Row.RPC64, subject.call(Work.MANY, _ -> {}));
            case STREAM1 -> stream(work, subject.stream(1, SMALL), Row.STREAM1, Row.STREAM1_LOST);
            case STREAM64 -> stream(work, subject.stream(Work.MANY, SMALL), Row.STREAM64, Row.STREAM64_LOST);
            case STREAM1K -> stream(work, subject.stream(1, LARGE), Row.STREAM1K, Row.STREAM1K_LOST);
            case GROUPS -> time(Row.GROUPS, subject.groups(JOINS));
            case GROUP -> time(Row.GROUP, subject.group(JOINS));
            default -> throw foreign(work);
        };
    }

    private List<Sample> latency() throws Exception {
        LatencyTiming spread = LatencyTiming.of(took -> subject.call(1, took), Work.RPC1.operationsMax(), effort);
        return List.of(spread.median(Row.RPC1), spread.slowest(Row.RPC1_P99));
    }

    /// The rate counts the messages that arrive. A second row reports the lost ones.
    private List<Sample> stream(Work work, ClusterSubject.Stream stream, Row rate, Row lost) throws Exception {
        List<Long> arrivals = new ArrayList<>();
        Timing timing = Timing.of(operations -> arrivals.add(stream.run(operations)), work.operationsMax(), effort);
        List<Long> arrived = timing.measured(arrivals);
        List<Double> rates = IntStream.range(0, arrived.size())
                .mapToObj(batch ->
                        rate.unit().of(arrived.get(batch), timing.nanos().get(batch)))
                .toList();
        double sent = (double) timing.operations() * arrived.size();
        double share = 1 - arrived.stream().mapToLong(Long::longValue).sum() / sent;
        return List.of(new Sample(rate, Statistics.median(rates)), new Sample(lost, 100 * share));
    }
}
