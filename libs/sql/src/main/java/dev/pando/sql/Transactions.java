package dev.pando.sql;

import dev.pando.core.spi.Host;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/// Runs single transactions with the timeouts of a [Session] and the settings of its [Dialect]. Thread-safe.
///
/// On PostgreSQL each statement is planned anew, also each row of a JDBC batch, so prefer one statement over arrays.
///
/// @param host whose scheduler stays open for as long as transactions run
record Transactions(Host host, DataSource source) {

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);

    /// The statements of a transaction. They must neither commit nor close the connection.
    @FunctionalInterface
    interface Work<T> {
        T run(Connection connection, Dialect dialect) throws SQLException;
    }

    /// A transaction has failed. The cause is the database's error.
    static final class Failure extends SQLException {

        private static final long serialVersionUID = 1L;

        private final Fault fault;
        private final boolean inDoubt;

        private Failure(Exception cause, Fault fault, boolean inDoubt) {
            super(SqlFailures.line(cause), cause instanceof SQLException error ? SqlErrors.state(error) : null, cause);
            this.fault = fault;
            this.inDoubt = inDoubt;
        }

        Fault fault() {
            return fault;
        }

        /// Whether the transaction may be committed all the same.
        boolean isInDoubt() {
            return inDoubt;
        }
    }

    /// Borrows a connection, runs the work and commits. Does not retry.
    <T> T run(Work<T> work) throws Failure {
        try (Session session = open()) {
            boolean committing = false;
            try {
                session.begin(LOCK_TIMEOUT);
                T result = work.run(session.connection(), session.dialect());
                committing = true;
                session.commit();
                return result;
            } catch (SQLException e) {
                Exception cause = SqlFailures.first(e);
                Fault fault = session.recover(cause);
                throw new Failure(cause, fault, committing && fault == Fault.UNAVAILABLE);
            }
        }
    }

    /// As [#run], for work that changes nothing. On SQLite it does not wait for the writer.
    <T> T read(Work<T> work) throws Failure {
        try (Session session = open()) {
            try {
                session.beginRead(LOCK_TIMEOUT);
                return work.run(session.connection(), session.dialect());
            } catch (SQLException e) {
                throw new Failure(e, session.recover(e), false);
            }
        }
    }

    private Session open() throws Failure {
        try {
            return Session.open(host, source);
        } catch (SQLException e) {
            throw new Failure(e, Fault.UNAVAILABLE, false);
        }
    }
}
