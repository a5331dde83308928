package dev.pando.bench.child;

import dev.pando.cli.UsageException;
import dev.pando.postgres.PostgresServer;
import dev.pando.testkit.FreePorts;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/// A PostgreSQL server with default settings, which lives as long as one measurement.
public final class TemporaryPostgres {

    @FunctionalInterface
    public interface Work<T> {
        /// Receives a JDBC URL that names the user, who needs no password.
        T with(String url) throws Exception;
    }

    /// The folder of PostgreSQL's programs.
    ///
    /// @throws UsageException if PostgreSQL is not installed
    public static Path programs() {
        return PostgresServer.programs().orElseThrow(() -> new UsageException(PostgresServer.MISSING));
    }

    /// Starts a server that accepts so many connections, and stops it after the work.
    public static <T> T use(int connections, Work<T> work) throws Exception {
        try (TemporaryFolder folder = TemporaryFolder.create("bench");
                PostgresServer server = PostgresServer.create(
                        programs(), folder.path(), FreePorts.take(1).getFirst(), "max_connections=" + connections)) {
            // A signal ends the JVM without leaving this block.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server)));
            server.start();
            return work.with(server.url(PostgresServer.USER) + "?user=" + PostgresServer.USER);
        }
    }

    private static void stop(PostgresServer server) {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TemporaryPostgres() {}
}
