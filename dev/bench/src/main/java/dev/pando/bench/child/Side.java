package dev.pando.bench.child;

/// One of the two nodes of a measurement.
public enum Side {
    /// Measures.
    NEAR,
    /// Has the processes that are called and sent to.
    FAR
}
