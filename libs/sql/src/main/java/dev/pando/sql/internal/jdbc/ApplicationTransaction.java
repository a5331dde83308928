package dev.pando.sql.internal.jdbc;

import dev.pando.core.spi.Scheduler;
import dev.pando.sql.SqlErrors;
import dev.pando.sql.internal.jdbc.ApplicationSql.Failure;
import dev.pando.sql.internal.jdbc.ApplicationSql.Reason;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One transaction that runs the application's SQL, and then Pando's.
///
/// The application's part has the search path and the planner settings of its pool. Its deferred constraints are
/// checked before Pando's part begins, because that part takes locks which a failover has to wait for.
final class ApplicationTransaction {

    private static final String BEGIN = """
        set transaction isolation level read committed;
        select set_config('lock_timeout', '%s', true), set_config('statement_timeout', '%s', true),
            set_config('idle_in_transaction_session_timeout', '%s', true),
            set_config('pando.role', current_setting('role'), true),
        """ + StalledSessions.MARK;

    /// The application may have set a role for row-level security, which has no rights to Pando's tables.
    private static final String HAND_OVER = """
        set constraints all immediate;
        select set_config('statement_timeout', '0', true), set_config('role', current_setting('pando.role'), true)
        """;

    /// A statement may end in a comment.
    private static final String SEPARATOR = "\n;";

    private static final String ABORTED = "25P02";
    private static final String IDLE_TOO_LONG = "25P03";
    private static final String SERIALIZATION_FAILURE = "40001";
    private static final String DISK_FULL = "53100";
    private static final String SYSTEM_ERRORS = "58";

    private final ApplicationSql sql;
    private boolean timedOut;
    private @Nullable Failure failure;

    ApplicationTransaction(ApplicationSql sql) {
        this.sql = sql;
    }

    /// @throws Transactions.Failure if the outcome is unknown
    <T> T run(Transactions transactions, Database.Work<T> last) throws Failure, Transactions.Failure {
        try {
            return transactions
                    .inSession(
                            sql.queuesForLock() ? Sessions.Use.LOCK_WAIT : Sessions.Use.APPLICATION,
                            session -> transact(session, last))
                    .orElseThrow(() -> Objects.requireNonNull(failure));
        } catch (Transactions.Failure e) {
            if (failure != null) {
                throw failure;
            }
            if (e.isInDoubt()) {
                throw e;
            }
            Reason reason = switch (e.fault()) {
                case ROW -> Reason.REFUSED;
                case CONFLICT -> Reason.LOCKED;
                case UNAVAILABLE -> Reason.UNAVAILABLE;
            };
            throw new Failure(reason, describe(e), e);
        }
    }

    /// Empty after a [#failure]. Bad SQL costs no connection: an exhausted pool could not replace it.
    private <T> Optional<T> transact(Session session, Database.Work<T> last) throws SQLException {
        Connection connection = session.product() == Product.SQLITE
                ? SqliteFormat.prepare(session.connection(), SqliteFormat.CHECKED)
                : session.connection();
        begin(session);
        var lent = new LentConnection(connection, session.product());
        try {
            runBody(session, lent);
            handOver(session, lent);
        } catch (Exception e) {
            if (isScript()
                    && e instanceof SQLException error
                    && Transactions.SESSION_EXPIRED.equals(error.getSQLState())) {
                throw error;
            }
            failure = classify(e, lent, session.product());
            rollBack(session, lent, failure);
            return Optional.empty();
        }
        T result = session.committing(last);
        session.commit();
        return Optional.of(result);
    }

    private void begin(Session session) throws SQLException {
        session.begin(new TransactionControl.Options(
                Database.Mode.SELF_CONTAINED, Session.STATEMENT_TIMEOUT, Optional.empty(), false));
        if (session.product() == Product.POSTGRES && !isScript()) {
            Sql.execute(session.connection(), settings(session));
        }
        if (sql.runsCode()) {
            // Its release fails if the code has reached the driver's connection, and has ended the transaction there.
            Sql.execute(session.connection(), "savepoint pando_write");
        }
    }

