package dev.pando.sql.internal.entities.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pando.core.StateStoreException;
import dev.pando.sql.internal.entities.jdbc.Database.Mode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/// Creates the tables of entities in one transaction, while other nodes may do the same.
///
/// Flyway cannot do this on PostgreSQL: its lock either takes a second connection, which a pool of one does not
/// have, or belongs to a session, which PgBouncer exchanges.
record EntitySchema(Database database, Product product) {

    private static final int FORMAT = 1;

    /// The key of an advisory lock: "pando" and "ent" in ASCII.
    private static final long MIGRATION_LOCK = 0x70616e646f656e74L;

    /// Migrates, and returns the number of the cluster. It only reads if the database has both.
    int open(String clusterName) {
        return database.run(Mode.READ, connection -> {
                    try (var sql = new Statements(connection, product)) {
                        return hasTables(sql) ? find(sql, clusterName) : Optional.<Integer>empty();
                    }
                })
                .orElseGet(() -> product == Product.H2 ? createInTurn(clusterName) : create(clusterName));
    }

    /// H2 commits at each change of the schema, which would release a lock.
    private int createInTurn(String clusterName) {
        synchronized (EntitySchema.class) {
            return create(clusterName);
        }
    }

    private int create(String clusterName) {
        return database.run(Mode.WRITE, connection -> {
            try (var sql = new Statements(connection, product)) {
                if (product == Product.POSTGRES) {
                    var _ = sql.exists("select pg_advisory_xact_lock(" + MIGRATION_LOCK + ")");
                }
                if (!hasTables(sql)) {
                    runScript(connection);
                }
                if (find(sql, clusterName).isEmpty()) {
                    var _ = sql.update("insert into pando_entity_cluster (name) values (?)", clusterName);
                }
                return find(sql, clusterName).orElseThrow();
            }
        });
    }

    private boolean hasTables(Statements sql) throws SQLException {
        String query = switch (product) {
            // A query of the catalog, because to_regclass can miss a table that another session has just made.
            case POSTGRES ->
                "select 1 from pg_class c join pg_namespace n on n.oid = c.relnamespace"
                        + " where c.relname = 'pando_entity_format' and n.nspname = any(current_schemas(false))";
            case SQLITE -> "select 1 from sqlite_schema where name = 'pando_entity_format'";
            case H2 ->
                "select 1 from information_schema.tables"
                        + " where lower(table_name) = 'pando_entity_format' and table_schema = current_schema";
        };
        if (!sql.exists(query)) {
            return false;
        }
        List<Integer> formats = sql.list("select format from pando_entity_format", row -> row.getInt(1));
        if (!formats.isEmpty() && !formats.contains(FORMAT)) {
            throw new StateStoreException(
                    "the database has entities in format " + formats.getFirst() + ", and this version of Pando reads"
                            + " format " + FORMAT + "; upgrade this node",
                    false,
                    null);
        }
        return !formats.isEmpty();
    }

    private static Optional<Integer> find(Statements sql, String clusterName) throws SQLException {
        return sql.first("select cluster from pando_entity_cluster where name = ?", row -> row.getInt(1), clusterName);
    }

    private void runScript(Connection connection) throws SQLException {
        String name = "/db/entities/" + product.name().toLowerCase(Locale.ROOT) + "-" + FORMAT + ".sql";
        try (InputStream script = Objects.requireNonNull(EntitySchema.class.getResourceAsStream(name), name);
                Statement statement = connection.createStatement()) {
            var _ = statement.executeUpdate(new String(script.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }
}
