package dev.pando.global.internal;

import dev.pando.core.Cast;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import java.util.Optional;

/// Sends the messages of a voter to the other voters, and its answers to the clients on all nodes.
final class VoterOutbox {

    private final NodeName self;
    private final Name voter;
    private final AsyncSenders senders;

    VoterOutbox(Node node, String registry) {
        this.self = node.name();
        this.voter = VoterServer.name(registry);
        this.senders = new AsyncSenders(node);
    }

    void send(NodeName on, VoterMessage.OneWay message) {
        senders.send(on, voter.on(on), message);
    }

    void send(Pid to, Cast message) {
        senders.send(to, message);
    }

    /// Notifies a client that this voter is not the leader.
    ///
    /// @param leader the leader, as far as this voter knows
    void sendNotLeader(Pid client, long id, Optional<NodeName> leader) {
        send(client, new RegistryMessage.NotLeader(id, leader.filter(known -> !known.equals(self))));
    }

    void exited(Pid sender) {
        senders.exited(sender);
    }
}
