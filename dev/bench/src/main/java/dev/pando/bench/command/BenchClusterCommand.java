package dev.pando.bench.command;

import dev.pando.bench.measure.Suite;
import picocli.CommandLine.Command;

/// `pando bench cluster`.
@Command(
        name = "cluster",
        description = {
            "Measures two nodes on 127.0.0.1 beside Pekko's Artery and the BEAM.",
            "Each figure is the median of several rounds, each in two operating-system processes of its own. The BEAM"
                    + " takes part when erl and erlc are on the PATH. Exits with 1 when Pando has not done its work or"
                    + " has lost a message; a peer's measurement that fails is left out and named."
        })
final class BenchClusterCommand extends SuiteCommand {

    BenchClusterCommand() {
        super(Suite.CLUSTER);
    }
}
