package dev.pando.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig.TransactionMode;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteConnectionConfig;

/// SQLite. A writer locks the whole database, so there are no row locks. A time is a number of microseconds since the
/// epoch.
record SqliteDialect() implements Dialect {

    /// A database that stays locked for this long counts as unavailable.
    private static final Duration WRITE_LOCK_TIMEOUT = Duration.ofSeconds(3);

    private static final String DATETIME_OVERFLOW = "22008";

    /// The connection may come from the application's own `jdbc:sqlite:` URL. In any other mode than `DEFERRED` the
    /// driver takes the write lock again after each commit, and reports a timeout there as a failed commit.
    @Override
    public Restore configure(Connection connection) throws SQLException {
        connection.setAutoCommit(true);
        SqliteDatabase.makeDurable(connection);
        SQLiteConnectionConfig driver =
                connection.unwrap(SQLiteConnection.class).getConnectionConfig();
        TransactionMode former = driver.getTransactionMode();
        driver.setTransactionMode(TransactionMode.DEFERRED);
        return () -> driver.setTransactionMode(former);
    }

    @Override
    public void begin(Connection connection, Duration lockTimeout) throws SQLException {
        SqliteDatabase.beginWrite(connection, WRITE_LOCK_TIMEOUT);
    }

    @Override
    public void beginRead(Connection connection, Duration lockTimeout) {}

    /// After an I/O error or a full disk SQLite has rolled back by itself, while the driver still expects an open
    /// transaction. Without a new one, each later statement would commit alone.
    @Override
    public void rollBack(Connection connection) throws SQLException {
        try {
            connection.rollback();
        } catch (SQLException _) {
            Dialect.execute(connection, "begin");
        }
    }

    /// Any write takes the write lock, also one that changes no row.
    @Override
    public <T> T inApplicationTransaction(Connection connection, String table, Transactions.Work<T> work)
            throws SQLException {
        Dialect.execute(connection, "update " + table + " set rowid = rowid where false");
        return work.run(connection, this);
    }

    @Override
    public String isAnyOf(String column) {
        return column + " in (select value from json_each(?))";
    }

    @Override
    public void setTexts(PreparedStatement statement, int index, Collection<String> texts) throws SQLException {
        var json = new StringBuilder("[");
        for (String text : texts) {
            json.append(json.length() > 1 ? ",\"" : "\"");
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (c < ' ' || c == '"' || c == '\\') {
                    json.append("\\u").append(HexFormat.of().toHexDigits(c));
                } else {
                    json.append(c);
                }
            }
            json.append('"');
        }
        statement.setString(index, json.append(']').toString());
    }

    @Override
    public void setTime(PreparedStatement statement, int index, @Nullable Instant time) throws SQLException {
        if (time == null) {
            statement.setNull(index, Types.BIGINT);
            return;
        }
        try {
            statement.setLong(index, ChronoUnit.MICROS.between(Instant.EPOCH, time));
        } catch (ArithmeticException e) {
            throw new SQLDataException(time + " is out of range", DATETIME_OVERFLOW, e);
        }
    }

    @Override
    public Optional<Instant> time(ResultSet row, String column) throws SQLException {
        long micros = row.getLong(column);
        return row.wasNull() ? Optional.empty() : Optional.of(Instant.EPOCH.plus(micros, ChronoUnit.MICROS));
    }

    @Override
    public String forUpdate() {
        return "";
    }

    @Override
    public String skipLocked() {
        return "";
    }

    @Override
    public String withIndex(String table, String index) {
        return table + " indexed by " + index;
    }
}
