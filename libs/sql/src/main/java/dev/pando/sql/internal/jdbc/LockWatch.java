package dev.pando.sql.internal.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends a long wait for a lock of PostgreSQL if it delays others in vain. Thread-safe.
///
/// A write must keep its place in the queue of a busy lock, but meanwhile it holds its earlier locks. No timeout suits
/// both a busy lock and one that stays locked. So another connection checks whether the lock changes hands.
final class LockWatch {

    private static final Logger log = LoggerFactory.getLogger(LockWatch.class);

    private static final Duration FIRST_CHECK_DELAY = Duration.ofMillis(100);

    /// Also how long the queue may stand still while this transaction blocks another one. Two checks take less than
    /// the default `deadlock_timeout`, so in a deadlock the write usually gives way to the application.
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(300);

    /// How long the queue may stand still while further parts of this transaction wait, or if the locks are hidden.
    private static final Duration STANDSTILL_TIMEOUT = Duration.ofSeconds(3);

    /// A lock of the type `tuple` is only the first place in a row's queue.
    private static final String WAIT = """
        with recursive locks as (
            select *, (locktype, database, relation, virtualxid, transactionid, classid, objid, objsubid)::text as id
            from pg_locks
        ), ahead (pid) as (
            select unnest(pg_blocking_pids({pid})) union select unnest(pg_blocking_pids(pid)) from ahead
        )
        select array(
                select distinct virtualtransaction from locks join ahead using (pid)
                where pid not in (select pid from locks where not granted) order by 1)::text,
            exists (
                select from locks own join locks other using (id)
                where own.pid = {pid} and own.granted and own.locktype <> 'tuple'
                    and other.pid <> {pid} and not other.granted)
        where exists (select from ahead)
        """;

    /// @param holders the transactions at the head of the queue; none in a deadlock
    private record Wait(String holders, boolean blocksOthers) {
        static final Wait UNKNOWN = new Wait("", false);
    }

    private final Transactions transactions;
    private final Session session;
    private final String query;
    private final boolean hasFurtherParts;
    private final Runnable cancel;
    private volatile boolean stopped;
    private volatile boolean cancelled;

    /// @param session in its transaction, because a pooler may give each one another server process
    LockWatch(Transactions transactions, Session session, boolean hasFurtherParts, Runnable cancel)
            throws SQLException {
        this.transactions = transactions;
        this.session = session;
        this.query = WAIT.replace(
                "{pid}",
                Sql.texts(session.connection(), PostgresControl.begin(Optional.empty()) + "; select pg_backend_pid()")
                        .getFirst());
        this.hasFurtherParts = hasFurtherParts;
        this.cancel = cancel;
    }

    void start() {
        checkAfter(FIRST_CHECK_DELAY, Optional.empty(), session.nanos());
    }

    /// Waits for a cancellation that is under way, so that it hits no later statement.
    synchronized void stop() {
        stopped = true;
    }

    boolean hasCancelled() {
        return cancelled;
    }

    private void checkAfter(Duration delay, Optional<String> holders, long sinceNanos) {
        var _ = session.after(delay, "check a wait for a lock", () -> check(holders, sinceNanos));
    }

    private void check(Optional<String> formerHolders, long sinceNanos) {
        if (stopped) {
            return;
        }
        Optional<Wait> wait = read();
        Optional<String> holders = wait.map(Wait::holders);
        boolean standsStill = wait.isPresent() && holders.equals(formerHolders);
        if (standsStill && delaysOthers(wait.orElseThrow(), session.nanos() - sinceNanos)) {
            cancel();
        }
        checkAfter(CHECK_INTERVAL, holders, standsStill ? sinceNanos : session.nanos());
    }

    private boolean delaysOthers(Wait wait, long standstillNanos) {
        return wait.blocksOthers()
                || ((hasFurtherParts || wait.equals(Wait.UNKNOWN)) && standstillNanos >= STANDSTILL_TIMEOUT.toNanos());
    }

    private synchronized void cancel() {
        if (!stopped) {
            cancelled = true;
            cancel.run();
        }
    }

    /// Empty if the transaction waits for no lock.
    private Optional<Wait> read() {
        try {
            return transactions.read((connection, _) -> {
                try (var statement = connection.createStatement();
                        var row = statement.executeQuery(query)) {
                    return row.next() ? Optional.of(new Wait(row.getString(1), row.getBoolean(2))) : Optional.empty();
                }
            });
        } catch (Transactions.Failure e) {
            log.debug("a write waits for a shorter time, because pg_locks cannot be read: {}", e.getMessage());
            return Optional.of(Wait.UNKNOWN);
        }
    }
}
