package dev.pando.proof.chaos.testbed;

import dev.pando.cli.UsageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/// What those can be told that draw a number of faults.
public final class Options extends CommonOptions {

    private static final int CYCLES_MAX = 10_000;
    private static final int STOP_SECONDS = 20;

    @Option(names = "--cycles", paramLabel = "N", description = "How many faults. Default: 8.")
    public int cycles = 8;

    @Option(
            names = "--only",
            paramLabel = "FAULT",
            split = ",",
            converter = FaultConverter.class,
            description = "Only these: cut-2-1, cut-2-2, cut-3-1, cut-1-1-1, one-way, flap, slow, stop, kill; among"
                + " five nodes also cut-4-1, cut-3-2, cut-2-2-1, cut-twice; with children also cut-2-1-1, lost-link,"
                + " leave, replace, busy.")
    public List<Fault> only = new ArrayList<>();

    @Option(
            names = "--stop-seconds",
            paramLabel = "S",
            description = "How long a process is stopped, 8 or more. Default: " + STOP_SECONDS + ".")
    public int stopSeconds = STOP_SECONDS;

    public static final class FaultConverter implements ITypeConverter<Fault> {
        @Override
        public Fault convert(String value) {
            return constant(List.of(Fault.values()), Fault::id, value);
        }
    }

    /// Draws what is to be done.
    ///
    /// @throws UsageException when it cannot be done
    public Plan plan(String command, int nodesMax) {
        for (Fault fault : only) {
            if (fault.isForChildren()) {
                throw new UsageException("--only: " + fault.id() + " is for chaos horde alone");
            }
        }
        return plan(command, nodesMax, drawSeed(), Fault.among(nodesMax));
    }

    /// Draws what is to be done to nodes that run children.
    ///
    /// @throws UsageException when it cannot be done
    public Plan planForChildren(String command, int nodesMax) {
        long drawn = seed == null ? Fault.FIRST_SEED_OF_ALL + drawSeed() : seed;
        return plan(command, nodesMax, drawn, Fault.ofSeed(drawn, nodesMax));
    }

    private Plan plan(String command, int nodesMax, long drawn, List<Fault> kinds) {
        between("--cycles", cycles, 1, CYCLES_MAX);
        if (stopSeconds < 8) {
            throw new UsageException(
                    "--stop-seconds: " + stopSeconds + " is less than 8; a silence is noticed after 7");
        }
        for (Fault fault : only) {
            if (fault.nodesMin > nodesMax) {
                throw new UsageException("--only: " + fault.id() + " needs " + fault.nodesMin + " nodes; there are "
                        + nodesMax + " at most");
            }
        }
        needNetwork(command);
        return Plan.of(drawn, cycles, only.isEmpty() ? kinds : only, nodesMax);
    }

    public Duration stop() {
        return Duration.ofSeconds(stopSeconds);
    }

    /// The command line that draws the same plan.
    ///
    /// @param own what this command was told besides
    public String replay(String command, long drawn, String own) {
        StringBuilder replay = new StringBuilder("./pando chaos " + command + " --cycles ")
                .append(cycles)
                .append(own)
                .append(" --seed ")
                .append(drawn);
        if (!only.isEmpty()) {
            replay.append(" --only ")
                    .append(String.join(",", only.stream().map(Fault::id).toList()));
        }
        if (stopSeconds != STOP_SECONDS) {
            replay.append(" --stop-seconds ").append(stopSeconds);
        }
        return replay.toString();
    }
}
