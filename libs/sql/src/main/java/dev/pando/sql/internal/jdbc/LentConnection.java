package dev.pando.sql.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lends a connection in an open transaction to the application's code, which cannot end that transaction or use the
/// connection afterwards. It remembers the database's last error, because that code may wrap or swallow it.
/// Thread-safe.
final class LentConnection {

    private static final List<String> REFUSED = List.of(
            "commit", "close", "abort", "setTransactionIsolation", "setSchema", "setCatalog", "setNetworkTimeout");

    private static final String INVALID_TERMINATION = "2D000";
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(1);

    private final Connection connection;
    private final Product product;
    private final Connection proxy;
    private final Set<Statement> open = ConcurrentHashMap.newKeySet();

    /// Held during each call, so that none is under way once the connection is taken back.
    private final ReentrantLock inUse = new ReentrantLock();

    private volatile boolean revoked;
    private volatile @Nullable SQLException misuse;
    private volatile @Nullable SQLException lastError;

    LentConnection(Connection connection, Product product) {
        this.connection = connection;
        this.product = product;
        this.proxy = Proxies.of(Connection.class, connection, this::onConnection);
    }

    Connection connection() {
        return proxy;
    }

    /// Lets [#cancel] and [#takeBack] end a statement that was prepared on the underlying connection.
    void watch(Statement statement) {
        open.add(statement);
    }

    Optional<SQLException> lastError() {
        return Optional.ofNullable(lastError);
    }

    /// Code that has tried to roll back, and has ignored the refusal, must not be committed. Neither must code that
    /// has ignored an error with which SQLite has rolled back.
    void requireNoMisuse() throws SQLException {
        SQLException refusal = misuse;
        if (refusal != null) {
            throw refusal;
        }
    }

    private @Nullable Object onConnection(Proxies.Call call) throws Throwable {
        boolean isRefused = switch (call.name()) {
            case "rollback" -> call.arguments().isEmpty();
            case "setAutoCommit", "setReadOnly" -> Objects.equals(call.firstArgument(), true);
            default -> REFUSED.contains(call.name());
        };
        if (isRefused) {
            throw refuse(call.name() + "()");
        }
        Object result = forward(call);
        if (result instanceof Statement statement) {
            open.add(statement);
            return Proxies.of(call.resultType(), statement, this::onStatement);
        }
        return result;
    }

    private @Nullable Object onStatement(Proxies.Call call) throws Throwable {
        return switch (call.name()) {
            case "getConnection" -> proxy;
            case "cancel" -> call.proceed();
            case "close" -> open.remove(call.target()) ? call.proceed() : null;
            default -> forward(call);
        };
    }

    private @Nullable Object forward(Proxies.Call call) throws Throwable {
        if (call.firstArgument() instanceof String sql
                && Stream.of("prepare", "execute", "addBatch").anyMatch(call.name()::startsWith)) {
            check(SqlText.of(sql));
        }
        inUse.lock();
        try {
            if (revoked) {
                throw new SQLNonTransientException(
                        "this connection belongs to a write that has ended. Use it only inside effects().write");
            }
            return call.proceed();
        } catch (SQLException e) {
            // After an error PostgreSQL refuses each statement, without repeating the cause.
            if (!ApplicationTransaction.isAborted(e)) {
                lastError = (SQLException) SqlFailures.first(e);
            }
            if (product == Product.SQLITE && !revoked && SqliteControl.beginIfRolledBack(connection)) {
                misuse = e;
            }
            throw e;
        } finally {
            inUse.unlock();
        }
    }

    private void check(SqlText sql) throws SQLException {
        if (sql.controlsTransaction()) {
            throw refuse("SQL that begins or ends a transaction");
        }
        if (sql.changesSession()) {
            throw new SQLNonTransientException(
                    "this setting would outlast the write, on a connection that others use too."
                            + " Use 'set local', and leave the transaction's mode as it is");
        }
        // PostgreSQL would report a protocol violation, which looks like a lost connection.
        if (sql.hasNumberedParameters()) {
            throw new SQLNonTransientException("JDBC has no numbered parameters. Write ? in place of $1", "42P02");
        }
    }

    private SQLException refuse(String what) {
        var refusal = new SQLNonTransientException(
                "the connection of a write refuses " + what
                        + ", because Pando commits it with the state. To roll back, throw an exception",
                INVALID_TERMINATION);
        misuse = refusal;
        return refusal;
    }

    /// Refuses all further calls, and cancels a statement that is running.
    void cancel() {
        revoked = true;
        cancelStatement();
    }

    void cancelStatement() {
        for (Statement statement : open) {
            try {
                statement.cancel();
            } catch (SQLException _) {
                // It is closed already.
            }
        }
    }

    /// Refuses all further calls, and closes the statements that were left open.
    ///
    /// @throws SQLException if another thread is still using the connection
    void takeBack() throws SQLException {
        revoked = true;
        if (!inUse.tryLock() && !cancelAndLock()) {
            throw new SQLNonTransientException("another thread still uses the connection of a write");
        }
        inUse.unlock();
        for (Statement statement : open) {
            statement.close();
        }
        open.clear();
    }

    private boolean cancelAndLock() {
        cancel();
        try {
            return inUse.tryLock(CANCEL_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
