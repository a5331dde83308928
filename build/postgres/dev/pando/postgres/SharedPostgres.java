package dev.pando.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.UUID;
import java.util.stream.Stream;

/// The server that all tests of a JVM share. It starts with the first that needs it, and ends with the JVM.
public final class SharedPostgres {

    private static final PostgresServer SERVER = start();

    /// Makes an empty database, which goes with the server, and returns its URL.
    public static String newDatabase() throws SQLException {
        String name = "test_" + UUID.randomUUID().toString().replace('-', '_');
        try (Connection connection =
                        DriverManager.getConnection(SERVER.url(PostgresServer.USER), PostgresServer.USER, "");
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + name);
        }
        return SERVER.url(name);
    }

    private static PostgresServer start() {
        try {
            Path folder = Files.createTempDirectory("postgres");
            PostgresServer server = PostgresServer.create(
                    PostgresServer.programs().orElseThrow(() -> new IllegalStateException(PostgresServer.MISSING)),
                    folder,
                    PostgresServer.freePort(),
                    // What it holds is gone with the JVM.
                    "fsync=off",
                    "max_prepared_transactions=4",
                    "max_connections=300");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(server, folder)));
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void end(PostgresServer server, Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            server.close();
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            System.err.println("cannot delete " + folder + ": " + e);
        }
    }

    private SharedPostgres() {}
}
