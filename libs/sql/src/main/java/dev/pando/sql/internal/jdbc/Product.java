package dev.pando.sql.internal.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pando.core.StateStoreException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The dialect: the supported databases, and the SQL that differs between them.
public enum Product {
    POSTGRES,
    SQLITE,
    H2;

    static final String DATETIME_OVERFLOW = "22008";

    /// An unknown database is treated as H2.
    public static Product of(Connection connection) throws SQLException {
        return switch (connection.getMetaData().getDatabaseProductName()) {
            case "PostgreSQL" -> POSTGRES;
            case "SQLite" -> SQLITE;
            default -> H2;
        };
    }

    /// The database product of this name.
    ///
    /// @param name as the JDBC driver reports it
    public static Product named(String name) {
        return switch (name) {
            case "PostgreSQL" -> POSTGRES;
            case "SQLite" -> SQLITE;
            case "H2" -> H2;
            default ->
                throw new StateStoreException(
                        "entities cannot be stored in " + name + "; use PostgreSQL, SQLite or, for tests, H2",
                        false,
                        null);
        };
    }

    /// The value of an entity's id in the table of entities. H2 would order a text by UTF-16.
    public Object id(String id) {
        return this == H2 ? id.getBytes(UTF_8) : id;
    }

    /// The database's time in microseconds.
    public String clock() {
        return switch (this) {
            case POSTGRES -> "cast(extract(epoch from clock_timestamp()) * 1000000 as bigint)";
            case SQLITE -> "cast(unixepoch('subsec') * 1000000 as integer)";
            case H2 -> "cast(extract(epoch from current_timestamp) * 1000000 as bigint)";
        };
    }

    /// The table of items in a `from` clause, to be read through one of its indexes. PostgreSQL takes no hints, so
    /// each statement also has conditions that only this index can serve.
    public String items(String alias, String index) {
        return withIndex("pando_entity_item " + alias, "pando_entity_item_" + index);
    }

    /// A table in a `from` clause that the database must read through this index.
    public String withIndex(String table, String index) {
        return switch (this) {
            case POSTGRES -> table;
            case SQLITE -> table + " indexed by " + index;
            case H2 -> table + " use index (" + index + ")";
        };
    }

    /// Ends a query that locks its rows. On SQLite a writer has locked the whole database.
    public String lockRows() {
        return this == SQLITE ? "" : " for update";
    }

    /// As [#lockRows], and omits the rows that another transaction has locked.
    public String lockFreeRows() {
        return this == SQLITE ? "" : " for update skip locked";
    }

    /// As [#lockFreeRows], for the store of entities, which has one writer at a time on H2 too.
    public String skipLocked(String strength) {
        return this == POSTGRES ? " for " + strength + " skip locked" : "";
    }

    /// As [#lockRows], for the store of entities.
    public String forUpdate() {
        return this == POSTGRES ? " for update" : "";
    }

    /// The column by which a statement finds a row that it has selected and locked.
    public String rowId() {
        return switch (this) {
            case POSTGRES -> "ctid";
            case SQLITE -> "rowid";
            case H2 -> "_rowid_";
        };
    }

    /// The condition that a column has one of many texts. [#setTexts] binds them to its only parameter.
    public String isAnyOf(String column) {
        return column + (this == SQLITE ? " in (select value from json_each(?))" : " = any(?)");
    }

    public void setTexts(PreparedStatement statement, int index, Collection<String> texts) throws SQLException {
        if (this == SQLITE) {
            statement.setString(index, jsonArray(texts));
        } else {
            statement.setArray(index, statement.getConnection().createArrayOf("varchar", texts.toArray(String[]::new)));
        }
    }

    private static String jsonArray(Collection<String> texts) {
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
        return json.append(']').toString();
    }

    /// A time for `setObject`. SQLite has microseconds since the epoch. An `Instant` would go through
    /// `java.sql.Timestamp` and the JVM's time zone.
    public Object time(Instant time) {
        return this == SQLITE
                ? ChronoUnit.MICROS.between(Instant.EPOCH, time)
                : OffsetDateTime.ofInstant(time, ZoneOffset.UTC);
    }

    public void setTime(PreparedStatement statement, int index, @Nullable Instant time) throws SQLException {
        if (time == null) {
            statement.setNull(index, this == SQLITE ? Types.BIGINT : Types.TIMESTAMP_WITH_TIMEZONE);
            return;
        }
        try {
            statement.setObject(index, time(time));
        } catch (ArithmeticException e) {
            throw new SQLDataException(time + " is out of range", DATETIME_OVERFLOW, e);
        }
    }

    public Optional<Instant> time(ResultSet row, String column) throws SQLException {
        if (this != SQLITE) {
            return Optional.ofNullable(row.getObject(column, OffsetDateTime.class))
                    .map(OffsetDateTime::toInstant);
        }
        long micros = row.getLong(column);
        return row.wasNull() ? Optional.empty() : Optional.of(Instant.EPOCH.plus(micros, ChronoUnit.MICROS));
    }
}
