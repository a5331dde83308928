package dev.pando.cluster.discovery;

import dev.pando.core.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The status of a topology.
///
/// @param answer the result of the last successful lookup, however old
/// @param answered when that was, by this node's clock. Empty while none of its names resolves, unless they
///     come from [StaticHosts] or a [HostsFile]
/// @param error why the last lookup failed, or that none of its names resolves; empty if it succeeded
/// @param next until the next lookup; zero while one runs
/// @param refused how much network input the strategy has ignored since the topology started, by kind; see
///     [Gossip]
public record TopologyStatus(
        String topology,
        String strategy,
        List<Endpoint> answer,
        Optional<Instant> answered,
        Optional<String> error,
        Duration next,
        List<Target> targets,
        SortedMap<String, Long> refused) {

    public TopologyStatus {
        answer = List.copyOf(answer);
        targets = List.copyOf(targets);
        refused = Collections.unmodifiableSortedMap(new TreeMap<>(refused));
    }

    /// An endpoint at which a node listens, or used to.
    ///
    /// @param node the node that answered there last
    /// @param connected whether there is a session with it now
    /// @param misses how many consecutive lookups have omitted it
    /// @param failures how many attempts to connect have failed in a row
    /// @param next until the next attempt; zero while it is connected or one runs
    public record Target(
            Endpoint endpoint, Optional<NodeName> node, boolean connected, int misses, int failures, Duration next) {}
}
