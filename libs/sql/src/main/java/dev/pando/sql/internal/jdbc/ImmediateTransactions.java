package dev.pando.sql.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// Makes the application's transactions on SQLite take the write lock at their first statement.
///
/// A deferred transaction that reads and then writes fails at once if an entity has committed in between. The
/// driver's own `IMMEDIATE` mode takes the lock again after each commit, and would stop all entities while a connection
/// is idle. An instance serves one connection.
public final class ImmediateTransactions {

    /// The connection that has the write lock of each file.
    private static final Map<String, ImmediateTransactions> WRITERS = new ConcurrentHashMap<>();

    private static final Pattern SCRIPT_OR_PRAGMA = Pattern.compile("(?i);\\s*\\S|^\\s*pragma");

    private final Connection connection;
    private final Connection proxy;
    private final SqliteLocks locks;

    private boolean enabled = true;
    private boolean readOnly;
    private boolean begun;
    private volatile @Nullable Thread user;

    private ImmediateTransactions(Connection connection) throws SQLException {
        this.connection = connection;
        this.locks = new SqliteLocks(connection);
        this.proxy = Proxies.of(Connection.class, connection, this::onConnection);
    }

    /// A view of a data source whose connections are [wrapped][#wrap(Connection)]. It unwraps to that source.
    public static DataSource wrap(DataSource source) {
        return Proxies.of(DataSource.class, source, call -> {
            if (call.name().equals("unwrap") && DataSource.class.equals(call.firstArgument())) {
                return source;
            }
            Object result = call.proceed();
            return result instanceof Connection connection ? wrap(connection) : result;
        });
    }

    /// Also applies the file's [SqliteFormat].
    /// Returns a new connection of any other database as it is. Closes it on failure.
    public static Connection wrap(Connection connection) throws SQLException {
        try {
            if (Product.of(connection) != Product.SQLITE || connection.isWrapperFor(ImmediateTransactions.class)) {
                return connection;
            }
            SqliteFormat.PORTABLE.applyIfEmpty(connection);
            return new ImmediateTransactions(SqliteFormat.prepare(connection, SqliteFormat.PORTABLE)).proxy;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /// Whether the calling thread has a transaction with the write lock of a file, on a wrapped connection.
    public static boolean isLockedByCurrentThread(String file) {
        ImmediateTransactions writer = WRITERS.get(file);
        return writer != null && Thread.currentThread().equals(writer.user);
    }

    /// Pando's own sessions take the lock themselves, and only to write.
    static void setEnabled(Connection connection, boolean enabled) throws SQLException {
        if (connection.isWrapperFor(ImmediateTransactions.class)) {
            connection.unwrap(ImmediateTransactions.class).enabled = enabled;
        }
    }

    private @Nullable Object onConnection(Proxies.Call call) throws Throwable {
        if (ImmediateTransactions.class.equals(call.firstArgument())) {
            return call.name().equals("unwrap") ? this : true;
        }
        switch (call.name()) {
            // The driver refuses to change this on an open connection.
            case "setReadOnly" -> {
                readOnly = Objects.equals(call.firstArgument(), true);
                return null;
            }
            case "isReadOnly" -> {
                return readOnly;
            }
            case "setSavepoint" -> begin();
            case "close", "rollback" -> endIf(call.arguments().isEmpty());
            default -> {}
        }
        Object result = call.proceed();
        // A commit that fails leaves the transaction open.
        endIf(call.name().equals("commit") || (call.name().equals("setAutoCommit") && connection.getAutoCommit()));
        return result instanceof Statement ? Proxies.of(call.resultType(), result, this::onStatement) : result;
    }

    private @Nullable Object onStatement(Proxies.Call call) throws Throwable {
        if (call.name().startsWith("execute")) {
            begin();
            if (enabled && connection.getAutoCommit() && isSingleStatement(call)) {
                return locks.inTurn(Session.NETWORK_TIMEOUT, call);
            }
        }
        return call.name().equals("getConnection") ? proxy : call.proceed();
    }

    /// A batch or a script may have committed a part of its work when it meets a lock, and so cannot be repeated. A
    /// pragma may be about the busy handler itself.
    private static boolean isSingleStatement(Proxies.Call call) {
        return !call.name().endsWith("Batch")
                && !(call.firstArgument() instanceof String sql
                        && SCRIPT_OR_PRAGMA.matcher(sql).find());
    }

    private void begin() throws SQLException {
        user = Thread.currentThread();
        if (enabled && !begun && !connection.getAutoCommit()) {
            if (!readOnly) {
                locks.beginImmediate(Session.NETWORK_TIMEOUT);
                WRITERS.put(locks.file().toString(), this);
            }
            begun = true;
        }
    }

    private void endIf(boolean ended) {
        if (ended) {
            begun = false;
            WRITERS.remove(locks.file().toString(), this);
        }
    }
}
