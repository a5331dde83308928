package dev.pando.bench.child;

/// Starts a node that the measurement kills.
@FunctionalInterface
public interface NodeStarter {

    /// Returns when the node has joined. Closing the result kills it.
    AutoCloseable start(int index) throws Exception;
}
