package dev.pando.proof.chaos.scale;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/// What a run found.
///
/// @param entries how many names there were, each of them also a member of a group
/// @param failureSeconds the failure timeout of the nodes
public record ScaleReport(
        long seed,
        int nodes,
        int entries,
        long failureSeconds,
        List<Step> steps,
        List<Traffic> idle,
        double seconds,
        List<String> faults) {

    public ScaleReport {
        steps = List.copyOf(steps);
        idle = List.copyOf(idle);
        faults = List.copyOf(faults);
    }

    /// Something that took its time.
    ///
    /// @param lost sessions that ended until then between nodes that nothing had parted
    public record Step(String what, double seconds, long lost) {}

    @JsonProperty("sound")
    public boolean isSound() {
        return faults.isEmpty();
    }
}
