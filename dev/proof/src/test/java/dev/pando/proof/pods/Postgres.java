package dev.pando.proof.pods;

import dev.pando.postgres.PostgresServer;
import dev.pando.testkit.TemporaryFolder;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.DriverManager;
import java.sql.SQLException;

/// A PostgreSQL server on port 5432 of this network. Its user owns the empty database of the same
/// name, and has to show a password.
record Postgres(PostgresServer server, TemporaryFolder folder) implements AutoCloseable {

    static final String PASSWORD = "only in this network";

    private static final int PORT = 5432;
    private static final String WHO_MAY_CONNECT = """
        host all postgres 127.0.0.1/32 trust
        host sameuser all samenet scram-sha-256
        """;

    static Postgres start(String user) throws IOException, InterruptedException, SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        TemporaryFolder folder = TemporaryFolder.create("postgres");
        PostgresServer server = PostgresServer.create(
                PostgresServer.programs().orElseThrow(), folder.path(), PORT, "listen_addresses=*");
        Files.writeString(server.data().resolve("pg_hba.conf"), WHO_MAY_CONNECT);
        server.start();
        Jdbc.execute(
                () -> DriverManager.getConnection(server.url(PostgresServer.USER), PostgresServer.USER, ""),
                "create user " + user + " password '" + PASSWORD + "'",
                "create database " + user + " owner " + user);
        return new Postgres(server, folder);
    }

    @Override
    public void close() throws IOException {
        try (folder) {
            server.close();
        }
    }
}
