package dev.pando.sql.internal.entities.jdbc;

import java.sql.SQLException;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/// Finds the session or standby for which PostgreSQL keeps the most dead rows. Its age counts in transactions, because
/// those cause the cost, and because PostgreSQL hides the times of other users' sessions. Thread-safe.
final class OldSnapshots {

    private static final int TRANSACTIONS_MAX = 10_000;

    /// Autovacuum has no user, and its snapshot keeps no rows. A transaction that has written, in whichever
    /// database, makes all later snapshots as old as itself. The session of a standby has no database, and with
    /// `hot_standby_feedback` it has that standby's oldest snapshot.
    private static final String OLDEST_SESSION = """
        select format('the %s %s (user %s, application ''%s'')',
            case when datname is null then 'standby of the session' else 'session' end, pid, usename, application_name)
        from pg_stat_activity, greatest(
            age(backend_xid),
            case when datname is null or datname = current_database() then age(backend_xmin) end) transactions
        where usename is not null and pid <> pg_backend_pid() and transactions > ?
        order by transactions desc, age(backend_xid) desc nulls last limit 1
        """;

    /// A standby with a slot has its snapshot there, even while it is disconnected.
    private static final String OLDEST_SLOT = """
        select format('the standby of the replication slot %L', slot_name) from pg_replication_slots
        where age(xmin) > ? order by age(xmin) desc limit 1
        """;

    private final OptionalQuery sessions = new OptionalQuery("the old snapshots of sessions will go unnoticed");
    private final OptionalQuery slots = new OptionalQuery("the old snapshots of replication slots will go unnoticed");

    Optional<String> oldest(Statements sql, Instant now) throws SQLException {
        return olderThan(TRANSACTIONS_MAX, sql, now);
    }

    Optional<String> olderThan(int transactions, Statements sql, Instant now) throws SQLException {
        Optional<String> holder =
                sessions.run(sql, now, () -> sql.first(OLDEST_SESSION, row -> row.getString(1), transactions));
        if (holder.isEmpty()) {
            holder = slots.run(sql, now, () -> sql.first(OLDEST_SLOT, row -> row.getString(1), transactions));
        }
        return holder.map(name -> String.format(
                Locale.ROOT, "%s keeps a snapshot that is over %,d transactions old", name, transactions));
    }
}
