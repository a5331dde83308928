package dev.pando.bench.measure;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// A work and its effort. It is passed as command-line arguments, since the BEAM reads it too.
public record Job(Work work, Effort effort) {

    public List<String> arguments() {
        Stream<Long> numbers = Stream.of(
                effort.warmUp().toMillis(),
                (long) effort.batches(),
                effort.batch().toMillis(),
                (long) effort.population(),
                (long) effort.names(),
                (long) effort.runs(),
                work.operationsMax());
        return Stream.concat(Stream.of(work.id()), numbers.map(String::valueOf)).toList();
    }

    public static Job parse(List<String> arguments) {
        Effort effort = new Effort(
                Duration.ofMillis(Long.parseLong(arguments.get(1))),
                Integer.parseInt(arguments.get(2)),
                Duration.ofMillis(Long.parseLong(arguments.get(3))),
                Integer.parseInt(arguments.get(4)),
                Integer.parseInt(arguments.get(5)),
                Integer.parseInt(arguments.get(6)));
        return new Job(Work.of(arguments.getFirst()), effort);
    }
}
