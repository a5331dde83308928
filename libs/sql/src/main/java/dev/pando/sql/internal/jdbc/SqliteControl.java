package dev.pando.sql.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.sqlite.SQLiteConfig.TransactionMode;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteConnectionConfig;

/// SQLite. A writer locks the whole database, so there are no row locks.
record SqliteControl() implements TransactionControl {

    /// The one write lock needs a longer wait than the lock of a row.
    private static final Duration LOCK_TIMEOUT_MIN = Duration.ofSeconds(3);

    /// The connection may come from the application's own `jdbc:sqlite:` URL. In any other mode than `DEFERRED` the
    /// driver takes the write lock again after each commit, and reports a timeout there as a failed commit.
    @Override
    public Restore configure(Connection connection) throws SQLException {
        new SqliteLocks(connection).makeDurable();
        SQLiteConnectionConfig driver =
                connection.unwrap(SQLiteConnection.class).getConnectionConfig();
        TransactionMode former = driver.getTransactionMode();
        driver.setTransactionMode(TransactionMode.DEFERRED);
        ImmediateTransactions.setEnabled(connection, false);
        boolean enforcedForeignKeys = SqliteFormat.enforcesForeignKeys(connection);
        return () -> {
            SqliteFormat.enforceForeignKeys(connection, enforcedForeignKeys);
            driver.setTransactionMode(former);
            ImmediateTransactions.setEnabled(connection, true);
        };
    }

    @Override
    public void begin(Connection connection, Options options) throws SQLException {
        if (options.mode() != Database.Mode.READ) {
            new SqliteLocks(connection)
                    .beginImmediate(Collections.max(List.of(options.lockTimeout(), LOCK_TIMEOUT_MIN)));
        }
    }

    /// After an I/O error or a full disk SQLite has rolled back by itself, while the driver still expects an open
    /// transaction. Without a new one, each later statement would commit alone.
    @Override
    public void rollBack(Connection connection) throws SQLException {
        try {
            connection.rollback();
        } catch (SQLException _) {
            Sql.execute(connection, "begin");
        }
    }

    /// A trigger's `raise(rollback)` or an `on conflict rollback` ends the transaction too. The driver does not show
    /// that, but `begin` succeeds only then.
    static boolean beginIfRolledBack(Connection connection) {
        try {
            Sql.execute(connection, "begin");
            return true;
        } catch (SQLException _) {
            return false;
        }
    }

    /// With a write-ahead log, `synchronous=NORMAL` risks the last commits and not the file. SQLite refuses the setting
    /// inside a transaction, and its driver always keeps one open.
    void setSynced(Connection connection, boolean synced) throws SQLException {
        rollBack(connection);
        Sql.execute(connection, "commit");
        try {
            Sql.execute(connection, "pragma synchronous = " + (synced ? "full" : "normal"));
        } finally {
            Sql.execute(connection, "begin");
        }
    }
}
