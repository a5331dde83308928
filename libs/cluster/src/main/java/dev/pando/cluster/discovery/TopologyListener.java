package dev.pando.cluster.discovery;

import dev.pando.core.NodeName;
import java.time.Duration;

/// Receives the outcomes of connection attempts. It runs in the topology's process, so it must not block.
/// Exceptions are logged.
public interface TopologyListener {

    /// A node was reached, or was connected already.
    ///
    /// @param took how long the attempt took
    default void connected(String topology, Endpoint endpoint, NodeName node, Duration took) {}

    /// No node of this cluster answers at the endpoint. The attempt will be retried.
    ///
    /// @param failures in a row, this one included
    default void unreachable(String topology, Endpoint endpoint, int failures) {}

    /// The session with the node at an endpoint has ended. The topology reconnects, unless it gives the endpoint
    /// up.
    default void disconnected(String topology, Endpoint endpoint, NodeName node) {}

    /// The topology has given up an endpoint, because lookups omit it and it has no session.
    default void givenUp(String topology, Endpoint endpoint) {}

    /// Does nothing.
    static TopologyListener none() {
        return new TopologyListener() {};
    }
}
