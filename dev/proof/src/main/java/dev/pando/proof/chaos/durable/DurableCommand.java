package dev.pando.proof.chaos.durable;

import dev.pando.cli.UsageException;
import dev.pando.postgres.PgBouncer;
import dev.pando.postgres.PostgresServer;
import dev.pando.proof.chaos.testbed.CommonOptions;
import dev.pando.proof.chaos.testbed.InjectedBug;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `pando chaos durable`.
@Command(
        name = "durable",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Runs durable servers on three nodes of this machine, disturbs the nodes and PostgreSQL as a seed has it,"
                    + " and compares what clients were answered with what is stored. Needs PostgreSQL's programs and"
                    + " PgBouncer.",
            "Exits with 0 when every server answers, no answered change is lost and none was made twice, with 1"
                    + " otherwise."
        })
public final class DurableCommand implements Callable<Integer> {

    private static final int SECONDS_MAX = 86_400;
    private static final int SERVERS_MAX = 10_000;

    @Option(names = "--seconds", paramLabel = "S", description = "How long faults go on. Default: 600.")
    int seconds = 600;

    @Option(names = "--servers", paramLabel = "N", description = "How many durable servers. Default: 50.")
    int servers = 50;

    @Option(names = "--clients", paramLabel = "N", description = "How many clients each node has. Default: 50.")
    int clients = 50;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            converter = FaultConverter.class,
            description =
                    "Some of kill-node, kill-database, stop-node, promote-standby and kill-pgbouncer. Default: all.")
    List<DurableFault> faults = new ArrayList<>();

    @Option(
            names = "--postgres",
            paramLabel = "FOLDER",
            description = "Where initdb and postgres are. Default: on the PATH.")
    @Nullable
    Path postgres;

    @Option(
            names = "--plant",
            paramLabel = "FAULT",
            converter = PlantConverter.class,
            description = "Builds a fault in, which must be found: commit-late.")
    InjectedBug plant = InjectedBug.NONE;

    @Mixin
    CommonOptions options = new CommonOptions();

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    static final class FaultConverter implements ITypeConverter<DurableFault> {
        @Override
        public DurableFault convert(String value) {
            return CommonOptions.constant(List.of(DurableFault.values()), DurableFault::id, value);
        }
    }

    static final class PlantConverter implements ITypeConverter<InjectedBug> {
        @Override
        public InjectedBug convert(String value) {
            return CommonOptions.constant(List.of(InjectedBug.COMMIT_LATE), InjectedBug::id, value);
        }
    }

    @Override
    public Integer call() throws Exception {
        CommonOptions.between("--seconds", seconds, 1, SECONDS_MAX);
        CommonOptions.between("--servers", servers, 1, SERVERS_MAX);
        CommonOptions.between("--clients", clients, 1, SERVERS_MAX);
        Path programs = Optional.ofNullable(postgres)
                .filter(PostgresServer::hasPrograms)
                .or(() -> postgres == null ? PostgresServer.programs() : Optional.empty())
                .orElseThrow(() -> new UsageException(
                        "chaos durable needs initdb and postgres of PostgreSQL: give their folder with --postgres"));
        List<DurableFault> chosen = faults.isEmpty() ? List.of(DurableFault.values()) : List.copyOf(faults);
        if (chosen.contains(DurableFault.KILL_PGBOUNCER) && PgBouncer.program().isEmpty()) {
            throw new UsageException(PgBouncer.MISSING + "; install it, or give --faults without kill-pgbouncer");
        }
        long drawn = options.drawSeed();
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        err.println("seed " + drawn);
        DurableScenario.Setting setting = new DurableScenario.Setting(
                drawn,
                Duration.ofSeconds(seconds),
                servers,
                clients,
                chosen,
                programs,
                plant == InjectedBug.COMMIT_LATE,
                options.logLevel(),
                err::println);
        try (DurableScenario run = new DurableScenario(setting)) {
            DurableReport report = run.run();
            options.print(report, out, () -> report.print(out));
            return report.isSound() ? 0 : 1;
        }
    }
}
