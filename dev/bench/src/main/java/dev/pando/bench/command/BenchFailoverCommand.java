package dev.pando.bench.command;

import dev.pando.bench.measure.Effort;
import dev.pando.bench.measure.Suite;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pando bench failover`.
@Command(
        name = "failover",
        description = {
            "Measures the distributed supervisor on three nodes on 127.0.0.1, one of which is killed, beside Pekko's"
                    + " Cluster Sharding, which remembers its entities.",
            "Each figure is the median of several rounds, each in operating-system processes of its own. Exits with 1"
                    + " when Pando has not done its work, or has lost a worker or run one twice; a peer's measurement"
                    + " that fails is left out and named."
        })
final class BenchFailoverCommand extends SuiteCommand {

    @Option(
            names = "--runs",
            paramLabel = "N",
            description = "How often kills kills a node in each round. Default: 100, or 5 with --quick.")
    @Nullable
    Integer runs;

    BenchFailoverCommand() {
        super(Suite.FAILOVER);
    }

    @Override
    Effort effort(Effort usual) {
        return runs == null ? usual : usual.withRuns(runs);
    }
}
