package dev.pando.cli.ledger;

import dev.pando.cli.UsageException;
import dev.pando.cli.node.Given;
import dev.pando.cli.node.NodeFile;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerConfig;
import dev.pando.donations.LedgerException;
import dev.pando.donations.LedgerServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The ledger of a command that ends by itself: the options of `pando serve`, or the service's configuration file.
///
/// Each method throws a [UsageException] that names the option if the ledger cannot be used.
public final class CommandLedger {

    @Mixin
    LedgerOptions options = new LedgerOptions();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Reads the ledger's options from this configuration file of pando serve.")
    @Nullable
    Path configFile;

    /// Whether the user has named a ledger. Otherwise it is the default of `pando serve`.
    public boolean isGiven() {
        return options.ledger != null || configFile != null;
    }

    /// Whether the folder or the database has a ledger.
    public boolean exists() {
        NodeFile file = file();
        Given<String> place = options.place(file);
        return LedgerOptions.isUrl(place) ? hasLedger(place, options.server(place, file)) : hasLedger(place);
    }

    /// Opens the ledger, and creates it if there is none.
    public OpenLedger openOrCreate() {
        return open(database());
    }

    /// Opens a ledger that exists, so that a mistyped name is an error and not an empty ledger.
    public OpenLedger open() {
        return open(existingDatabase());
    }

    private OpenLedger open(LedgerDatabase database) {
        try {
            return new OpenLedger(migrated(database.config()), database.server(), database.place());
        } catch (LedgerException e) {
            database.close();
            throw options.place(file()).refused(e);
        }
    }

    /// The database of a ledger that exists, also if a service has its H2 folder open.
    public LedgerDatabase existingDatabase() {
        if (!exists()) {
            Given<String> place = options.place(file());
            throw place.refused("there is no ledger in "
                    + (LedgerOptions.isUrl(place) ? LedgerOptions.shown(place) : place.value()));
        }
        return database(LedgerServer::atOrClient);
    }

    /// The database, in which a ledger can be created.
    public LedgerDatabase database() {
        return database(LedgerServer::at);
    }

    private LedgerDatabase database(Function<Path, LedgerServer> folders) {
        NodeFile file = file();
        Given<String> place = options.place(file);
        if (LedgerOptions.isUrl(place)) {
            return new LedgerDatabase(options.server(place, file), Optional.empty(), LedgerOptions.shown(place));
        }
        Path folder = LedgerOptions.folder(place);
        try {
            LedgerServer server = place.use(_ -> folders.apply(folder));
            return new LedgerDatabase(server.config(), Optional.of(server), place.value());
        } catch (LedgerException e) {
            throw place.refused(e);
        }
    }

    private NodeFile file() {
        return configFile == null ? NodeFile.none() : NodeFile.read(configFile);
    }

    /// Migrates only tables that cannot be used as they are, so a user who may only read is enough otherwise.
    private static Ledger migrated(LedgerConfig config) {
        try {
            return Ledger.open(config);
        } catch (LedgerException e) {
            if (e.isTemporary()) {
                throw e;
            }
            Ledger.migrate(config);
            return Ledger.open(config);
        }
    }

    private static boolean hasLedger(Given<String> place) {
        return LedgerServer.holdsLedger(LedgerOptions.folder(place));
    }

    private static boolean hasLedger(Given<String> place, LedgerConfig config) {
        Optional<Path> file = config.sqliteFile();
        if (file.isPresent()) {
            return Files.isRegularFile(file.get()) && file.get().toFile().length() > 0;
        }
        try (Connection connection = DriverManager.getConnection(config.url(), config.user(), config.password());
                Statement statement = connection.createStatement()) {
            statement.execute("select id from donation where 1 = 0");
            return true;
        } catch (SQLException e) {
            // A missing table in PostgreSQL, and in H2.
            if ("42P01".equals(e.getSQLState())
                    || String.valueOf(e.getSQLState()).startsWith("42S")) {
                return false;
            }
            throw place.refused("ledger " + LedgerOptions.shown(place) + " cannot be opened: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }
}
