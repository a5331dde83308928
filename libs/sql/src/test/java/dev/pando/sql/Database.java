package dev.pando.sql;

import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Tiers;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Assumptions;

/// A database of a test's own, reached as several JVMs would: by a connection each.
interface Database extends AutoCloseable {

    enum Kind {
        H2,
        SQLITE,
        POSTGRES;

        Database open() throws SQLException {
            return switch (this) {
                case H2 -> h2();
                case SQLITE -> sqlite();
                case POSTGRES -> postgres();
            };
        }
    }

    /// In auto-commit mode.
    Connection connect() throws SQLException;

    /// Counts the connections that are held up in an insert by another one.
    String held();

    @Override
    void close() throws SQLException;

    default void run(String sql) throws SQLException {
        Jdbc.execute(this::connect, sql);
    }

    /// In this process.
    static Database h2() throws SQLException {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=20000";
        Connection keptOpen = DriverManager.getConnection(url);
        return new Database() {
            @Override
            public Connection connect() throws SQLException {
                return DriverManager.getConnection(url);
            }

            // H2 tries again and again.
            @Override
            public String held() {
                return "select count(*) from information_schema.sessions where executing_statement like 'insert%'";
            }

            @Override
            public void close() throws SQLException {
                keptOpen.close();
            }
        };
    }

    /// In a temporary file, with the driver's own settings, as an application's `jdbc:sqlite:` URL gives them.
    static Database sqlite() {
        Path folder;
        try {
            folder = Files.createTempDirectory("pando-sqlite");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Database() {
            @Override
            public Connection connect() throws SQLException {
                return DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("test.db") + "?busy_timeout=20000");
            }

            @Override
            public String held() {
                return Assumptions.abort("SQLite has no row locks");
            }

            @Override
            public void close() {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
                    for (Path file : files) {
                        Files.deleteIfExists(file);
                    }
                    Files.delete(folder);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }

    /// Of the server that all tests of the module share.
    static Database postgres() throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        return at(SharedPostgres.newDatabase());
    }

    /// An existing database of that server.
    static Database at(String url) {
        return new Database() {
            @Override
            public Connection connect() throws SQLException {
                return DriverManager.getConnection(url, PostgresServer.USER, "");
            }

            @Override
            public String held() {
                return "select count(*) from pg_stat_activity where wait_event_type = 'Lock'"
                        + " and query like 'insert%' and datname = current_database()";
            }

            @Override
            public void close() {
                // It goes with the server.
            }
        };
    }

    static Set<Kind> kindsOfTier() {
        return Tiers.startingWith(Kind.SQLITE);
    }
}
