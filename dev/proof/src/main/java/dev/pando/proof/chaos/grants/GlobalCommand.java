package dev.pando.proof.chaos.grants;

import dev.pando.proof.chaos.testbed.CommonOptions;
import dev.pando.proof.chaos.testbed.InjectedBug;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `pando chaos global`.
@Command(
        name = "global",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Runs three voters and two other nodes in network namespaces of this machine, which claim, read and free"
                    + " the names of a registry that a majority grants; cuts, stops and kills leaders, holders and all"
                    + " voters as a seed has it; and looks whether a single copy could have answered so, and whether a"
                    + " sink refuses all that former holders write. Linux only, and for root.",
            "Exits with 0 when there was no violation, with 1 when there was one, with 2 when this machine cannot do"
                    + " it."
        })
public final class GlobalCommand implements Callable<Integer> {

    private static final int MINUTES_MAX = 10_000;
    private static final int MINUTES = 5;
    private static final int CYCLES_MAX = 100_000;

    @Option(names = "--minutes", paramLabel = "N", description = "For how long faults begin. Default: " + MINUTES + ".")
    int minutes = MINUTES;

    @Option(
            names = "--cycles",
            paramLabel = "N",
            description = "How many faults there are at most. Default: as many as there is time for.")
    int cycles = CYCLES_MAX;

    @Option(
            names = "--only",
            paramLabel = "FAULT",
            split = ",",
            converter = FaultConverter.class,
            description = "Only these: kill-leader, cut-leader, split, ring, stop-leader, stop-holder, skew,"
                    + " replace-voter, restart-voters.")
    List<GrantsFault> only = new ArrayList<>();

    @Mixin
    CommonOptions options = new CommonOptions();

    @Option(
            names = "--plant",
            paramLabel = "FAULT",
            converter = PlantConverter.class,
            description =
                    "Builds a fault in, which must be found: forget-log, ignore-lease, stale-read," + " forget-fence.")
    InjectedBug plant = InjectedBug.NONE;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    static final class FaultConverter implements ITypeConverter<GrantsFault> {
        @Override
        public GrantsFault convert(String value) {
            return CommonOptions.constant(List.of(GrantsFault.values()), GrantsFault::id, value);
        }
    }

    static final class PlantConverter implements ITypeConverter<InjectedBug> {
        @Override
        public InjectedBug convert(String value) {
            return CommonOptions.constant(InjectedBug.ofGrants(), InjectedBug::id, value);
        }
    }

    @Override
    public Integer call() throws Exception {
        CommonOptions.between("--minutes", minutes, 1, MINUTES_MAX);
        CommonOptions.between("--cycles", cycles, 1, CYCLES_MAX);
        CommonOptions.needNetwork("global");
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        long seed = options.drawSeed();
        err.println("seed " + seed + "; the same faults again: " + replay(seed));
        List<GrantsFault> kinds = only.isEmpty() ? List.of(GrantsFault.values()) : only;
        try (GlobalScenario run = new GlobalScenario(seed, kinds, plant, options.logLevel(), err::println)) {
            GrantsReport report = run.run(Duration.ofMinutes(minutes), cycles);
            options.print(report, out, () -> GrantsText.print(report, out));
            return report.isSound() ? 0 : 1;
        }
    }

    /// The command line that draws the same faults.
    String replay(long drawn) {
        return "./pando chaos global --minutes " + minutes + " --seed " + drawn
                + (cycles == CYCLES_MAX ? "" : " --cycles " + cycles)
                + (only.isEmpty()
                        ? ""
                        : " --only "
                                + String.join(
                                        ",", only.stream().map(GrantsFault::id).toList()))
                + CommonOptions.plant(plant);
    }
}
