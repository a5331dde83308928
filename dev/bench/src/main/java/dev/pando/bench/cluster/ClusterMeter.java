package dev.pando.bench.cluster;

import dev.pando.bench.measure.Effort;
import dev.pando.bench.measure.LatencyTiming;
import dev.pando.bench.measure.Row;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Statistics;
import dev.pando.bench.measure.Timing;
import dev.pando.bench.measure.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Measures one subject from the near one of its two nodes.
public final class ClusterMeter {

    private static final int SMALL = 64;
    private static final int LARGE = 1024;
    private static final int JOINS = 10_000;

    private final ClusterSubject subject;
    private final Effort effort;

    public ClusterMeter(ClusterSubject subject, Effort effort) {
        this.subject = subject;
        this.effort = effort;
    }

    public List<Sample> measure(Work work) throws Exception {
        return switch (work) {
            case RPC1 -> latency();
            case RPC64 ->
                List.of(Timing.of(subject.call(Work.MANY, _ -> {}), work.operationsMax(), effort)
                        .sample(Row.RPC64));
            case STREAM1 -> stream(work, subject.stream(1, SMALL), Row.STREAM1, Row.STREAM1_LOST);
            case STREAM64 -> stream(work, subject.stream(Work.MANY, SMALL), Row.STREAM64, Row.STREAM64_LOST);
            case STREAM1K -> stream(work, subject.stream(1, LARGE), Row.STREAM1K, Row.STREAM1K_LOST);
            case GROUPS ->
                List.of(Timing.of(subject.groups(JOINS), work.operationsMax(), effort)
                        .sample(Row.GROUPS));
            case GROUP ->
                List.of(Timing.of(subject.group(JOINS), work.operationsMax(), effort)
                        .sample(Row.GROUP));
            case CALL1, CALL8, CAST, SEND, PINGPONG, RING, SPAWN, START, PROCESSES, SERVERS, SKYNET, MILLION ->
                throw new IllegalArgumentException(work + " takes one node");
            case REGISTER, VISIBLE, LOOKUP, COPIES, JOIN, CONTEND ->
                throw new IllegalArgumentException(work + " takes nodes with a registry");
            case START1, START64, CALL64, KILL, KILLS ->
                throw new IllegalArgumentException(work + " takes nodes with a supervisor");
            case REGISTER1, REGISTER64, WHEREIS, READ64, LEADER ->
                throw new IllegalArgumentException(work + " takes nodes that vote");
        };
    }

    private List<Sample> latency() throws Exception {
        LatencyTiming spread = LatencyTiming.of(took -> subject.call(1, took), Work.RPC1.operationsMax(), effort);
        return List.of(spread.median(Row.RPC1), spread.slowest(Row.RPC1_P99));
    }

    /// What arrives counts, and what was lost is told beside it.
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
