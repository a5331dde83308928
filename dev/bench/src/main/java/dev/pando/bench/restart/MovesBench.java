package dev.pando.bench.restart;

import dev.pando.bench.restart.CounterJvm.Sweep;
import dev.pando.bench.restart.MovesReport.Line;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Starts many workers on three nodes, shuts one node down gracefully, and calls every worker again.
public final class MovesBench {
    /// Long enough that no release has to give up a state.
    private static final Duration DRAIN = Duration.ofMinutes(5);

    /// Keeps the replication and compilation that follow one phase out of the next one's figures.
    private static final Duration PAUSE = Duration.ofSeconds(3);

    /// Measures the candidates one after another, each in new JVMs.
    public static MovesReport run(List<Candidate> candidates, int workers, Consumer<String> log)
            throws IOException, InterruptedException {
        List<Line> lines = new ArrayList<>();
        for (Candidate candidate : candidates) {
            log.accept("measuring " + candidate.name());
            try (var nodes = new Deployment(candidate, Optional.empty(), "-Xmx1g", Optional.of(DRAIN))) {
                lines.add(measure(candidate, nodes, workers));
            }
        }
        return new MovesReport(workers, lines);
    }

    /// The youngest node leaves, so Pekko's coordinator stays where it is.
    private static Line measure(Candidate candidate, Deployment nodes, int workers)
            throws IOException, InterruptedException {
        for (int i = 0; i < Deployment.NODES; i++) {
            nodes.startNode();
        }
        CounterJvm caller = nodes.node(0);
        CounterJvm leaving = nodes.node(Deployment.NODES - 1);
        Thread.sleep(PAUSE);
        Sweep first = caller.incrementAll(workers);
        long moved = leaving.created();
        if (moved == 0) {
            throw new IllegalStateException("the leaving node of " + candidate.name() + " has no workers");
        }
        Thread.sleep(PAUSE);

        Usage before = nodes.usage();
        leaving.closeNode();
        Usage left = nodes.usage();
        Sweep second = caller.incrementAll(workers);
        Usage answered = nodes.usage();
        return new Line(
                candidate.name(),
                workers / first.seconds(),
                moved,
                left.since(before, moved),
                answered.since(before, moved),
                first.failed() + second.failed(),
                second.fresh());
    }

    private MovesBench() {}
}
