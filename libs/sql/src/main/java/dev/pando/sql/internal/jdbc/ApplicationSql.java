package dev.pando.sql.internal.jdbc;

import dev.pando.sql.internal.locks.LockWaitPolicy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/// The application's part of a transaction of Pando. See [Database#runAfter].
///
/// @param lockTimeout for each lock on PostgreSQL
/// @param statementTimeout for each statement on PostgreSQL
/// @param timeout for the whole part; at most [#TIMEOUT_MAX]
/// @param runsCode whether the application's code gets the connection, and may pause between statements
/// @param lockWait present if it probably waits for seconds. It is then [Reason#UNAVAILABLE] unless the
///     [ConnectionBudget] has a connection to spare, and a [LockWatch] may end its wait early
public record ApplicationSql(
        Body body,
        Duration lockTimeout,
        Duration statementTimeout,
        Duration timeout,
        boolean runsCode,
        Optional<LockWaitPolicy> lockWait) {

    public static final Duration TIMEOUT_MAX = Session.STATEMENT_TIMEOUT;

    public sealed interface Body {}

    public sealed interface Part extends Body {}

    /// Independent parts for PostgreSQL, each under a savepoint. The transaction goes on without those that fail. Only
    /// the first waits for locks, so no part keeps its rows locked while another one waits. No part runs code.
    ///
    /// @param onSkipped gets the failure and the index of each such part
    public record Parts(List<Part> parts, ObjIntConsumer<Failure> onSkipped) implements Body {}

    /// Runs its statements itself, on a [LentConnection].
    @FunctionalInterface
    public non-sealed interface Steps extends Part {
        void run(Connection connection) throws Exception;
    }

    /// Statements for PostgreSQL that [only change rows][SqlText#onlyChangesRows] and are
    /// [self-delimiting][SqlText#isSelfDelimiting]. They share one round trip with the start of the transaction.
    public record Script(List<String> statements, Parameters parameters) implements Part {}

    /// Binds the parameters of all statements of a [Script].
    @FunctionalInterface
    public interface Parameters {
        void bind(PreparedStatement script) throws SQLException;
    }

    public enum Reason {
        /// The same SQL would fail again.
        REFUSED,
        /// Another transaction was in the way.
        LOCKED,
        /// A serialization failure or an early cancellation on PostgreSQL. It may never pass: at READ COMMITTED, the
        /// former often comes from a trigger.
        CONFLICT,
        TIMED_OUT,
        UNAVAILABLE
    }

    /// The transaction has certainly not committed. The message has the database's last error, if there was one.
    public static final class Failure extends Exception {

        private static final long serialVersionUID = 1L;

        private final Reason reason;

        Failure(Reason reason, String message, @Nullable Exception cause) {
            super(message, cause);
            this.reason = reason;
        }

        public Reason reason() {
            return reason;
        }
    }
}
