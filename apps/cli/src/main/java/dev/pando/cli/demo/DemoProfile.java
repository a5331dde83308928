package dev.pando.cli.demo;

import java.util.Locale;

/// How the nodes of the demonstration are put together: the rows of the guide's decision matrix. The
/// donations, their workers, the router and the ledger are the same in all of them.
enum DemoProfile {
    SINGLE(
            1,
            "one node, with names and a supervisor of its own",
            "nothing is recorded twice; when the node is lost, the rest waits for its restart"),
    MANUAL(
            3,
            "nodes connected by hand, with names that a majority grants",
            "a name has one holder; the application starts the workers of a lost node again, after its lease"),
    GLOBAL(3, "nodes that find each other, with names that a majority grants", MANUAL.promise),
    HORDE(
            2,
            "nodes that find each other, with replicated names and supervision",
            "the workers of a lost node go on elsewhere at once; each side of a partition goes on");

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
