package dev.pando.testkit;

import dev.pando.cluster.Cluster;
import dev.pando.core.Node;

/// The startup code of a node under test. It runs after the node has joined, like the main method of a service.
///
/// @param <A> the handle that the test gets for each node
@FunctionalInterface
public interface Boot<A> {

    /// Runs in a process of the node.
    A boot(Node node, Cluster cluster) throws Exception;
}
