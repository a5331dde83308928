package dev.pando.bench.restart;

import java.util.List;
import java.util.Locale;

/// The figures of `pando bench restart`.
public record RestartReport(List<Line> lines) {
    /// Of the answered calls, in milliseconds. A lost call would only show its timeout.
    public record Tail(double p99, double worst) {
        static Tail of(List<Double> ascending) {
            return new Tail(ascending.get(Math.ceilDiv(ascending.size() * 99, 100) - 1), ascending.getLast());
        }
    }

    /// One rolling restart.
    ///
    /// @param lostStates the counters that lack a confirmed increment at the end
    /// @param closeMillis the longest graceful shutdown
    public record Line(
            RestartBench.Kind kind,
            String candidate,
            boolean isPekko,
            int failedCalls,
            int lostStates,
            Tail quiet,
            Tail restart,
            double closeMillis) {}

    public List<Line> of(RestartBench.Kind kind) {
        return lines.stream().filter(line -> line.kind() == kind).toList();
    }

    /// Whether this build has failed no call and lost no state.
    public boolean passes() {
        return lines.stream()
                .filter(line -> line.candidate().equals(Candidate.PANDO.name()))
                .allMatch(line -> line.failedCalls() + line.lostStates() == 0);
    }

    public String text() {
        var text = new StringBuilder("""
                               failed    lost      quiet, ms    restart, ms  longest
                                calls  states     p99  worst     p99  worst    close
            """);
        for (Line line : lines) {
            text.append(String.format(
                    Locale.ROOT,
                    "%-9s %-8s %6d %7d %7.1f %6.1f %7.1f %6.0f %8.0f%n",
                    line.kind(),
                    line.candidate(),
                    line.failedCalls(),
                    line.lostStates(),
                    line.quiet().p99(),
                    line.quiet().worst(),
                    line.restart().p99(),
                    line.restart().worst(),
                    line.closeMillis()));
        }
        return text.toString();
    }
}
