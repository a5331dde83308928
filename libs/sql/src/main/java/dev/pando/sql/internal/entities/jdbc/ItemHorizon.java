package dev.pando.sql.internal.entities.jdbc;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/// Learns below which number no item can appear in PostgreSQL any more. Not thread-safe.
///
/// Transactions commit in another order than they draw their numbers. But each locks the table before it draws one.
/// So once a number is drawn, and all transactions that then had the lock have ended, all lower numbers are final.
/// That needs a sequence without a cache, which is the default.
final class ItemHorizon {

    /// A transaction gets another id when it is prepared for a two-phase commit.
    private static final String PREPARED = "prepared";

    private static final String WRITERS = """
        select case when pid is null then '%s' else virtualtransaction end from pg_locks
        where relation = 'pando_entity_item'::regclass and mode = 'RowExclusiveLock'
            and database = (select oid from pg_database where datname = current_database())
        """.formatted(PREPARED);

    /// A hardened database revokes these.
    private static final String MAY_READ = """
        select has_table_privilege('pg_locks', 'select') and has_function_privilege('pg_lock_status()', 'execute')
        """;

    private long horizon;
    private long candidate;
    private List<String> awaited = List.of();

    /// Returns the horizon, which holds for later statements. It is empty if this user may not see the locks.
    ///
    /// @param drawn a number that was drawn before this call
    OptionalLong advance(Statements sql, long drawn) throws SQLException {
        if (!sql.first(MAY_READ, row -> row.getBoolean(1)).orElseThrow()) {
            return OptionalLong.empty();
        }
        List<String> writers = sql.list(WRITERS, row -> row.getString(1));
        if (!writers.contains(PREPARED) && Collections.disjoint(awaited, writers)) {
            horizon = writers.isEmpty() ? drawn : candidate;
            candidate = drawn;
            awaited = writers;
        }
        return OptionalLong.of(horizon);
    }
}
