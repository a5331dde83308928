package dev.pando.bench.global;

import dev.pando.bench.measure.Effort;
import dev.pando.bench.measure.Latencies;
import dev.pando.bench.measure.LatencyTiming;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Meter;
import dev.pando.bench.measure.Row;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Work;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// Measures names that a majority grants, from one of the nodes.
public record GlobalMeter(GlobalSubject subject, Effort effort) implements Meter {

    private static final int HELD = 10_000;

    @Override
    public List<Sample> measure(Work work) throws Exception {
        return switch (work) {
            case REGISTER1 -> register();
            case REGISTER64 -> time(Row.REGISTER64, subject.register(Work.MANY, _ -> {}));
            case WHEREIS -> time(Row.WHEREIS, subject.lookUp(names()));
            case READ64 -> time(Row.READ64, subject.read(Work.MANY, names()));
            case LEADER -> lose();
            default -> throw foreign(work);
        };
    }

    private int names() {
        return Math.min(HELD, effort.names());
    }

    /// After each batch of names comes one of what a name costs at least, so that both see the same disk.
    private List<Sample> register() throws Exception {
        Latencies bare = new Latencies();
        Load floor = subject.bare(bare);
        List<Long> floors = new ArrayList<>();
        LatencyTiming spread = LatencyTiming.of(
                took -> {
                    Load names = subject.register(1, took);
                    return new Load() {
                        private long last;

                        @Override
                        public void run(long operations) throws Exception {
                            last = operations;
                            names.run(operations);
                        }

                        @Override
                        public void settle() throws Exception {
                            names.settle();
                            bare.clear();
                            floor.run(last);
                            floors.add(bare.quantile(0.5));
                        }
                    };
                },
                Work.REGISTER1.operationsMax(),
                effort);
        List<Long> measured = spread.timing().measured(floors);
        List<Double> times = IntStream.range(0, measured.size())
                .mapToObj(i -> (double) spread.medians().get(i) / measured.get(i))
                .toList();
        return List.of(
                spread.timing().sample(Row.REGISTER1),
                spread.median(Row.REGISTER1_MEDIAN),
                spread.slowest(Row.REGISTER1_P99),
                Sample.medianTime(Row.REGISTER1_BARE, measured),
                Sample.median(Row.REGISTER1_TIMES, times));
    }

    private List<Sample> lose() throws Exception {
        long end = System.nanoTime() + effort.warmUp().toNanos();
        while (System.nanoTime() - end < 0) {
            subject.lose();
        }
        List<Long> losses = effort.repeat(subject::lose);
        return List.of(
                Sample.medianTime(Row.LEADER, losses),
                Sample.medianTime(Row.LEADER_MAX, List.of(Collections.max(losses))));
    }
}
