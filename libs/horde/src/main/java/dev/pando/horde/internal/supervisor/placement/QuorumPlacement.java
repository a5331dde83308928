package dev.pando.horde.internal.supervisor.placement;

import dev.pando.core.NodeName;
import dev.pando.horde.Candidate;
import dev.pando.horde.Placement;
import dev.pando.horde.Quorum;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A placement that applies only while this node sees a majority of the voters.
public record QuorumPlacement(Placement among, Quorum quorum) implements DelayedPlacement {

    @Override
    public Optional<NodeName> place(String id, List<Candidate> candidates) {
        return among.place(id, candidates);
    }

    @Override
    public Optional<NodeName> place(String id, long draw, List<Candidate> candidates, Absence absence) {
        return DelayedPlacement.ask(among, id, draw, candidates, absence);
    }

    @Override
    public Optional<Quorum> required() {
        return Optional.of(quorum);
    }

    @Override
    public Stream<String> delayedLabels() {
        return DelayedPlacement.delayedLabels(among);
    }

    @Override
    public boolean drawsAnew() {
        return among.drawsAnew();
    }
}
