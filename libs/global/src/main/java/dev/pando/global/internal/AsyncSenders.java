package dev.pando.global.internal;

import dev.pando.core.Cast;
import dev.pando.core.Dest;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.wire.WireException;
import dev.pando.global.GlobalRegistry;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends messages to other nodes for a server that must never wait. A process for each node waits instead, since a
/// node that hangs blocks its senders until it is given up.
///
/// Messages to one node arrive in order. Confined to the server's process; the senders end with it.
final class AsyncSenders {

    private static final Logger log = LoggerFactory.getLogger(GlobalRegistry.class);

    private final Node node;
    private final Map<NodeName, Pid> senders = new TreeMap<>();

    private record Envelope(Dest to, Cast message) {}

    AsyncSenders(Node node) {
        this.node = node;
    }

    void send(NodeName on, Dest to, Cast message) {
        if (on.equals(node.name())) {
            Self.cast(to, message);
        } else {
            Self.send(senders.computeIfAbsent(on, _ -> Self.spawnLink(AsyncSenders::send)), new Envelope(to, message));
        }
    }

    void send(Pid to, Cast message) {
        send(to.node(), to, message);
    }

    /// A sender has ended unexpectedly. The next message to its node starts another. For servers that trap exits.
    void exited(Pid sender) {
        senders.values().remove(sender);
    }

    private static void send() {
        while (true) {
            Envelope envelope = Self.receive(Envelope.class);
            try {
                Self.cast(envelope.to(), envelope.message());
            } catch (WireException e) {
                log.error("{} cannot send a message to {}: {}", Self.node(), envelope.to(), e.getMessage());
            }
        }
    }
}
