package dev.pando.horde.internal.supervisor.placement;

import dev.pando.core.NodeName;
import dev.pando.horde.Candidate;
import dev.pando.horde.Placement;
import java.util.List;
import java.util.Optional;

/// As [ConsistentHash], but hashes the id together with the draw.
public record RandomPlacement() implements Placement {

    @Override
    public Optional<NodeName> place(String id, List<Candidate> candidates) {
        return place(id, 0, candidates);
    }

    @Override
    public Optional<NodeName> place(String id, long draw, List<Candidate> candidates) {
        return ConsistentHash.heaviest(id, draw, candidates);
    }

    @Override
    public boolean drawsAnew() {
        return true;
    }
}
