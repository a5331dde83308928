package dev.pando.sql.internal.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/// Ends Pando's sessions of PostgreSQL whose client has stalled, and so frees their locks.
///
/// **Problem.** If a node freezes or is partitioned in the middle of a round trip, its session is neither idle nor
/// running a statement. No timeout of the server applies, and the locks stay until TCP gives up.
///
/// **Approach.** Each transaction marks its session with a shared advisory lock, which blocks nobody. Any node ends a
/// marked session that waits for its client: soon if another session waits for it, and otherwise once its own client
/// would have given up, because a large statement on a slow link looks the same.
///
/// **Invariant.** Only sessions of Pando are ended, and only those of the same user and database.
public final class StalledSessions {

    /// How long a stalled session may block another one, and so how often a node looks for one.
    public static final Duration TOLERANCE = PostgresControl.IDLE_IN_TRANSACTION_TIMEOUT;

    /// "pando" in ASCII. Nodes of all releases must agree on it.
    private static final long KEY = 0x70616e646fL;

    /// The expression that marks a session until its transaction ends.
    static final String MARK = "pg_try_advisory_xact_lock_shared(" + KEY + ")";

    /// Only the user who has logged in may see and end its sessions, and not a role that it has set.
    private static final String END = """
        do $$ declare marks bigint[] := array(%s); stalled record; begin
            set local role none;
            for stalled in
                select a.pid, clock_timestamp() - a.query_start as age from pg_stat_activity a
                where a.usename = current_user and a.datname = current_database()
                    and a.state = 'active' and a.wait_event_type = 'Client'
                    and a.query_start < clock_timestamp() - interval '%s ms'
            loop
                perform pg_terminate_backend(l.pid) from pg_locks l
                where l.pid = stalled.pid and l.locktype = 'advisory' and l.objsubid = 1
                    and (l.classid::bigint << 32 | l.objid::bigint) = any(marks)
                    and (stalled.age > interval '%s ms' or exists (
                        select from pg_locks w where not w.granted and stalled.pid = any(pg_blocking_pids(w.pid))));
            end loop;
        exception when insufficient_privilege then
            raise warning 'Pando cannot end its stalled sessions: %%', sqlerrm;
        end $$
        """;

    private StalledSessions() {}

    /// The statement that ends them. It resets the role, so it must be the last of its transaction.
    ///
    /// @param otherMarks a query for further keys of advisory locks that only Pando takes
    public static String endStatement(Optional<String> otherMarks) {
        return END.formatted(
                "select " + KEY + otherMarks.map(query -> " union all " + query).orElse(""),
                PostgresControl.millis(TOLERANCE),
                PostgresControl.millis(Session.NETWORK_TIMEOUT));
    }

    /// Ends them in a transaction of its own. Other databases have no such sessions.
    public static void end(Session session) throws SQLException {
        if (session.product() == Product.POSTGRES) {
            try {
                session.begin(TOLERANCE);
                Sql.execute(session.connection(), endStatement(Optional.empty()));
                session.rollBack();
            } catch (SQLException e) {
                var _ = session.recover(e);
                throw e;
            }
        }
    }
}
