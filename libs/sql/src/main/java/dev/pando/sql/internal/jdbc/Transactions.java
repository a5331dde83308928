package dev.pando.sql.internal.jdbc;

import dev.pando.core.spi.Host;
import dev.pando.sql.SqlErrors;
import dev.pando.sql.internal.jdbc.Database.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;

/// Runs single transactions, each in a [Session], at the isolation level READ COMMITTED. Does not retry one that the
/// database has begun. Thread-safe.
///
/// On PostgreSQL each statement is planned anew, also each row of a JDBC batch, so prefer one statement over arrays.
public final class Transactions {

    private static final Duration ROW_LOCK_TIMEOUT = Duration.ofSeconds(2);

    /// PostgreSQL's `idle_session_timeout`. It ends a session only between transactions, so no statement has run.
    static final String SESSION_EXPIRED = "57P05";

    /// A pool lends a connection without a check if the node has just given it back, so the next may have expired too.
    private static final int EXPIRED_SESSION_ATTEMPTS = 5;

    /// The statements of a transaction. They must neither commit nor close the connection.
    @FunctionalInterface
    public interface Work<T> {
        T run(Connection connection, Product product) throws SQLException;
    }

    @FunctionalInterface
    interface SessionWork<T> {
        T run(Session session) throws SQLException;
    }

    /// A transaction has failed. The cause is the database's error.
    public static final class Failure extends SQLException {

        private static final long serialVersionUID = 1L;

        private final Fault fault;
        private final boolean inDoubt;

        private Failure(Exception cause, Fault fault, boolean inDoubt) {
            super(SqlFailures.line(cause), cause instanceof SQLException error ? SqlErrors.state(error) : null, cause);
            this.fault = fault;
            this.inDoubt = inDoubt;
        }

        public Fault fault() {
            return fault;
        }

        /// Whether the transaction may be committed all the same.
        public boolean isInDoubt() {
            return inDoubt;
        }
    }

    private final DataSource source;
    private final Sessions own;
    private final boolean indexOrderOnly;

    /// Transactions that each borrow a connection, unless the source is a [NodeDatabase].
    ///
    /// @param host whose scheduler stays open for as long as transactions run
    public Transactions(Host host, DataSource source) {
        this(source, new SessionCache(host, source, 0), false);
    }

    /// @param own lends the sessions, unless the source is a [NodeDatabase]
    Transactions(DataSource source, Sessions own, boolean indexOrderOnly) {
        this.source = source;
        this.own = own;
        this.indexOrderOnly = indexOrderOnly;
    }

    public DataSource source() {
        return source;
    }

    /// Runs the work and commits.
    public <T> T run(Work<T> work) throws Failure {
        return run(Mode.WRITE, work);
    }

    /// Runs work that changes nothing. On SQLite it does not wait for the writer.
    public <T> T read(Work<T> work) throws Failure {
        return run(Mode.READ, work);
    }

    /// As [#read], for a short query that must not wait for a connection behind slow commits.
    public <T> T readUrgently(Work<T> work) throws Failure {
        return inSession(Sessions.Use.URGENT, session -> transact(session, Mode.READ, work));
    }

    public <T> T run(Mode mode, Work<T> work) throws Failure {
        boolean urgent = mode == Mode.UNSYNCED_WRITE || mode == Mode.SELF_CONTAINED_RENEWAL;
        return inSession(urgent ? Sessions.Use.URGENT : Sessions.Use.ORDINARY, session -> {
            if (mode != Mode.UNSYNCED_WRITE || session.product() != Product.SQLITE) {
                return transact(session, mode, work);
            }
            var sqlite = new SqliteControl();
            sqlite.setSynced(session.connection(), false);
            try {
                return transact(session, mode, work);
            } finally {
                sqlite.setSynced(session.connection(), true);
            }
        });
    }

    private <T> T transact(Session session, Mode mode, Work<T> work) throws SQLException {
        Product product = session.product();
        // On SQLite a writer waits for the commits of all writers before it, and each may take seconds.
        Duration lockTimeout = product == Product.SQLITE ? Session.STATEMENT_TIMEOUT : ROW_LOCK_TIMEOUT;
        session.begin(new TransactionControl.Options(mode, lockTimeout, schema(), indexOrderOnly));
        T result = mode.isSelfContained()
                ? session.runSelfContained(connection -> work.run(connection, product))
                : work.run(session.connection(), product);
        if (mode == Mode.READ) {
            session.rollBack();
        } else {
            session.commit();
        }
        return result;
    }

    Optional<String> schema() {
        return source instanceof NodeDatabase node ? node.schema() : Optional.empty();
    }

    /// Runs work that ends its own transaction, unless it fails.
    <T> T inSession(Sessions.Use use, SessionWork<T> work) throws Failure {
        // The application's SQL runs on a thread of Pando already, and needs that thread's context.
        return use == Sessions.Use.APPLICATION || use == Sessions.Use.LOCK_WAIT
                ? inLiveSession(use, work)
                : JtaIsolation.run(source, () -> inLiveSession(use, work));
    }

    private <T> T inLiveSession(Sessions.Use use, SessionWork<T> work) throws Failure {
        for (int attempt = 1; ; attempt++) {
            try {
                return inOneSession(use, work);
            } catch (Failure e) {
                if (!SESSION_EXPIRED.equals(e.getSQLState()) || attempt == EXPIRED_SESSION_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private <T> T inOneSession(Sessions.Use use, SessionWork<T> work) throws Failure {
        Sessions sessions = source instanceof NodeDatabase node ? node.sessions() : own;
        Session session;
        try {
            session = sessions.take(use);
        } catch (SQLException e) {
            throw new Failure(e, Fault.UNAVAILABLE, false);
        }
        boolean reusable = false;
        try {
            T result = work.run(session);
            reusable = true;
            return result;
        } catch (SQLException e) {
            Exception cause = SqlFailures.first(e);
            boolean committing = session.isCommitting();
            Fault fault = session.recover(cause);
            reusable = fault != Fault.UNAVAILABLE;
            if (!reusable && SqlFailures.isLostServer(e)) {
                sessions.dropIdle();
            }
            // The retries of the application's SQL are frequent, and the renewal of their node's lease does this.
            if (fault == Fault.CONFLICT && (use == Sessions.Use.URGENT || use == Sessions.Use.ORDINARY)) {
                reusable = tryToEndStalled(session);
            }
            throw new Failure(cause, fault, committing && fault == Fault.UNAVAILABLE);
        } finally {
            sessions.giveBack(session, reusable);
        }
    }

    private static boolean tryToEndStalled(Session session) {
        try {
            StalledSessions.end(session);
            return true;
        } catch (SQLException _) {
            return false;
        }
    }
}
