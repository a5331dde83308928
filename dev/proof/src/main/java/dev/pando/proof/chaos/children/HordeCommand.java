package dev.pando.proof.chaos.children;

import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Options;
import dev.pando.proof.chaos.testbed.Plan;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `pando chaos horde`.
@Command(
        name = "horde",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Runs three nodes, then more, in network namespaces of this machine, with the children of one distributed"
                + " supervisor; cuts, slows, stops, replaces and kills nodes as a seed has it, while children are"
                + " started, called and terminated on all sides; and looks after each fault whether each child lives"
                + " once, where every node finds it, and has lost no call that it has answered. Linux only, and for"
                + " root.",
            "A seed below 1,000,000 draws the faults that release 0.1 had, and gives the same plan as there.",
            "Exits with 0 when there was no wrong state, with 1 when there was one, with 2 when this machine cannot do"
                    + " it."
        })
public final class HordeCommand implements Callable<Integer> {

    private static final int CHILDREN_MIN = 100;
    private static final int CHILDREN_MAX = 10_000;
    private static final int CHILDREN = 1_000;
    private static final int NODES = 4;
    private static final int WITHIN_SECONDS = 10;
    private static final int WITHIN_SECONDS_MAX = 3_600;

    @Mixin
    Options options = new Options();

    @Option(
            names = "--children",
            paramLabel = "N",
            description = "About how many children there are, " + CHILDREN_MIN + " to " + CHILDREN_MAX + ". Default: "
                    + CHILDREN + ".")
    int children = CHILDREN;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "How many nodes there are at last, " + Plan.NODES_MIN + " to " + Plan.NODES_MAX
                    + ". Default: " + NODES + ".")
    int nodes = NODES;

    @Option(
            names = "--within-seconds",
            paramLabel = "S",
            description =
                    "How soon nodes have to notice whom they have lost, and to be one cluster again after a fault."
                            + " Default: " + WITHIN_SECONDS + "; give more where others use the machine.")
    int withinSeconds = WITHIN_SECONDS;

    @Option(
            names = "--plant",
            paramLabel = "FAULT",
            converter = PlantConverter.class,
            description = "Builds a fault into one node, which must be found: keep-loser, forget-orphans, tell-twice,"
                    + " lie, reset-state, outlive-end, forget-copies.")
    InjectedBug plant = InjectedBug.NONE;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    static final class PlantConverter implements ITypeConverter<InjectedBug> {
        @Override
        public InjectedBug convert(String value) {
            return Options.constant(InjectedBug.ofChildren(), InjectedBug::id, value);
        }
    }

    @Override
    public Integer call() throws Exception {
        Options.between("--children", children, CHILDREN_MIN, CHILDREN_MAX);
        Options.between("--nodes", nodes, Plan.NODES_MIN, Plan.NODES_MAX);
        Options.between("--within-seconds", withinSeconds, 1, WITHIN_SECONDS_MAX);
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        Plan plan = options.planForChildren("horde", nodes);
        err.println("seed " + plan.seed() + "; the same plan again: " + replay(plan.seed()));
        try (HordeScenario run = new HordeScenario(
                plan,
                plant,
                nodes,
                children,
                options.stop(),
                Duration.ofSeconds(withinSeconds),
                options.logLevel(),
                err::println)) {
            ChildrenReport report = run.run();
            options.print(report, out, () -> ChildrenText.print(report, out));
            return report.isSound() ? 0 : 1;
        }
    }

    String replay(long drawn) {
        String own = (children == CHILDREN ? "" : " --children " + children)
                + (nodes == NODES ? "" : " --nodes " + nodes)
                + (withinSeconds == WITHIN_SECONDS ? "" : " --within-seconds " + withinSeconds);
        return options.replay("horde", drawn, own) + Options.plant(plant);
    }
}
