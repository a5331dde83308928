package dev.pando.observer.http;

import dev.pando.cluster.discovery.Topologies;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// One condition for a node to be ready, such as a quorum or a connection to a database.
///
/// ```java
/// ReadinessCheck quorum = () -> workers.statusOf(node.name(), Duration.ofSeconds(1)).hasQuorum()
///         ? Optional.empty()
///         : Optional.of("this node sees no majority of the voters");
/// ```
@FunctionalInterface
public interface ReadinessCheck {

    /// Says why the node is not ready, for an operator to read; empty when this condition holds.
    ///
    /// Runs on a virtual thread of its own whenever the node's health is read, but never twice at once. The check
    /// fails if it throws, or if it does not return within 800 ms; then it is interrupted.
    Optional<String> problem() throws Exception;

    /// Holds while all of them do, and otherwise names the first one that does not.
    static ReadinessCheck all(SortedMap<String, ReadinessCheck> checks) {
        return () -> {
            for (Map.Entry<String, ReadinessCheck> check : checks.entrySet()) {
                Optional<String> problem = check.getValue().problem();
                if (problem.isPresent()) {
                    return Optional.of(check.getKey() + ": " + problem.get());
                }
            }
            return Optional.empty();
        };
    }

    /// Holds once the node has met the nodes that its topologies find, and from then on, whoever is lost later.
    ///
    /// Each topology needs one answer. Each place in the answer has to be connected, or three attempts in a row to
    /// connect to it have failed. So the first nodes of a new cluster become ready, too.
    ///
    /// A node that is connected to nobody is not ready while somebody listens at such a place: its cookie, cluster
    /// name or TLS differs from theirs.
    static ReadinessCheck joined(Topologies topologies) {
        return new JoinedCheck(topologies);
    }
}
