package dev.pando.horde.internal.supervisor;

import dev.pando.cluster.Cluster;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.wire.Payload;
import dev.pando.horde.Candidate;
import dev.pando.horde.SupervisorOptions;
import dev.pando.horde.internal.GroupedLog;
import dev.pando.horde.internal.supervisor.DelayedPlacement.Absence;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.slf4j.event.Level;

/// Calls the user's placement and hooks to choose the node of a child. If that code throws, the error is logged
/// and no node is chosen. Confined to the server's process.
final class Placer {

    private final Cluster cluster;
    private final Node node;
    private final SupervisorOptions options;
    private final Peers peers;
    private final Replica replica;
    private final GroupedLog eventLog;

    Placer(Cluster cluster, SupervisorOptions options, Peers peers, Replica replica, GroupedLog eventLog) {
        this.cluster = cluster;
        this.node = cluster.node();
        this.options = options;
        this.peers = peers;
        this.replica = replica;
        this.eventLog = eventLog;
    }

    /// The node for a child; empty if placement chooses none, or fails. Only this method observes the delay of
    /// a [DelayedPlacement]. The others serve planned moves, which start no second copy.
    Optional<NodeName> place(ChildSpec spec) {
        return place(spec, candidates(spec), peers.labels()::absence);
    }

    /// Whether placement would choose this node if it were the only one.
    boolean mayRunHere(ChildSpec spec) {
        List<Candidate> here = candidates(spec).stream()
                .filter(candidate -> candidate.node().equals(node.name()))
                .toList();
        return place(spec, here, Absence.FOREVER).isPresent();
    }

    /// The node for a child, if that is not this one.
    ///
    /// @param without the nodes to exclude
    Optional<NodeName> elsewhere(ChildSpec spec, Set<NodeName> without) {
        List<Candidate> others = candidates(spec).stream()
                .filter(candidate -> !without.contains(candidate.node()))
                .toList();
        return place(spec, others, Absence.FOREVER).filter(chosen -> !chosen.equals(node.name()));
    }

    /// Whether placement would now choose another node for a child that runs here.
    boolean isMisplaced(Entry entry) {
        return !options.placement().drawsAnew()
                && elsewhere(entry.spec(), Set.of()).isPresent();
    }

    /// Whether the hook allows a take-over; `false` if it throws.
    boolean mayTakeOver(String id, NodeName from) {
        try {
            return options.takeOvers().allow(id, from, node.name());
        } catch (RuntimeException e) {
            eventLog.add(Level.WARN, "does not take over", id, "the TakeOvers hook has failed: " + e);
            return false;
        }
    }

    private List<Candidate> candidates(ChildSpec spec) {
        return peers
                .with(spec.behaviour().resources().stream().map(Class::getName).toList())
                .stream()
                .map(this::candidate)
                .toList();
    }

    private Candidate candidate(NodeName of) {
        SortedMap<String, String> labels =
                of.equals(node.name()) ? cluster.labels() : cluster.labels(of).orElseGet(Collections::emptySortedMap);
        return new Candidate(of, labels, replica.countOwnedBy(of));
    }

    /// Calls the placement. An exception must not end the server, which would also end all children of this node.
    private Optional<NodeName> place(ChildSpec spec, List<Candidate> candidates, Absence absence) {
        try {
            long draw = replica.draw(new Payload(spec.id()));
            return candidates.isEmpty()
                    ? Optional.empty()
                    : DelayedPlacement.ask(options.placement(), spec.id(), draw, candidates, absence);
        } catch (RuntimeException e) {
            eventLog.add(Level.WARN, "finds no node for", spec.id(), "the placement has failed: " + e);
            return Optional.empty();
        }
    }
}
