package dev.pando.global;

import dev.pando.core.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The status of a registry, as one node sees it.
///
/// @param voters the current voters
/// @param leader the current leader; empty if this node knows none
/// @param term grows with each election
/// @param commitIndex how many log entries are committed, according to the voter that this node follows
/// @param names how many keys are held
/// @param own how many of them processes of this node hold
/// @param leaseLeft how long these processes may keep their keys without a renewal; zero if this node holds no
///     lease
/// @param forgotten how often the voters had forgotten this node's session before its lease expired. More than 0
///     means that a majority has lost its log, and that names may have had two holders for the rest of a lease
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
