package dev.pando.bench.failover;

/// Starts the node that the measurement kills.
@FunctionalInterface
public interface VictimStarter {

    /// Returns when it has joined.
    ///
    /// @return kills it
    AutoCloseable start() throws Exception;
}
