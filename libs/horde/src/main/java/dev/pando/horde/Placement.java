package dev.pando.horde;

import dev.pando.core.NodeName;
import dev.pando.horde.internal.supervisor.placement.BoundedLoad;
import dev.pando.horde.internal.supervisor.placement.ConsistentHash;
import dev.pando.horde.internal.supervisor.placement.LabelPlacement;
import dev.pando.horde.internal.supervisor.placement.QuorumPlacement;
import dev.pando.horde.internal.supervisor.placement.RandomPlacement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Chooses the node on which a child runs.
///
/// ```java
/// Placement placement = Placement.consistentHash().preferring("region", "eu");
/// ```
///
/// A placement is asked when a child is started and when its node is lost, not while the child runs. It must be a
/// pure function: all nodes use the same one, and get the same answer for the same arguments.
///
/// Each node calls the placement with its own current view of the cluster. If two nodes choose differently, the
/// request is forwarded from one chosen node to the next, at most 3 times.
@FunctionalInterface
public interface Placement {

    /// The node for a child.
    ///
    /// @param candidates the nodes that can run it, ordered by name; at least one
    /// @return empty if none of them may run it for now. The child is placed as soon as one may.
    Optional<NodeName> place(String id, List<Candidate> candidates);

    /// As [#place(String, List)], for placements that choose another node for each start. The supervisor calls this
    /// method.
    ///
    /// @param draw a pseudo-random number that differs for each start of the child, and is the same on every node
    default Optional<NodeName> place(String id, long draw, List<Candidate> candidates) {
        return place(id, candidates);
    }

    /// Whether the placement chooses another node for each start. Its children never count as misplaced, see
    /// [Redistribution].
    default boolean drawsAnew() {
        return false;
    }

    /// Spreads children evenly by their ids. When a node joins or leaves, only the children of that node move.
    static Placement consistentHash() {
        return new ConsistentHash();
    }

    /// As [#consistentHash], with an upper bound for each node: the mean number of children plus the slack. A
    /// child whose node is full goes to the next node in the hash order of the child's id.
    ///
    /// Nodes learn of each other's children within milliseconds. If several nodes start many children at once, the
    /// bound can be exceeded by those that they have not learned of yet.
    ///
    /// The first node in the hash order decides where a new child starts, so concurrent requests start one copy.
    /// In a failover each node decides for itself, and without a quorum two copies can run briefly.
    ///
    /// @param slack above 0. With 0.25 a node has at most a quarter more children than the mean, rounded up.
    static Placement boundedLoad(double slack) {
        return new BoundedLoad(slack);
    }

    /// Spreads children evenly, and draws a new node for each start, wherever the child was before.
    ///
    /// All nodes draw the same node, because the seed comes from the child's id and its replicated history.
    /// Otherwise two nodes that are asked for the same child at once, or that take over from its node, would start
    /// it twice.
    static Placement random() {
        return new RandomPlacement();
    }

    /// As [#consistentHash], on nodes that see more than half of the voters. See [Quorum].
    static Placement quorum(NodeName... voters) {
        return consistentHash().withQuorum(Quorum.of(voters));
    }

    /// As [#quorum(NodeName...)], with names such as `alpha` or `alpha@host`.
    ///
    /// @since 0.5
    static Placement quorum(String voter, String... others) {
        return consistentHash().withQuorum(Quorum.of(voter, others));
    }

    /// Adds a quorum: a node that sees too few of the voters stops its children until it sees enough again. See
    /// [DistributedSupervisor].
    default Placement withQuorum(Quorum quorum) {
        return new QuorumPlacement(this, quorum);
    }

    /// The quorum that children need, if any.
    default Optional<Quorum> required() {
        return Optional.empty();
    }

    /// Restricts children to the nodes that have a label with this value. While there is no such node, the children
    /// wait.
    default Placement only(String label, String value) {
        return only(label, _ -> value);
    }

    /// As the shorter overload, but computes the label's value from the child's id.
    default Placement only(String label, Function<String, String> valueOfId) {
        return new LabelPlacement(this, label, valueOfId, LabelPlacement.Otherwise.NOWHERE);
    }

    /// Prefers the nodes that have a label with this value. While there is no such node, all nodes are used.
    default Placement preferring(String label, String value) {
        return preferring(label, _ -> value);
    }

    /// As the shorter overload, but computes the label's value from the child's id.
    default Placement preferring(String label, Function<String, String> valueOfId) {
        return new LabelPlacement(this, label, valueOfId, LabelPlacement.Otherwise.ANYWHERE);
    }

    /// Prefers the values of a label in this order, and waits before it falls back to the next one. After the last
    /// value, all nodes are used; add [#only(String, String)] with another label to limit them.
    ///
    /// ```java
    /// Placement placement = Placement.consistentHash()
    ///         .preferring("region", List.of("eu-west", "eu-central"), Duration.ofSeconds(30));
    /// ```
    ///
    /// A value is skipped once it has had no node for `delay`. Until then its children run nowhere, and their
    /// callers wait. So a partition that heals in time starts no second copy in another region. Each node counts
    /// the delay from when it saw the value's last node fail or drain, or else from the start of its supervisor.
    ///
    /// A planned move does not wait: the last node of a region hands its children over at once when it shuts down
    /// gracefully. Children return to a better value only with [Redistribution]. A placement of your own that
    /// delegates to this one gets no delay, so call this method last.
    ///
    /// @throws IllegalArgumentException if there are no values, or the delay is negative
    default Placement preferring(String label, List<String> values, Duration delay) {
        List<String> order = List.copyOf(values);
        if (order.isEmpty()) {
            throw new IllegalArgumentException("no value of the label '" + label + "' is preferred: give at least one");
        }
        return preferring(label, _ -> order, delay);
    }

    /// As [#preferring(String, List, Duration)], but computes the order from the child's id.
    default Placement preferring(String label, Function<String, List<String>> valuesOfId, Duration delay) {
        return new LabelPlacement(this, label, valuesOfId, delay, LabelPlacement.Otherwise.ANYWHERE);
    }
}
