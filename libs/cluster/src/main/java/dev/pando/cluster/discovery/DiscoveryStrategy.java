package dev.pando.cluster.discovery;

import dev.pando.core.NodeName;
import dev.pando.core.spi.Host;
import java.time.Duration;

/// How a topology finds nodes. Each strategy is a record of its options. Implement this interface for another
/// source of addresses.
///
/// Validate single options in the record's constructor, and throw an `IllegalArgumentException` with the option's
/// name, its value and the allowed values. Validate combinations in [#check], so that options can be set in any
/// order.
public interface DiscoveryStrategy {

    /// The context of a strategy: the node that runs it.
    ///
    /// @param node the node's name
    /// @param listens the endpoint at which the node listens
    /// @param host the node's threads, clock and randomness
    /// @param changed triggers a lookup at once. Call it from any thread when the result has changed
    record Seat(NodeName node, Endpoint listens, Host host, Runnable changed) {}

    /// The name of the strategy in logs.
    String name();

    /// The time between a successful lookup and the next one.
    Duration interval();

    /// After a failed lookup the delay grows with jitter, from 1 second to this limit or the [#interval], whichever
    /// is longer. The default is 30 seconds.
    default Duration backoffMax() {
        return Duration.ofSeconds(30);
    }

    /// Whether the results are candidates to probe, most of which may have no node. The log then does not warn
    /// about endpoints that do not answer.
    default boolean isScan() {
        return false;
    }

    /// Called when a [Topology] is made with this strategy.
    ///
    /// @throws IllegalArgumentException when options do not fit each other
    default void check() {}

    /// Starts the discovery. It may start background work, and must not block.
    ///
    /// @throws Exception if it cannot start. It is retried later, like a failed lookup
    Discovery open(Seat seat) throws Exception;
}
