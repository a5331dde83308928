package dev.pando.proof.chaos.testbed;

import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.core.NodeName;
import java.time.Duration;
import java.util.List;

/// The settings of a node, passed on its standard input.
///
/// @param port where it listens
/// @param names how many names all nodes are to hold together, or children to run
/// @param peers the names of all other nodes there may be
/// @param journals where voters keep their logs; empty when there are none
/// @param failureSeconds the failure timeout
public record NodeSettings(
        String name,
        String address,
        int port,
        List<String> peers,
        List<String> hosts,
        String cookie,
        Work work,
        int names,
        InjectedBug bug,
        String journals,
        long failureSeconds) {

    static final int PORT = 7800;
    /// Where a node listens that has taken the name of one that still holds the other port.
    static final int PORT_OF_NEXT = 7801;

    /// How many nodes vote at first on names that a majority grants: those with the lowest numbers.
    public static final int FOUNDERS = 3;

    /// The node's [Workload].
    public enum Work {
        /// See `TalkWorkload`.
        TALK,
        /// See `NamesWorkload`.
        NAMES,
        /// See `ChildrenWorkload`.
        CHILDREN,
        /// See `GrantsWorkload`.
        GRANTS,
        /// See `EntriesWorkload`.
        ENTRIES
    }

    /// The default settings, but for the failure timeout and the address, which is no loopback.
    public ClusterConfig cluster() {
        return ClusterConfig.of("pando-chaos")
                .insecure(true)
                .listen(address, port)
                .hosts(hosts)
                .failureTimeout(Duration.ofSeconds(failureSeconds))
                .cookie(new Cookie(cookie));
    }

    public List<NodeName> others() {
        return peers.stream().map(NodeName::of).toList();
    }
}
