package dev.pando.bench.failover;

import dev.pando.bench.measure.Effort;
import dev.pando.bench.measure.Meter;
import dev.pando.bench.measure.Row;
import dev.pando.bench.measure.Sample;
import dev.pando.bench.measure.SizedRow;
import dev.pando.bench.measure.Work;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/// Measures a distributed supervisor from one of its nodes.
public record FailoverMeter(FailoverSubject subject, Effort effort) implements Meter {

    private static final int WARM_UP = 1_000;
    private static final int CALLED = 10_000;
    private static final int KILLED = 10_000;
    private static final int KILLED_AGAIN = 1_000;

    private static final List<SizedRow> START1 = List.of(
            new SizedRow(Row.START1_1K, 1_000),
            new SizedRow(Row.START1_10K, 10_000),
            new SizedRow(Row.START1_50K, 50_000));

    private static final List<SizedRow> START64 = List.of(
            new SizedRow(Row.START64_1K, 1_000),
            new SizedRow(Row.START64_10K, 10_000),
            new SizedRow(Row.START64_50K, 50_000));

    @Override
    public List<Sample> measure(Work work) throws Exception {
        return switch (work) {
            case START1 -> start(1, START1);
            case START64 -> start(Work.MANY, START64);
            case CALL64 -> time(Row.CALL64, subject.call(Work.MANY, Math.min(CALLED, workersMax())));
            case KILL -> kill();
            case KILLS -> killAgainAndAgain();
            default -> throw foreign(work);
        };
    }

    private int workersMax() {
        return Math.min(subject.workersMax(), effort.names());
    }

    private List<Sample> start(int callers, List<SizedRow> rows) throws Exception {
        List<Integer> few = List.of(Math.min(WARM_UP, workersMax()));
        effort.warmUp(() -> subject.start(callers, few));
        List<SizedRow> marks = SizedRow.within(rows, workersMax());
        return SizedRow.rates(marks, effort.repeat(() -> subject.start(callers, SizedRow.counts(marks))));
    }

    private List<Sample> kill() throws Exception {
        int workers = Math.min(KILLED, workersMax());
        long end = System.nanoTime() + effort.warmUp().toNanos();
        while (System.nanoTime() - end < 0) {
            subject.kill(workers);
        }
        List<FailoverSubject.Loss> losses = effort.repeat(() -> subject.kill(workers));
        List<Sample> samples = new ArrayList<>(List.of(
                Sample.medianTime(Row.KILL, times(losses, FailoverSubject.Loss::back)),
                Sample.medianTime(Row.KILL_NOTICED, times(losses, FailoverSubject.Loss::noticed))));
        List<WorkerAudit> audits = audits(losses);
        if (!audits.isEmpty()) {
            samples.add(new Sample(
                    Row.KILL_LOST, audits.stream().mapToInt(WorkerAudit::lost).sum()));
            samples.add(new Sample(
                    Row.KILL_DOUBLED,
                    audits.stream().mapToInt(WorkerAudit::doubled).sum()));
        }
        return samples;
    }

    private static List<WorkerAudit> audits(List<FailoverSubject.Loss> losses) {
        return losses.stream().flatMap(loss -> loss.audit().stream()).toList();
    }

    private List<Sample> killAgainAndAgain() throws Exception {
        int workers = Math.min(KILLED_AGAIN, workersMax());
        List<FailoverSubject.Loss> losses = new ArrayList<>();
        for (int run = 0; run < effort.runs(); run++) {
            losses.add(subject.kill(workers));
        }
        List<Long> back = times(losses, FailoverSubject.Loss::back);
        List<WorkerAudit> audits = audits(losses);
        return List.of(
                new Sample(
                        Row.KILLS, audits.stream().filter(WorkerAudit::isNone).count()),
                new Sample(
                        Row.KILLS_WRONG,
                        audits.stream()
                                .mapToInt(audit -> audit.lost() + audit.doubled())
                                .sum()),
                Sample.medianTime(Row.KILLS_MEDIAN, back),
                Sample.medianTime(Row.KILLS_MAX, List.of(Collections.max(back))),
                Sample.medianTime(Row.KILLS_NOTICED, times(losses, FailoverSubject.Loss::noticed)));
    }

    private static List<Long> times(List<FailoverSubject.Loss> losses, Function<FailoverSubject.Loss, Long> time) {
        return losses.stream().map(time).toList();
    }
}
