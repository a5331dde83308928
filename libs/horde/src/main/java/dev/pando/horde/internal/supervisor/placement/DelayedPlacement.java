package dev.pando.horde.internal.supervisor.placement;

import dev.pando.core.NodeName;
import dev.pando.horde.Candidate;
import dev.pando.horde.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A placement that may wait for missing nodes before it falls back to others, or that wraps one that may.
///
/// It reads no clock: the supervisor passes in how long nodes have been missing. So it is still a pure function.
/// Nodes with the same candidates differ only in when they fall back, by the difference of their failure detection.
public interface DelayedPlacement extends Placement {

    /// How long no candidate has had a label with a value.
    @FunctionalInterface
    interface Absence {

        /// Longer than any delay.
        Absence FOREVER = (_, _) -> Duration.ofSeconds(Long.MAX_VALUE);

        Duration of(String label, String value);
    }

    Optional<NodeName> place(String id, long draw, List<Candidate> candidates, Absence absence);

    /// The labels whose [Absence] matters.
    Stream<String> delayedLabels();

    static Stream<String> delayedLabels(Placement placement) {
        return placement instanceof DelayedPlacement delayed ? delayed.delayedLabels() : Stream.empty();
    }

    /// Asks any placement, with the absence if it takes one.
    static Optional<NodeName> ask(
            Placement placement, String id, long draw, List<Candidate> candidates, Absence absence) {
        return placement instanceof DelayedPlacement delayed
                ? delayed.place(id, draw, candidates, absence)
                : placement.place(id, draw, candidates);
    }

    @Override
    default Optional<NodeName> place(String id, long draw, List<Candidate> candidates) {
        return place(id, draw, candidates, Absence.FOREVER);
    }
}
