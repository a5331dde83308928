package dev.pando.sql.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Decides whether a connection of the application reaches the node's own tables. URLs cannot, because of aliases and
/// proxies, and stored ids cannot, because a copy of the database has them too. Thread-safe.
final class DatabaseIdentity {

    /// The time of its start identifies a server, and needs no privilege.
    private static final String POSTGRES_PLACE = """
        select unnest(array[
            current_database() || ' on the server started at '
                || to_char(pg_postmaster_start_time() at time zone 'UTC', 'YYYY-MM-DD HH24:MI:SS.US "UTC"'),
            coalesce((
                select n.nspname::text from pg_class t join pg_namespace n on n.oid = t.relnamespace
                where t.oid = to_regclass(?)), '')])
        """;

    /// @param schema in which the search path finds the table; empty if it finds none
    private record Place(String database, String schema) {}

    private final Transactions transactions;

    /// That of a connection of the node's data source.
    private volatile Place own = new Place("", "");

    DatabaseIdentity(Transactions transactions) {
        this.transactions = transactions;
    }

    /// See [Database#locate].
    String locate(String table) throws Transactions.Failure {
        own = transactions.inSession(Sessions.Use.ORDINARY, session -> {
            Place found = placeOf(session.connection(), table);
            session.rollBack();
            return found;
        });
        return own.database();
    }

    /// See [Database#qualifier].
    String qualifier(Connection connection, String table) throws SQLException {
        Place theirs = placeOf(connection, table);
        if (mismatch(theirs).isPresent()) {
            // The server may have restarted.
            var _ = locate(table);
            Optional<String> mismatch = mismatch(theirs);
            if (mismatch.isPresent()) {
                throw new IllegalArgumentException(mismatch.get());
            }
        }
        return schema().isEmpty() ? "" : Sql.identifier(schema()) + ".";
    }

    private Optional<String> mismatch(Place theirs) {
        if (!theirs.database().equals(own.database())) {
            return Optional.of(
                    "the connection is to the database " + theirs.database() + ", and not to " + own.database());
        }
        return List.of("", schema(), own.schema()).contains(theirs.schema())
                ? Optional.empty()
                : Optional.of("the connection uses Pando's tables in the schema '" + theirs.schema()
                        + "', and not those in '" + schema() + "'");
    }

    private String schema() {
        return transactions.schema().orElse(own.schema());
    }

    private static Place placeOf(Connection connection, String table) throws SQLException {
        return switch (Product.of(connection)) {
            case POSTGRES -> {
                List<String> found = Sql.texts(connection, POSTGRES_PLACE, table);
                yield new Place(found.getFirst(), found.getLast());
            }
            case SQLITE -> new Place(new SqliteLocks(connection).file().toString(), "");
            case H2 ->
                new Place(
                        connection.getMetaData().getURL().replaceFirst("(?s)[?;].*", ""),
                        Objects.requireNonNullElse(connection.getSchema(), ""));
        };
    }
}
