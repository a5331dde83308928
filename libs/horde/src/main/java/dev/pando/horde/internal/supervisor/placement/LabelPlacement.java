package dev.pando.horde.internal.supervisor.placement;

import dev.pando.core.NodeName;
import dev.pando.horde.Candidate;
import dev.pando.horde.Placement;
import dev.pando.horde.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// A placement among the nodes that have the first of some values of a label.
///
/// @param delay how long a value must have had no node before the next one is tried
public record LabelPlacement(
        Placement among, String label, Function<String, List<String>> valuesOfId, Duration delay, Otherwise otherwise)
        implements DelayedPlacement {

    /// Where a child runs while no node has any of the values.
    public enum Otherwise {
        NOWHERE,
        ANYWHERE
    }

    public LabelPlacement {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("the delay is " + delay + ": give 0 or a time above it");
        }
    }

    /// For one value, without a delay.
    public LabelPlacement(Placement among, String label, Function<String, String> valueOfId, Otherwise otherwise) {
        this(among, label, id -> List.of(valueOfId.apply(id)), Duration.ZERO, otherwise);
    }

    @Override
    public Optional<NodeName> place(String id, List<Candidate> candidates) {
        return place(id, 0, candidates);
    }

    @Override
    public Optional<Quorum> required() {
        return among.required();
    }

    @Override
    public Optional<NodeName> place(String id, long draw, List<Candidate> candidates, Absence absence) {
        for (String value : valuesOfId.apply(id)) {
            List<Candidate> labelled = candidates.stream()
                    .filter(candidate -> candidate.is(label, value))
                    .toList();
            if (!labelled.isEmpty()) {
                return DelayedPlacement.ask(among, id, draw, labelled, absence);
            }
            if (absence.of(label, value).compareTo(delay) < 0) {
                return Optional.empty();
            }
        }
        return otherwise == Otherwise.ANYWHERE
                ? DelayedPlacement.ask(among, id, draw, candidates, absence)
                : Optional.empty();
    }

    @Override
    public Stream<String> delayedLabels() {
        return Stream.concat(delay.isZero() ? Stream.empty() : Stream.of(label), DelayedPlacement.delayedLabels(among));
    }

    @Override
    public boolean drawsAnew() {
        return among.drawsAnew();
    }
}
