package dev.pando.bench.measure;

/// The measurements of one command, and on how many nodes they run.
public enum Suite {
    /// One node.
    LOCAL(1),
    /// Two nodes.
    CLUSTER(2),
    /// Three nodes, or as many as are asked for.
    REGISTRY(3),
    /// Three nodes, one of which is killed.
    FAILOVER(3),
    /// Three nodes that vote on names, one of which is killed.
    GLOBAL(3);

    private final int nodes;

    Suite(int nodes) {
        this.nodes = nodes;
    }

    /// How many nodes there are when nothing else is asked for.
    public int nodes() {
        return nodes;
    }
}
