package dev.pando.proof.chaos.donations;

import dev.pando.proof.chaos.testbed.CommonOptions;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Plan;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `pando chaos donations`.
@Command(
        name = "donations",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Runs a cluster of pando serve and its database in network namespaces of this machine, and sends donations"
                + " to it; kills, stops and cuts off nodes and the database meanwhile as a seed has it; and compares"
                + " what was answered with what the ledger holds. Linux only, and for root.",
            "Exits with 0 when both agree to the cent, with 1 when they do not, with 2 when this machine cannot do it."
        })
public final class DonationsCommand implements Callable<Integer> {

    private static final int COUNT = 100_000;
    private static final int COUNT_MAX = 10_000_000;
    private static final int PER_SECOND = 500;
    private static final int PER_SECOND_MAX = 3_000;

    @Option(names = "--count", paramLabel = "N", description = "How many donations. Default: 100,000.")
    int count = COUNT;

    @Option(
            names = "--per-second",
            paramLabel = "N",
            description = "How many of them are sent in a second, at most. Default: " + PER_SECOND + ".")
    int perSecond = PER_SECOND;

    @Option(names = "--nodes", paramLabel = "N", description = "How many nodes, 3 to 5. Default: 3.")
    int nodes = Plan.NODES_MIN;

    @Option(names = "--quorum", description = "Nodes take donations only while they see a majority of all nodes.")
    boolean quorum;

    @Option(
            names = "--only",
            paramLabel = "FAULT",
            split = ",",
            converter = FaultConverter.class,
            description = "Only these: kill, stop, roll, cut, cut-ledger, cut-clients, kill-ledger, stop-ledger.")
    List<DonationsFault> only = new ArrayList<>();

    @Mixin
    CommonOptions options = new CommonOptions();

    @Option(
            names = "--plant",
            paramLabel = "FAULT",
            converter = PlantConverter.class,
            description = "Builds a fault in, which must be found: answer-early, commit-late, forget-key.")
    InjectedBug plant = InjectedBug.NONE;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    static final class FaultConverter implements ITypeConverter<DonationsFault> {
        @Override
        public DonationsFault convert(String value) {
            return CommonOptions.constant(List.of(DonationsFault.values()), DonationsFault::id, value);
        }
    }

    static final class PlantConverter implements ITypeConverter<InjectedBug> {
        @Override
        public InjectedBug convert(String value) {
            return CommonOptions.constant(InjectedBug.ofDonations(), InjectedBug::id, value);
        }
    }

    @Override
    public Integer call() throws Exception {
        CommonOptions.between("--count", count, 1, COUNT_MAX);
        CommonOptions.between("--per-second", perSecond, 1, PER_SECOND_MAX);
        CommonOptions.between("--nodes", nodes, Plan.NODES_MIN, Plan.NODES_MAX);
        CommonOptions.needNetwork("donations");
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        long seed = options.drawSeed();
        err.println("seed " + seed + "; the same faults again: " + replay(seed));
        List<DonationsFault> kinds = only.isEmpty() ? List.of(DonationsFault.values()) : only;
        DonationsScenario.Setting setting = new DonationsScenario.Setting(
                seed, count, perSecond, nodes, quorum, kinds, plant, options.logLevel(), err::println);
        try (DonationsScenario run = new DonationsScenario(setting)) {
            DonationsReport report = run.run();
            options.print(report, out, () -> DonationsText.print(report, out));
            return report.isSound() ? 0 : 1;
        }
    }

    /// The command line that draws the same donations and faults.
    String replay(long drawn) {
        return "./pando chaos donations --count " + count
                + (perSecond == PER_SECOND ? "" : " --per-second " + perSecond)
                + (nodes == Plan.NODES_MIN ? "" : " --nodes " + nodes)
                + (quorum ? " --quorum" : "")
                + " --seed " + drawn
                + (only.isEmpty()
                        ? ""
                        : " --only "
                                + String.join(
                                        ",",
                                        only.stream().map(DonationsFault::id).toList()))
                + CommonOptions.plant(plant);
    }
}
