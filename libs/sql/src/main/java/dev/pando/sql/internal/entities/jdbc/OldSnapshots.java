package dev.pando.sql.internal.entities.jdbc;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;

/// Finds the session for which PostgreSQL keeps the most dead rows. Its age counts in transactions, because those cause
/// the cost, and because PostgreSQL hides the times of other users' sessions.
record OldSnapshots(Statements sql) {

    private static final int TRANSACTIONS_MAX = 10_000;

    /// A hardened database revokes these.
    private static final String MAY_READ = """
        select has_table_privilege('pg_stat_activity', 'select')
            and has_function_privilege('pg_stat_get_activity(int)', 'execute')
        """;

    /// Autovacuum has no user, and its snapshot keeps no rows. A transaction that has written, in whichever
    /// database, makes all later snapshots as old as itself.
    private static final String OLDEST = """
        select pid, usename, application_name
        from pg_stat_activity,
            greatest(age(backend_xid), case when datname = current_database() then age(backend_xmin) end) transactions
        where usename is not null and pid <> pg_backend_pid() and transactions > ?
        order by transactions desc, age(backend_xid) desc nulls last limit 1
        """;

    Optional<String> oldest() throws SQLException {
        return olderThan(TRANSACTIONS_MAX);
    }

    Optional<String> olderThan(int transactions) throws SQLException {
        if (!sql.first(MAY_READ, row -> row.getBoolean(1)).orElseThrow()) {
            return Optional.empty();
        }
        return sql.first(
                OLDEST,
                row -> String.format(
                        Locale.ROOT,
                        "the session %d (user %s, application '%s') keeps a snapshot that is over %,d transactions old",
                        row.getInt(1),
                        row.getString(2),
                        row.getString(3),
                        transactions),
                transactions);
    }
}