    private boolean isScript() {
        return sql.body() instanceof ApplicationSql.Script;
    }

    private String settings(Session session) {
        Duration idle = sql.runsCode() ? Session.NETWORK_TIMEOUT : PostgresControl.IDLE_IN_TRANSACTION_TIMEOUT;
        return BEGIN.formatted(
                PostgresControl.millis(session.withinNetworkTimeout(sql.lockTimeout())),
                PostgresControl.millis(sql.statementTimeout()),
                PostgresControl.millis(idle));
    }

    private void runBody(Session session, LentConnection lent) throws Exception {
        Scheduler.Timer deadline = session.after(sql.timeout(), "cancel a write", lent::cancel);
        try {
            switch (sql.body()) {
                case ApplicationSql.Steps steps -> steps.run(lent.connection());
                case ApplicationSql.Script script -> runScript(session, lent, script);
            }
        } finally {
            timedOut = !deadline.cancel();
        }
        if (timedOut) {
            throw new SQLTimeoutException("the write has returned too late");
        }
    }

    private void runScript(Session session, LentConnection lent, ApplicationSql.Script script) throws SQLException {
        String text = String.join(SEPARATOR, settings(session), String.join(SEPARATOR, script.statements()), HAND_OVER);
        try (PreparedStatement statement = session.connection().prepareStatement(text)) {
            lent.watch(statement);
            script.parameters().bind(statement);
            // With a fetch size, the driver would keep a cursor for each query.
            statement.setFetchSize(0);
            statement.execute();
        } catch (RuntimeException e) {
            throw new SQLNonTransientException("the driver has thrown " + e);
        }
    }

    private void handOver(Session session, LentConnection lent) throws SQLException {
        lent.requireNoMisuse();
        lent.takeBack();
        if (sql.runsCode()) {
            Sql.execute(session.connection(), "release savepoint pando_write");
        }
        if (session.product() == Product.POSTGRES && !isScript()) {
            Sql.execute(session.connection(), HAND_OVER);
        }
    }

    private static void rollBack(Session session, LentConnection lent, Failure failure) throws SQLException {
        if (failure.reason() == Reason.UNAVAILABLE) {
            throw new SQLException(failure.getMessage(), failure);
        }
        try {
            lent.takeBack();
            session.rollBack();
        } catch (SQLException e) {
            // Without its SQLState, because the node's other connections are sound.
            throw new SQLException(e.getMessage(), e);
        }
    }

    private Failure classify(Exception thrown, LentConnection lent, Product product) {
        Optional<SQLException> error = SqlFailures.first(thrown) instanceof SQLException own && !isAborted(own)
                ? Optional.of(own)
                : lent.lastError();
        Reason reason = timedOut
                ? Reason.TIMED_OUT
                : error.map(found -> reasonOf(found, product)).orElse(Reason.REFUSED);
        return new Failure(reason, error.map(ApplicationTransaction::describe).orElse(""), thrown);
    }

    private static Reason reasonOf(SQLException error, Product product) {
        String state = SqlErrors.state(error);
        if (SqlFailures.isLostServer(error)
                || Stream.of(IDLE_TOO_LONG, DISK_FULL, SYSTEM_ERRORS).anyMatch(state::startsWith)) {
            return Reason.UNAVAILABLE;
        }
        if (state.equals(Session.QUERY_CANCELED)) {
            return Reason.TIMED_OUT;
        }
        if (product == Product.POSTGRES && state.equals(SERIALIZATION_FAILURE)) {
            return Reason.CONFLICT;
        }
        return SqlErrors.isConflict(error) ? Reason.LOCKED : Reason.REFUSED;
    }

    static boolean isAborted(SQLException error) {
        return ABORTED.equals(error.getSQLState());
    }

    private static String describe(SQLException error) {
        String state = SqlErrors.state(error);
        return SqlFailures.line(error) + (state.isEmpty() ? "" : " (SQLState " + state + ")");
    }
}
