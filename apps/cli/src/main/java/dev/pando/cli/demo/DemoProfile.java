package dev.pando.cli.demo;

import java.util.Locale;

/// How the nodes of the demonstration are put together: the rows of the guide's decision matrix. The
/// donations, their workers, the router and the ledger are the same in all of them.
enum DemoProfile {
    SINGLE(
            1,
            "one node, with a local registry and supervisor",
            "nothing is recorded twice; if the node fails, the other donations wait for its restart"),
    MANUAL(
            3,
            "nodes connected by hand, with a registry that needs a majority",
            "the application restarts the workers of a failed node when their leases expire"),
    GLOBAL(3, "nodes that discover each other, with a registry that needs a majority", MANUAL.promise),
    HORDE(
            2,
            "nodes that discover each other, with a distributed supervisor",
            "the workers of a failed node restart on the other nodes at once");

    /// With fewer, the loss of one would end what is promised.
    private final int nodesMin;

    private final String setup;
    private final String promise;

    DemoProfile(int nodesMin, String setup, String promise) {
        this.nodesMin = nodesMin;
        this.setup = setup;
        this.promise = promise;
    }

    int nodesMin() {
        return nodesMin;
    }

    String setup() {
        return setup;
    }

    String promise() {
        return promise;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
