package dev.pando.sql.internal.jdbc;

import dev.pando.sql.internal.locks.LockWait;
import dev.pando.sql.internal.locks.LockWaitPolicy;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Shows a long wait for a lock of PostgreSQL to its [LockWaitPolicy], and cancels it on demand. Thread-safe.
///
/// A write must keep its place in the queue of a busy lock, but meanwhile it holds its earlier locks. No timeout suits
/// both a busy lock and one that stays locked. So another connection checks whether the lock changes hands.
final class LockWatch {

    private static final Logger log = LoggerFactory.getLogger(LockWatch.class);

    private static final Duration FIRST_CHECK_DELAY = Duration.ofMillis(100);

    /// Also how long the queue may stand still while this transaction blocks another one. Two checks take less than
    /// the default `deadlock_timeout`, so in a deadlock the write usually gives way to the application.
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(300);

    /// Each transaction has a lock of the type `virtualxid`. One of the type `tuple` is only the first place in a
    /// row's queue. Not every waiter has one, and the row is then in one of the tables in which this transaction
    /// locks rows.
    private static final String WAIT = """
        with recursive locks as (
            select *, (locktype, database, relation, virtualxid, transactionid, classid, objid, objsubid)::text as id
            from pg_locks where pid = {pid} or not granted or locktype = 'virtualxid'
        ), ahead (pid) as (
            select unnest(pg_blocking_pids({pid})) union select unnest(pg_blocking_pids(pid)) from ahead
        ), wanted as (
            select * from locks where not granted and (pid = {pid} or pid in (select pid from ahead))
        )
        select case
                when locktype in ('tuple', 'transactionid') then concat('a row', ' of ' || coalesce(
                    (select min(relation::regclass::text) from locks where pid = {pid} and locktype = 'tuple'),
                    (select string_agg(distinct relation::regclass::text, ' or ') from locks
                        where pid = {pid} and mode in ('RowShareLock', 'RowExclusiveLock')
                            and pg_index_has_property(relation, 'index_scan') is null)))
                when locktype = 'relation' then 'the table ' || relation::regclass
                when locktype = 'advisory' and objsubid = 1
                    then 'the advisory lock ' || (classid::bigint << 32 | objid::bigint)
                else 'a lock of the type ' || locktype
            end,
            array(
                select distinct virtualtransaction from locks join ahead using (pid)
                where pid not in (select pid from wanted) order by 1),
            (select count(distinct id) <= 1 from wanted where locktype <> 'tuple'),
            exists (
                select from locks own join locks other using (id)
                where own.pid = {pid} and own.granted and own.locktype <> 'tuple'
                    and other.pid <> {pid} and not other.granted),
            array(select distinct virtualtransaction from locks)
        from wanted where pid = {pid} and exists (select from ahead)
        """;

    private final Transactions transactions;
    private final Session session;
    private final String query;
    private final Lock checks;
    private final LockWaitPolicy policy;
    private final Runnable cancel;
    private volatile boolean stopped;
    private volatile boolean cancelled;

    /// @param checks lets all watches of a store use one connection at a time
    /// @param session in its transaction, because a pooler may give each one another server process
    LockWatch(Transactions transactions, Lock checks, Session session, LockWaitPolicy policy, Runnable cancel)
            throws SQLException {
        this.transactions = transactions;
        this.session = session;
        this.query = WAIT.replace(
                "{pid}",
                Sql.texts(session.connection(), PostgresControl.begin(Optional.empty()) + "; select pg_backend_pid()")
                        .getFirst());
        this.checks = checks;
        this.policy = policy;
        this.cancel = cancel;
    }

    void start() {
        checkAfter(FIRST_CHECK_DELAY);
    }

    /// Waits for a cancellation that is under way, so that it hits no later statement.
    synchronized void stop() {
        stopped = true;
    }

    boolean hasCancelled() {
        return cancelled;
    }

    private void checkAfter(Duration delay) {
        var _ = session.after(delay, "check a wait for a lock", this::check);
    }

    private void check() {
        if (!stopped) {
            if (givesUp()) {
                cancel();
            }
            checkAfter(CHECK_INTERVAL);
        }
    }

    private boolean givesUp() {
        checks.lock();
        try {
            return !stopped && policy.givesUp(read(), session.nanos());
        } finally {
            checks.unlock();
        }
    }

    private synchronized void cancel() {
        if (!stopped) {
            cancelled = true;
            cancel.run();
        }
    }

    /// Empty if the transaction waits for no lock.
    private Optional<LockWait> read() {
        try {
            return transactions.read((connection, _) -> {
                try (var statement = connection.createStatement();
                        var row = statement.executeQuery(query)) {
                    return row.next() ? Optional.of(waitOf(row)) : Optional.empty();
                }
            });
        } catch (Transactions.Failure e) {
            log.debug("a write waits for a shorter time, because pg_locks cannot be read: {}", e.getMessage());
            return Optional.of(LockWait.UNKNOWN);
        }
    }

    private static LockWait waitOf(ResultSet row) throws SQLException {
        return new LockWait(
                row.getString(1), texts(row.getArray(2)), row.getBoolean(3), row.getBoolean(4), texts(row.getArray(5)));
    }

    private static List<String> texts(Array array) throws SQLException {
        return List.of((String[]) array.getArray());
    }
}
