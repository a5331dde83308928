package dev.pando.bench.restart;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/// The figures of `pando bench moves`.
public record MovesReport(int workers, List<Line> lines) {
    /// The rate of moves in a period, and the cost of one on all nodes together.
    public record Moves(double perSecond, double processorMicros, double bytes) {}

    /// One graceful shutdown.
    ///
    /// @param moved the workers of the node that has left
    /// @param untilLeft until that node has shut down
    /// @param untilAnswered until every worker of the cluster has answered one more call
    public record Line(
            String candidate,
            double firstCallsPerSecond,
            long moved,
            Moves untilLeft,
            Moves untilAnswered,
            int failedCalls,
            int lostStates) {}

    /// Whether this build has failed no call and lost no state.
    public boolean passes() {
        return lines.stream()
                .filter(line -> line.candidate().equals(Candidate.PANDO.name()))
                .allMatch(line -> line.failedCalls() + line.lostStates() == 0);
    }

    public String text() {
        return row(String.format(Locale.ROOT, "%,d workers", workers), Line::candidate)
                + figures("first calls a second", Line::firstCallsPerSecond)
                + figures("workers of the leaving node", Line::moved)
                + period("until the node has left", Line::untilLeft)
                + period("until all workers have answered again", Line::untilAnswered)
                + figures("failed calls", Line::failedCalls)
                + figures("lost states", Line::lostStates);
    }

    private String period(String title, Function<Line, Moves> moves) {
        return title + "\n"
                + figures("  moves a second", line -> moves.apply(line).perSecond())
                + figures(
                        "  processor time of a move, µs",
                        line -> moves.apply(line).processorMicros())
                + figures("  bytes of a move", line -> moves.apply(line).bytes());
    }

    private String figures(String title, ToDoubleFunction<Line> figure) {
        return row(title, line -> String.format(Locale.ROOT, "%,.0f", figure.applyAsDouble(line)));
    }

    private String row(String title, Function<Line, String> cell) {
        return lines.stream()
                .map(line -> String.format(Locale.ROOT, "%10s", cell.apply(line)))
                .collect(Collectors.joining("", String.format(Locale.ROOT, "%-32s", title), "\n"));
    }
}
