package dev.pando.sql.internal.transfer;

import dev.pando.sql.internal.jdbc.Product;
import dev.pando.sql.internal.jdbc.Scripts;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.sql.internal.jdbc.SqliteLocks;
import java.sql.Connection;
import java.sql.SQLException;

/// Pando's tables behind one connection.
///
/// @param schema empty on SQLite
/// @param place names the database without its credentials
record Installation(Connection connection, String schema, String place) {

    static Installation behind(Connection connection) throws SQLException {
        if (Product.of(connection) == Product.SQLITE) {
            return new Installation(
                    connection, "", new SqliteLocks(connection).file().toString());
        }
        String url = connection.getMetaData().getURL().replaceFirst("(?s)\\?.*", "");
        String schema = Sql.text(connection, "select coalesce(current_schema, '')");
        if (schema.isEmpty()) {
            throw new SQLException(url
                    + " has no usable schema in its search path. Create the schema, or correct currentSchema"
                    + " in the URL");
        }
        return new Installation(connection, schema, url + ", schema '" + schema + "'");
    }

    /// Begins a transaction that may take hours.
    ///
    /// @param modes for PostgreSQL
    void begin(String modes) throws SQLException {
        connection.setAutoCommit(false);
        if (!schema.isEmpty()) {
            Sql.execute(connection, """
                set transaction %s; set local lock_timeout = '30s';
                select set_config(name, '0', true) from pg_settings
                where name in ('statement_timeout', 'transaction_timeout', 'idle_in_transaction_session_timeout')
                """.formatted(modes));
        }
    }

    void requireEntities() throws SQLException {
        if (!has("pando_entity")) {
            throw new SQLException(place + " has no tables of entities. Name the database that the nodes use");
        }
        requireKnownFormat();
    }

    void requireKnownFormat() throws SQLException {
        for (Scripts scripts : Scripts.OF_ENTITY_NODES) {
            if (scripts.areOutdated(connection, schema)) {
                throw new SQLException(
                        place + " has the tables of a later release of Pando. Use the command of that release");
            }
        }
    }

    boolean has(String table) throws SQLException {
        return Scripts.hasTable(connection, schema, table);
    }

    /// Counts the rows of a `from` clause.
    long count(String rows) throws SQLException {
        return Long.parseLong(Sql.text(connection, "select count(*) from " + rows));
    }
}
