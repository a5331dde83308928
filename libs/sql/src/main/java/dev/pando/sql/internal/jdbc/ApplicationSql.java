package dev.pando.sql.internal.jdbc;

import java.sql.Connection;
import java.time.Duration;

/// The application's part of a transaction of Pando. See [Database#runAfter].
///
/// @param lockTimeout for each lock on PostgreSQL
/// @param statementTimeout for each statement on PostgreSQL
/// @param timeout for the whole part; at most [#TIMEOUT_MAX]
/// @param runsCode whether the application's code gets the connection, and may pause between statements
/// @param queuesForLock whether it probably waits for seconds. It is then [Reason#UNAVAILABLE] unless the
///     [ConnectionBudget] has a connection to spare
public record ApplicationSql(
        Body body,
        Duration lockTimeout,
        Duration statementTimeout,
        Duration timeout,
        boolean runsCode,
        boolean queuesForLock) {

    public static final Duration TIMEOUT_MAX = Session.STATEMENT_TIMEOUT;

    @FunctionalInterface
    public interface Body {
        void run(Connection connection) throws Exception;
    }

    public enum Reason {
        /// The same SQL would fail again.
        REFUSED,
        /// Another transaction was in the way.
        LOCKED,
        /// A serialization failure on PostgreSQL. At READ COMMITTED it often comes from a trigger, and may never pass.
        CONFLICT,
        TIMED_OUT,
        UNAVAILABLE
    }

    /// The transaction has certainly not committed. The message has the database's last error, if there was one.
    public static final class Failure extends Exception {

        private static final long serialVersionUID = 1L;

        private final Reason reason;

        Failure(Reason reason, String message, Exception cause) {
            super(message, cause);
            this.reason = reason;
        }

        public Reason reason() {
            return reason;
        }
    }
}
