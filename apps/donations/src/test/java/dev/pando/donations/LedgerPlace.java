package dev.pando.donations;

import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.testkit.TemporaryFolder;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Tiers;
import dev.pando.tools.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Set;
import java.util.UUID;

/// A database of a test's own, for an empty ledger.
public interface LedgerPlace extends AutoCloseable {

    enum Kind {
        H2,
        H2_OVER_TCP,
        SQLITE,
        POSTGRES;

        LedgerPlace open() throws SQLException {
            return switch (this) {
                case H2 -> embedded();
                case H2_OVER_TCP -> served();
                case SQLITE -> sqlite();
                case POSTGRES -> postgres();
            };
        }
    }

    LedgerConfig config();

    @Override
    void close() throws SQLException;

    /// With all rights.
    default Connection connect() throws SQLException {
        LedgerConfig owner = LedgerServer.owner(config());
        return DriverManager.getConnection(owner.url(), owner.user(), owner.password());
    }

    default void run(String sql) throws SQLException {
        Jdbc.execute(this::connect, sql);
    }

    /// H2 in this process, not migrated.
    static LedgerPlace embedded() throws SQLException {
        LedgerConfig config = LedgerConfig.of("jdbc:h2:mem:" + UUID.randomUUID(), "sa", "");
        Connection keptOpen = DriverManager.getConnection(config.url(), config.user(), config.password());
        return of(config, keptOpen::close);
    }

    /// SQLite in a temporary folder. A copy of one empty ledger, since a migration takes longer than most tests.
    static LedgerPlace sqlite() {
        final class Empty {
            static final byte[] FILE = migratedFile();
        }
        try {
            TemporaryFolder folder = TemporaryFolder.create("ledger");
            Path file = Files.write(folder.path().resolve(LedgerServer.SQLITE_FILE), Empty.FILE);
            return of(LedgerConfig.of("jdbc:sqlite:" + file.toUri(), "", ""), folder::close);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] migratedFile() {
        try (TemporaryFolder folder = TemporaryFolder.create("ledger")) {
            LedgerServer.at(folder.path()).close();
            return Files.readAllBytes(folder.path().resolve(LedgerServer.SQLITE_FILE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// H2 over TCP.
    static LedgerPlace served() {
        LedgerServer server = LedgerServer.inMemory();
        return of(server.config(), server::close);
    }

    /// A database of the server that all tests of the module share, not migrated.
    static LedgerPlace postgres() throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        return of(LedgerConfig.of(SharedPostgres.newDatabase(), PostgresServer.USER, ""), () -> {});
    }

    private static LedgerPlace of(LedgerConfig config, Closing closing) {
        return new LedgerPlace() {
            @Override
            public LedgerConfig config() {
                return config;
            }

            @Override
            public void close() throws SQLException {
                closing.close();
            }
        };
    }

    interface Closing {
        void close() throws SQLException;
    }

    static Set<Kind> kindsOfTier() {
        return Tiers.startingWith(Kind.SQLITE);
    }
}
