package dev.pando.bench.command;

import dev.pando.bench.measure.Suite;
import dev.pando.bench.measure.Work;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `pando bench local`.
@Command(
        name = "local",
        description = {
            "Measures one node beside Pekko and the BEAM.",
            "Each figure is the median of several rounds, each in a virtual machine of its own. The BEAM takes part"
                    + " when erl and erlc are on the PATH. Exits with 1 when Pando has not done its work; a peer's"
                    + " measurement that fails is left out and named."
        })
final class BenchLocalCommand extends SuiteCommand {

    @Option(names = "--million", description = "Starts and stops a million servers as well.")
    boolean million;

    BenchLocalCommand() {
        super(Suite.LOCAL);
    }

    @Override
    List<Work> works(List<Work> chosen) {
        List<Work> works = new ArrayList<>(super.works(chosen));
        if (chosen.isEmpty()) {
            works.remove(Work.MILLION);
        }
        if (million && !works.contains(Work.MILLION)) {
            works.add(Work.MILLION);
        }
        return works;
    }
}
