package dev.pando.global.internal;

import dev.pando.cluster.Cluster;
import dev.pando.core.Name;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Knows the voters and the leader as far as this node has heard, and chooses which of them to ask.
///
/// Confined to the process of [RegistryServer].
final class VoterDirectory {

    private final Cluster cluster;
    private final Name server;
    private final AsyncSenders senders;
    private final List<NodeName> founders;
    private List<NodeName> voters;
    private Optional<NodeName> leader = Optional.empty();
    private int turn;
    private long ids;

    VoterDirectory(Cluster cluster, String registry, List<NodeName> founders) {
        this.cluster = cluster;
        this.server = VoterServer.name(registry);
        this.senders = new AsyncSenders(cluster.node());
        this.founders = founders;
        this.voters = founders;
    }

    /// A number that no other message of this node has.
    long nextId() {
        ids++;
        return ids;
    }

    long now() {
        return cluster.node().host().clock().nanos();
    }

    void send(NodeName voter, VoterMessage.OneWay message) {
        senders.send(voter, server.on(voter), message);
    }

    void exited(Pid sender) {
        senders.exited(sender);
    }

    void update(List<NodeName> now) {
        if (!now.isEmpty()) {
            voters = now;
        }
    }

    /// A node that was asked does not vote. If no known voter is left, all nodes of the cluster are asked: the voters
    /// that this node was configured with may have been replaced.
    ///
    /// @param heard the voters, as far as that node knows
    void remove(NodeName node, List<NodeName> heard) {
        forgetLeader(node);
        List<NodeName> others = (heard.contains(node) ? voters : heard)
                .stream().filter(voter -> !voter.equals(node)).toList();
        voters = others.isEmpty() ? everybody() : others;
    }

    void setLeader(NodeName now) {
        leader = Optional.of(now);
    }

    void forgetLeader(NodeName voter) {
        leader = leader.filter(known -> !known.equals(voter));
    }

    /// The voters, and which of them are unreachable, for logs.
    String describe() {
        return voters + "; out of reach: "
                + voters.stream().filter(voter -> !isInReach(voter)).toList();
    }

    private List<NodeName> everybody() {
        return Stream.concat(founders.stream(), cluster.nodes().stream())
                .distinct()
                .toList();
    }

    /// The leader, or a voter that may know it, another one each time. Empty when none is in reach.
    Optional<NodeName> leaderOrNext() {
        return leader.filter(this::isInReach).or(this::next);
    }

    /// The voter of this node, or else another one each time; empty when none is in reach.
    Optional<NodeName> nearest() {
        NodeName here = cluster.node().name();
        return voters.contains(here) ? Optional.of(here) : next();
    }

    Optional<NodeName> next() {
        for (int tries = 0; tries < voters.size(); tries++) {
            turn++;
            NodeName voter = voters.get(Math.floorMod(turn, voters.size()));
            if (isInReach(voter)) {
                return Optional.of(voter);
            }
        }
        return Optional.empty();
    }

    boolean isInReach(NodeName voter) {
        return voter.equals(cluster.node().name()) || cluster.nodes().contains(voter);
    }
}
