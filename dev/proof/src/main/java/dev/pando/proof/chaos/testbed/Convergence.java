package dev.pando.proof.chaos.testbed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How long replicated state took to converge after a fault, in milliseconds.
///
/// @param busy whether the workload went on through the merge. `converged` is not measured then, nor if no session
///     ended
/// @param remerge from the end of the fault until all pairs of nodes had a session
/// @param converged from then until every node found exactly what all nodes held
/// @param error the sampling error, by which `converged` may be too high
public record Convergence(boolean busy, Optional<Double> remerge, Optional<Double> converged, Optional<Double> error) {

    public static final Convergence NONE = new Convergence(false, Optional.empty(), Optional.empty(), Optional.empty());

    private static final int BUSY_EVERY = 4;

    /// The figures of a cycle in which the nodes have to converge.
    public interface Figures extends PlannedScenario.Remerged {

        Convergence convergence();

        /// How many processes lost a conflict.
        long conflicts();

        @Override
        default Optional<Double> remerge() {
            return convergence().remerge();
        }
    }

    public static boolean isBusy(PlannedFault cycle) {
        return cycle.number() % BUSY_EVERY == 0;
    }

    /// Measures a cycle after which the cluster has merged.
    public static Convergence of(
            PlannedFault cycle, long healed, List<History.Event> events, Optional<Agreement> agreement) {
        boolean busy = isBusy(cycle);
        Optional<Agreement> since =
                agreement.filter(_ -> !busy && events.stream().anyMatch(event -> !event.up()));
        long merged = Testbed.merged(events, healed);
        return new Convergence(
                busy,
                Optional.of(Times.millis(merged - healed)),
                since.map(agreed -> Math.max(0, Times.millis(agreed.nanos() - merged))),
                since.map(agreed -> Times.millis(agreed.errorNanos())));
    }

    /// The summary of several cycles, by the keys that it has in the report.
    public static Map<String, Object> summarize(List<? extends Figures> cycles) {
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("conflicts", cycles.stream().mapToLong(Figures::conflicts).sum());
        summary.put("remerge", Times.of(cycles, Figures::remerge));
        summary.put("converged", Times.of(cycles, cycle -> cycle.convergence().converged()));
        summary.put(
                "error", Times.of(cycles, cycle -> cycle.convergence().error()).max());
        return summary;
    }
}
