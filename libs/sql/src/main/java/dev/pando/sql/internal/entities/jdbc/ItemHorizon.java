package dev.pando.sql.internal.entities.jdbc;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;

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

    private long horizon;
    private long candidate;
    private List<String> awaited = List.of();

    /// Returns the horizon, which holds for later statements.
    ///
    /// @param drawn a number that was drawn before this call
    long advance(Statements sql, long drawn) throws SQLException {
        List<String> writers = sql.list(WRITERS, row -> row.getString(1));
        if (!writers.contains(PREPARED) && Collections.disjoint(awaited, writers)) {
            horizon = writers.isEmpty() ? drawn : candidate;
            candidate = drawn;
            awaited = writers;
        }
        return horizon;
    }
}
