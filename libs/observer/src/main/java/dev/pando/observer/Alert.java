package dev.pando.observer;

import dev.pando.cluster.NodeDown;
import dev.pando.core.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// An event that a [ClusterMonitor] has observed from its node. During a partition, each side reports its own
/// view.
public sealed interface Alert {

    /// A session with a node has begun.
    ///
    /// @param away how long the node was disconnected; empty for a new node
    record NodeJoined(NodeName node, How how, Optional<Duration> away) implements Alert {}

    /// Whether a joining node was known before.
    enum How {
        /// It was not here before, or very long ago.
        NEW,
        /// It was known before, and has been restarted.
        RESTARTED,
        /// It was here before, and has been running all the time.
        RETURNED
    }

    /// A session with a node has ended. `LEFT` is a graceful shutdown; after `RESTARTED` and `RENEWED` the next
    /// session begins at once.
    record NodeLost(NodeName node, NodeDown.Reason reason) implements Alert {}

    /// A partition has healed: nodes that were unreachable, but kept running, are back. One alert covers all nodes
    /// that return within two seconds, and follows their [NodeJoined].
    ///
    /// @param away the longest time for which one of them was unreachable
    record Healed(List<NodeName> nodes, Duration away) implements Alert {
        public Healed {
            nodes = List.copyOf(nodes);
        }
    }

    /// There have been fewer nodes than expected for longer than the grace period. Raised once, until [Restored].
    ///
    /// @param seen how many there are, this one included
    record BelowExpected(int seen, int expected, Instant since) implements Alert {}

    /// There are as many nodes as expected again, after [BelowExpected].
    ///
    /// @param below for how long there were fewer, the grace included
    record Restored(int seen, int expected, Duration below) implements Alert {}
}
