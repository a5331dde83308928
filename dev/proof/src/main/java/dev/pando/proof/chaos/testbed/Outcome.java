package dev.pando.proof.chaos.testbed;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/// One cycle in the report: a fault, and what the checks found after it.
///
/// @param what the fault and the nodes that it hit
/// @param figures a record of the scenario; its components are keys of the cycle in JSON
/// @param wrong how many violations there were
/// @param faults the first of them
public record Outcome<F>(
        int number,
        String fault,
        String what,
        int nodes,
        @JsonUnwrapped F figures,
        int wrong,
        List<String> faults) {

    public static <F> Outcome<F> of(
            int number, Choice fault, String what, int nodes, F figures, List<String> violations) {
        return new Outcome<>(number, fault.id(), what, nodes, figures, violations.size(), Report.abridge(violations));
    }

    /// The figures of the cycles with one of these faults; of all cycles if none is given.
    public static <F> List<F> figuresOf(List<Outcome<F>> cycles, Choice... faults) {
        List<String> ids = Choice.ids(List.of(faults));
        return cycles.stream()
                .filter(cycle -> ids.isEmpty() || ids.contains(cycle.fault))
                .map(Outcome::figures)
                .toList();
    }
}
