package dev.pando.global;

import dev.pando.core.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// How a registry stands, as one node sees it.
///
/// @param voters who votes
/// @param leader who decides now; empty when this node knows of nobody
/// @param term grows with each election
/// @param commitIndex how many entries the voters have agreed on, as the voter knows it that this node listens to
/// @param names how many keys are held
/// @param own how many of them processes of this node hold
/// @param leaseLeft for how long these may go on if nothing is heard from a majority; zero when this node holds
///     no lease
/// @param forgotten how often the voters did not know this node's session any more although its lease was not over.
///     More than 0 says that a majority of them has lost its log, and that names may have had two holders for the
///     rest of a lease
public record GlobalStatus(
        List<NodeName> voters,
        Optional<NodeName> leader,
        int term,
        long commitIndex,
        int names,
        int own,
        Duration leaseLeft,
        int forgotten) {

    public GlobalStatus {
        voters = List.copyOf(voters);
    }
}
