package dev.pando.bench.command;

import dev.pando.bench.measure.Suite;
import picocli.CommandLine.Command;

/// `pando bench global`.
@Command(
        name = "global",
        description = {
            "Measures the registry whose names a majority grants, on three nodes on 127.0.0.1 that all vote and keep"
                    + " their logs on disk, beside the BEAM's global.",
            "Each figure is the median of several rounds, each in operating-system processes of its own. The BEAM"
                    + " takes part when erl and erlc are on the PATH. Exits with 1 when Pando has not granted a name,"
                    + " or has lost one; a peer's measurement that fails is left out and named."
        })
final class BenchGlobalCommand extends SuiteCommand {

    BenchGlobalCommand() {
        super(Suite.GLOBAL);
    }
}
