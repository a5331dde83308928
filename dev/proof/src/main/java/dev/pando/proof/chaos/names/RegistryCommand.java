package dev.pando.proof.chaos.names;

import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Options;
import dev.pando.proof.chaos.testbed.Plan;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `pando chaos registry`.
@Command(
        name = "registry",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Runs three nodes, then more, in network namespaces of this machine, with processes that hold names of a"
                    + " replicated registry; cuts, slows, stops and kills nodes as a seed has it, while names are"
                    + " claimed, changed and given up on all sides; and looks after each fault whether every node"
                    + " finds each living process under its name, and nothing else. Linux only, and for root.",
            "Exits with 0 when there was no wrong state, with 1 when there was one, with 2 when this machine cannot do"
                    + " it."
        })
public final class RegistryCommand implements Callable<Integer> {

    private static final int NAMES_MAX = 20_000;
    private static final int NAMES = 1_000;

    @Mixin
    Options options = new Options();

    @Option(
            names = "--names",
            paramLabel = "N",
            description = "About how many names are held, 10 to " + NAMES_MAX + ". Default: " + NAMES + ".")
    int names = NAMES;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description =
                    "How many nodes there are at last, 3 to " + Plan.NODES_MAX + ". Default: " + Plan.NODES_MAX + ".")
    int nodes = Plan.NODES_MAX;

    @Option(
            names = "--plant",
            paramLabel = "FAULT",
            converter = PlantConverter.class,
            description = "Builds a fault into one node, which must be found: hold-ungranted, forget-grant,"
                    + " swallow-conflict, tell-twice, skip-update, miss-notices.")
    InjectedBug plant = InjectedBug.NONE;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    static final class PlantConverter implements ITypeConverter<InjectedBug> {
        @Override
        public InjectedBug convert(String value) {
            return Options.constant(InjectedBug.ofNames(), InjectedBug::id, value);
        }
    }

    @Override
    public Integer call() throws Exception {
        Options.between("--names", names, 10, NAMES_MAX);
        Options.between("--nodes", nodes, Plan.NODES_MIN, Plan.NODES_MAX);
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        Plan plan = options.plan("registry", nodes);
        err.println("seed " + plan.seed() + "; the same plan again: " + replay(plan.seed()));
        try (RegistryScenario run =
                new RegistryScenario(plan, plant, nodes, names, options.stop(), options.logLevel(), err::println)) {
            NamesReport report = run.run();
            options.print(report, out, () -> NamesText.print(report, out));
            return report.isSound() ? 0 : 1;
        }
    }

    String replay(long drawn) {
        String own = (names == NAMES ? "" : " --names " + names) + (nodes == Plan.NODES_MAX ? "" : " --nodes " + nodes);
        return options.replay("registry", drawn, own) + Options.plant(plant);
    }
}
