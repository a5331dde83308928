package dev.pando.bench.command;

import com.fasterxml.jackson.databind.SerializationFeature;
import com.zaxxer.hikari.HikariDataSource;
import dev.pando.bench.durable.DurableBench;
import dev.pando.bench.durable.DurableReport;
import dev.pando.cli.Json;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `pando bench durable`.
@Command(
        name = "durable",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Has 1 and 64 callers change the states of durable servers, each of its own, beside Pekko's durable states"
                    + " and a plain JDBC update for each change. Then starts many servers again with their states.",
            "Measures H2 in a file, and PostgreSQL when it is given."
        })
final class BenchDurableCommand implements Callable<Integer> {

    private static final int CONNECTIONS = 66;

    /// Pekko's plugin gives names in both cases.
    private static final String PEKKO = ";DATABASE_TO_UPPER=FALSE;CASE_INSENSITIVE_IDENTIFIERS=TRUE";

    private static final String H2 = ";WRITE_DELAY=0;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE";

    @Option(
            names = "--postgres",
            paramLabel = "URL",
            description = "The JDBC URL of an empty database of PostgreSQL, with ?user= and password.")
    @Nullable
    String postgres;

    @Option(names = "--servers", paramLabel = "N", description = "How many servers start again. Default: 10000.")
    int servers = 10_000;

    @Option(names = "--seconds", paramLabel = "S", description = "How long each is measured. Default: 10.")
    int seconds = 10;

    @Option(names = "--json", description = "Prints an object.")
    boolean json;

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        List<DurableReport.Database> databases = new ArrayList<>();
        try (TemporaryFolder folder = TemporaryFolder.create("bench")) {
            databases.add(measure(
                    "H2",
                    "jdbc:h2:" + folder.path().resolve("pando") + H2,
                    "jdbc:h2:" + folder.path().resolve("pekko") + H2 + PEKKO));
        }
        if (postgres != null) {
            try (Connection connection = DriverManager.getConnection(postgres);
                    Statement statement = connection.createStatement()) {
                statement.execute("create schema pekko");
            }
            databases.add(measure("PostgreSQL", postgres, postgres + "&currentSchema=pekko"));
        }
        DurableReport report = new DurableReport(databases);
        PrintWriter out = spec.commandLine().getOut();
        out.println(
                json
                        ? Json.mapper()
                                .enable(SerializationFeature.INDENT_OUTPUT)
                                .writeValueAsString(report)
                        : text(report));
        out.flush();
        return 0;
    }

    private DurableReport.Database measure(String name, String url, String pekkoUrl)
            throws SQLException, IOException, InterruptedException {
        PrintWriter err = spec.commandLine().getErr();
        try (HikariDataSource source = new HikariDataSource()) {
            source.setJdbcUrl(url);
            source.setMaximumPoolSize(CONNECTIONS);
            return new DurableBench(name, source, pekkoUrl, Duration.ofSeconds(seconds), servers, line -> {
                        err.println(line);
                        err.flush();
                    })
                    .run();
        }
    }

    private static String text(DurableReport report) {
        StringBuilder text = new StringBuilder(
                String.format(Locale.ROOT, "%-40s %10s %10s %10s%n", "", "Pando", "Pekko", "plain JDBC"));
        for (DurableReport.Database database : report.databases()) {
            for (DurableReport.Speed speed : database.speeds()) {
                String callers = speed.callers() == 1 ? "1 caller" : speed.callers() + " callers";
                text.append(String.format(
                        Locale.ROOT,
                        "%-40s %,10.0f %,10.0f %,10.0f%n",
                        database.name() + ", " + callers + ", changes/s",
                        speed.pando(),
                        speed.pekko(),
                        speed.plain()));
            }
            String servers =
                    String.format(Locale.ROOT, "%,d servers", database.pando().servers());
            text.append(String.format(
                    Locale.ROOT,
                    "%-40s %10.1f %10.1f%n",
                    database.name() + ", recovery of " + servers + ", s",
                    database.pando().seconds(),
                    database.pekko().seconds()));
            text.append(String.format(
                    Locale.ROOT,
                    "%-40s %,10d %,10d%n",
                    database.name() + ", heap of a server, bytes",
                    database.pando().bytes(),
                    database.pekko().bytes()));
        }
        return text.toString().stripTrailing();
    }
}
