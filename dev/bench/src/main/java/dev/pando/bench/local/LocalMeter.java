package dev.pando.bench.local;

import dev.pando.bench.measure.Effort;
import dev.pando.bench.measure.Load;
import dev.pando.bench.measure.Memory;
import dev.pando.bench.measure.Meter;
import dev.pando.bench.measure.Population;
import dev.pando.bench.measure.Row;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.Timing;
import dev.pando.bench.measure.Work;
import dev.pando.bench.savina.Banking;
import dev.pando.bench.savina.Big;
import dev.pando.bench.savina.Chameneos;
import dev.pando.bench.savina.Philosophers;
import java.util.ArrayList;
import java.util.List;

/// Measures one subject, in the virtual machine that it has to itself.
public record LocalMeter(LocalSubject subject, Effort effort) implements Meter {

    private static final int RING = 1_000;
    private static final int LEAVES = 100_000;
    private static final int MILLION = 1_000_000;

    /// Idle processes are weighed after a tenth of them has been started and stopped.
    private static final int TRIAL = 10;

    @Override
    public List<Sample> measure(Work work) throws Exception {
        return switch (work) {
            case CALL1 -> {
                Timing timing = time(work, subject.call(1));
                yield List.of(timing.sample(Row.CALL1), timing.allocated(Row.CALL1_ALLOCATED));
            }
            case CALL8 -> time(Row.CALL8, subject.call(8));
            case OUTSIDE ->
                List.of(
                        time(work, subject.outside(1)).sample(Row.OUTSIDE1),
                        time(work, subject.outside(Work.MANY)).sample(Row.OUTSIDE64));
            case CAST -> time(Row.CAST, subject.cast());
            case SEND -> {
                Timing timing = time(work, subject.send());
                yield List.of(timing.sample(Row.SEND), timing.allocated(Row.SEND_ALLOCATED));
            }
            case PINGPONG -> time(Row.PINGPONG, subject.pingPong());
            case RING -> ring();
            case SPAWN -> time(Row.SPAWN, subject.spawn());
            case START ->
                List.of(time(work, Load.starting(subject.servers())).together().sample(Row.START));
            case PROCESSES -> weigh(subject.processes(), Row.PROCESS_HEAP, Row.PROCESS_RESIDENT);
            case SERVERS -> weigh(subject.servers(), Row.SERVER_HEAP, Row.SERVER_RESIDENT);
            case SKYNET -> skynet();
            case BIG -> time(Row.BIG, subject.savina(Big.MEASURED));
            case BANKING -> time(Row.BANKING, subject.savina(Banking.MEASURED));
            case PHILOSOPHERS -> time(Row.PHILOSOPHERS, subject.savina(Philosophers.MEASURED));
            case CHAMENEOS -> time(Row.CHAMENEOS, subject.savina(Chameneos.MEASURED));
            case MILLION -> startAndStop(subject.servers());
            default -> throw foreign(work);
        };
    }

    /// The first ring is the cold one, and a second ring is the warm one. Each thread of the first ring enters its
    /// loop in the interpreter and switches to compiled code separately, which for a thousand threads outlasts the
    /// warm-up.
    private List<Sample> ring() throws Exception {
        Sample cold = cold(Row.RING_COLD, subject.ring(RING));
        return List.of(time(Work.RING, subject.ring(RING)).sample(Row.RING), cold);
    }

    private List<Sample> skynet() throws Exception {
        Load skynet = subject.skynet(LEAVES);
        Sample cold = cold(Row.SKYNET_COLD, skynet);
        return List.of(time(Work.SKYNET, skynet).sample(Row.SKYNET), cold);
    }

    /// Must be the first measurement in this virtual machine.
    private Sample cold(Row row, Load load) throws Exception {
        return Timing.of(load, row.work().operationsMax(), effort.cold()).sample(row);
    }

    private List<Sample> weigh(Population population, Row heap, Row resident) throws Exception {
        int count = effort.population();
        population.start(count / TRIAL);
        population.stop();
        Memory before = Memory.now();
        population.start(count);
        Memory after = Memory.now();
        population.stop();
        List<Sample> samples = new ArrayList<>();
        samples.add(new Sample(heap, (double) (after.heap() - before.heap()) / count));
        if (before.resident().isPresent() && after.resident().isPresent()) {
            double bytes = after.resident().getAsLong() - before.resident().getAsLong();
            samples.add(new Sample(resident, bytes / count));
        }
        return samples;
    }

    private List<Sample> startAndStop(Population population) throws Exception {
        population.start(MILLION / TRIAL);
        population.stop();
        long start = System.nanoTime();
        population.start(MILLION);
        long started = System.nanoTime();
        population.stop();
        long stopped = System.nanoTime();
        return List.of(
                new Sample(Row.MILLION_STARTED, Row.MILLION_STARTED.unit().of(1, started - start)),
                new Sample(Row.MILLION_STOPPED, Row.MILLION_STOPPED.unit().of(1, stopped - started)));
    }
}
