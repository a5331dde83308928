package dev.pando.donations;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;

/// The SQL of the ledger that differs between databases.
///
/// SQLite keeps money as text, and its operators would compute with that in floating point. So a statement uses only
/// `sum` and [#plus] on money ([SqliteDecimals]), and Java does all other arithmetic and comparisons.
enum LedgerDialect {
    POSTGRES,
    /// Also stands for an unknown database.
    H2,
    SQLITE;

    static LedgerDialect of(LedgerConfig config) {
        return config.isPostgres() ? POSTGRES : config.isSqlite() ? SQLITE : H2;
    }

    static LedgerDialect of(Connection connection) throws SQLException {
        return switch (connection.getMetaData().getDatabaseProductName()) {
            case "PostgreSQL" -> POSTGRES;
            case "SQLite" -> SQLITE;
            default -> H2;
        };
    }

    /// The exact sum of two amounts.
    String plus(String left, String right) {
        return this == SQLITE ? SqliteDecimals.PLUS + "(" + left + ", " + right + ")" : left + " + " + right;
    }

    /// A time for `setObject`. An `Instant` would go through `java.sql.Timestamp` and the JVM's time zone.
    Object time(Instant time) {
        return this == SQLITE
                ? ChronoUnit.MICROS.between(Instant.EPOCH, time)
                : OffsetDateTime.ofInstant(time, ZoneOffset.UTC);
    }

    /// Ends a query that locks its rows. On SQLite a writer has locked the whole database.
    String forUpdate() {
        return this == SQLITE ? "" : " for update";
    }

    /// The condition that a column has one of so many texts. [#setTexts] binds them, as the last parameters.
    String isAnyOf(String column, int texts) {
        return this == SQLITE ? column + " in (null" + ", ?".repeat(texts) + ")" : column + " = any(?)";
    }

    /// Runs statements without parameters or results. On PostgreSQL they take one round trip together.
    void executeAll(Connection connection, List<String> statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : this == POSTGRES ? List.of(String.join("; ", statements)) : statements) {
                statement.execute(sql);
            }
        }
    }

    void setTexts(PreparedStatement statement, int index, Collection<String> texts) throws SQLException {
        if (this != SQLITE) {
            statement.setArray(index, statement.getConnection().createArrayOf("varchar", texts.toArray()));
            return;
        }
        int next = index;
        for (String text : texts) {
            statement.setString(next++, text);
        }
    }
}
