package dev.pando.proof.chaos.scale;

import dev.pando.cluster.ClusterConfig;
import dev.pando.proof.chaos.testbed.CommonOptions;
import dev.pando.proof.chaos.testbed.InjectedBug;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `pando chaos scale`.
@Command(
        name = "scale",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Runs many nodes in network namespaces of this machine, and measures what they send and compute when"
                    + " nothing happens; then kills a tenth of them, and cuts them into halves. Linux only, and for"
                    + " root. Needs about 170 MB of memory for each node.",
            "Exits with 0 when they are one cluster again each time, and no name and no member of a group is lost or"
                    + " there twice; with 1 when not, and with 2 when this machine cannot do it."
        })
public final class ScaleCommand implements Callable<Integer> {

    private static final int NODES = 100;
    private static final int NODES_MIN = 4;
    private static final int NODES_MAX = 250;
    private static final int ENTRIES = 10_000;
    private static final int ENTRIES_MAX = 100_000;
    private static final int IDLE_SECONDS = 30;
    private static final int FAILURE_SECONDS = (int) ClusterConfig.FAILURE_TIMEOUT.toSeconds();
    private static final int FAILURE_SECONDS_MAX = 60;
    /// So many sessions can share a processor, and end or begin together within the default failure timeout.
    private static final int SESSIONS_PER_PROCESSOR = 400;
    /// How many failure timeouts a step may take.
    private static final int TIMEOUTS_PER_STEP = 12;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "How many nodes, " + NODES_MIN + " to " + NODES_MAX + ". Default: " + NODES + ".")
    int nodes = NODES;

    @Option(
            names = "--entries",
            paramLabel = "N",
            description = "How many names and members of groups there are. Default: 10,000.")
    int entries = ENTRIES;

    @Option(
            names = "--idle-seconds",
            paramLabel = "S",
            description = "How long idle nodes are measured. Default: " + IDLE_SECONDS + ".")
    int idleSeconds = IDLE_SECONDS;

    @Option(
            names = "--within-seconds",
            paramLabel = "S",
            description = "How long a step may take. Default: " + TIMEOUTS_PER_STEP
                    + " failure timeouts, and 2 seconds for each node.")
    @Nullable
    Integer withinSeconds;

    @Option(
            names = "--failure-seconds",
            paramLabel = "S",
            description =
                    "The failure timeout of the nodes, 5 to 60. The default grows with the nodes per processor: on two"
                            + " processors it is 5 up to 28 nodes, and 60 for 100.")
    @Nullable
    Integer failureSeconds;

    @Option(names = "--only-idle", description = "Starts the nodes, measures them when they are idle, and ends.")
    boolean onlyIdle;

    @Mixin
    CommonOptions options = new CommonOptions();

    @Option(
            names = "--plant",
            paramLabel = "FAULT",
            converter = PlantConverter.class,
            description = "Builds a fault into one node, which must be found: forget-grant.")
    InjectedBug plant = InjectedBug.NONE;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    static final class PlantConverter implements ITypeConverter<InjectedBug> {
        @Override
        public InjectedBug convert(String value) {
            return CommonOptions.constant(InjectedBug.ofEntries(), InjectedBug::id, value);
        }
    }

    @Override
    public Integer call() throws Exception {
        CommonOptions.between("--nodes", nodes, NODES_MIN, NODES_MAX);
        CommonOptions.between("--entries", entries, 1, ENTRIES_MAX);
        CommonOptions.between("--idle-seconds", idleSeconds, 1, 600);
        int failure = Optional.ofNullable(failureSeconds)
                .orElseGet(() -> failureSeconds(nodes, Runtime.getRuntime().availableProcessors()));
        CommonOptions.between("--failure-seconds", failure, FAILURE_SECONDS, FAILURE_SECONDS_MAX);
        int within = Optional.ofNullable(withinSeconds).orElse(TIMEOUTS_PER_STEP * failure + 2 * nodes);
        CommonOptions.between("--within-seconds", within, 1, 3_600);
        CommonOptions.needNetwork("scale");
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        long seed = options.drawSeed();
        err.println("seed " + seed);
        try (ScaleScenario run = new ScaleScenario(
                seed,
                nodes,
                entries,
                plant,
                Duration.ofSeconds(idleSeconds),
                Duration.ofSeconds(within),
                Duration.ofSeconds(failure),
                options.logLevel(),
                err::println)) {
            ScaleReport report = run.run(onlyIdle);
            options.print(report, out, () -> ScaleText.print(report, out));
            return report.isSound() ? 0 : 1;
        }
    }

    /// A cut ends half of all sessions at once, and the heal begins them again. That work is shared by the processors.
    static int failureSeconds(int nodes, int processors) {
        return Math.min(
                FAILURE_SECONDS * Math.ceilDiv(nodes * nodes, SESSIONS_PER_PROCESSOR * processors),
                FAILURE_SECONDS_MAX);
    }
}
