package dev.pando.bench.command;

import dev.pando.bench.measure.Suite;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pando bench registry`.
@Command(
        name = "registry",
        description = {
            "Measures the replicated registry on several nodes on 127.0.0.1 beside Pekko's receptionist and Distributed"
                    + " Data and the BEAM's global.",
            "Each figure is the median of several rounds, each in operating-system processes of its own. The BEAM"
                    + " takes part when erl and erlc are on the PATH. Exits with 1 when Pando has not done its work, or"
                    + " has granted a key twice on one node; a peer's measurement that fails is left out and named."
        })
final class BenchRegistryCommand extends SuiteCommand {

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "How many nodes there are, each a process. Default: ${DEFAULT-VALUE}.")
    int nodes;

    BenchRegistryCommand() {
        super(Suite.REGISTRY);
    }

    @Override
    int nodes() {
        return nodes;
    }
}
