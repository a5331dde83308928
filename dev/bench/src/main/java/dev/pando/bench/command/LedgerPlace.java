package dev.pando.bench.command;

import dev.pando.donations.LedgerConfig;
import dev.pando.donations.LedgerServer;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Which database a benchmark records donations in.
final class LedgerPlace {

    private static final String PASSWORD = "PANDO_LEDGER_PASSWORD";

    @Option(
            names = "--ledger",
            paramLabel = "URL",
            description = "The JDBC URL of an empty database of PostgreSQL. Its user's password is taken from "
                    + PASSWORD + ". Default: a SQLite file of the benchmark's own.")
    @Nullable
    String url;

    @Option(names = "--ledger-user", paramLabel = "NAME", description = "The user of that database.")
    String user = "";

    @FunctionalInterface
    interface Work<T> {
        T with(LedgerConfig ledger) throws IOException, InterruptedException;
    }

    /// Does some work with that database, or with one that ends with the work.
    <T> T use(Work<T> work) throws IOException, InterruptedException {
        if (url != null) {
            return work.with(LedgerConfig.of(url, user, Objects.requireNonNullElse(System.getenv(PASSWORD), "")));
        }
        try (TemporaryFolder folder = TemporaryFolder.create("bench");
                LedgerServer server = LedgerServer.at(folder.path())) {
            return work.with(server.config());
        }
    }
}
