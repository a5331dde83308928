package dev.pando.proof.chaos.grants;

import dev.pando.proof.chaos.names.NamesSnapshot.Found;
import java.util.List;
import java.util.Optional;

/// How a node stands in a registry whose names a majority grants.
///
/// @param leader who leads the voters as this node knows it
/// @param index how much the voters have agreed on, as this node knows it
/// @param asking how many callers wait for an answer
/// @param stragglers how many holders have left code behind that runs on
/// @param held whom of this node's processes take which name for theirs
/// @param found what is found here without asking
public record GrantsSnapshot(
        List<String> voters,
        Optional<String> leader,
        int term,
        long index,
        int asking,
        int stragglers,
        List<Found> held,
        List<Found> found,
        List<String> faults) {

    public String told() {
        return "voters " + String.join(", ", voters) + ", leader " + leader.orElse("unknown") + ", term " + term + ", "
                + index + " entries, " + found.size() + " names found, " + held.size() + " held here";
    }
}
