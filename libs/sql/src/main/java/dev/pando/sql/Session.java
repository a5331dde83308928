package dev.pando.sql;

import dev.pando.core.spi.Host;
import dev.pando.core.spi.Scheduler;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// A borrowed connection on which no wait is unbounded. It goes back to its pool with the settings that it came
/// with, or is dropped. For one thread.
final class Session implements AutoCloseable {

    /// For a connection, and for each answer of the database.
    static final Duration NETWORK_TIMEOUT = Duration.ofSeconds(10);

    /// The network timeout covers only reads. Sending to a silent peer blocks once the socket's buffer is full.
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(20);

    private final Host host;
    private final Connection connection;
    private Dialect dialect = new H2Dialect();
    private boolean formerAutoCommit;
    private int formerNetworkTimeout;
    private Dialect.Restore restoreDialect = () -> {};

    /// Set while a transaction is open.
    private Scheduler.@Nullable Timer watchdog;

    private boolean dropped;

    private Session(Host host, Connection connection) {
        this.host = host;
        this.connection = connection;
    }

    static Session open(Host host, DataSource source) throws SQLException {
        var session = new Session(host, ConnectAttempt.connect(host, source, NETWORK_TIMEOUT));
        try {
            session.configure();
            return session;
        } catch (SQLException | RuntimeException e) {
            session.drop();
            session.close();
            throw e;
        }
    }

    private void configure() throws SQLException {
        try {
            formerNetworkTimeout = connection.getNetworkTimeout();
            if (formerNetworkTimeout == 0 || formerNetworkTimeout > NETWORK_TIMEOUT.toMillis()) {
                connection.setNetworkTimeout(Runnable::run, (int) NETWORK_TIMEOUT.toMillis());
            }
        } catch (SQLFeatureNotSupportedException _) {
            formerNetworkTimeout = -1;
        }
        dialect = Dialect.of(connection);
        formerAutoCommit = connection.getAutoCommit();
        restoreDialect = dialect.configure(connection);
        connection.setAutoCommit(false);
    }

    Connection connection() {
        return connection;
    }

    Dialect dialect() {
        return dialect;
    }

    /// @param lockTimeout how long a statement waits for a lock in PostgreSQL
    void begin(Duration lockTimeout) throws SQLException {
        startWatchdog();
        dialect.begin(connection, lockTimeout);
    }

    /// As [#begin], for a transaction that only reads. [#close] ends it.
    void beginRead(Duration lockTimeout) throws SQLException {
        startWatchdog();
        dialect.beginRead(connection, lockTimeout);
    }

    /// Bounds a transaction that the caller begins with statements of its own.
    void startWatchdog() {
        Scheduler scheduler = host.scheduler();
        watchdog = scheduler.at(
                host.clock().nanos() + TRANSACTION_TIMEOUT.toNanos(),
                () -> scheduler.start("abort a transaction", this::abort));
    }

    /// Returns when the commit is on the disk.
    void commit() throws SQLException {
        connection.commit();
        dialect.force(connection);
        stopWatchdog();
    }

    void rollBack() throws SQLException {
        dialect.rollBack(connection);
        stopWatchdog();
    }

    /// Ends a transaction that has failed, and drops the connection unless it is of further use.
    ///
    /// @param failure an exception other than [SQLException] comes from the code that makes the rows
    Fault recover(Exception failure) {
        Fault fault = failure instanceof SQLException error ? Fault.of(error) : Fault.ROW;
        try {
            rollBack();
        } catch (SQLException | RuntimeException _) {
            fault = Fault.UNAVAILABLE;
        }
        if (fault == Fault.UNAVAILABLE) {
            drop();
        }
        return fault;
    }

    /// Closes the physical connection. Otherwise a pool would hand out a read-only or silent one again and again.
    void drop() {
        // SQLite's driver cannot abort, so the connection stays in its pool and needs its settings back.
        dropped = !(dialect instanceof SqliteDialect);
        abort();
    }

    private void abort() {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException | RuntimeException _) {
            // It is closed already, or the driver cannot abort.
        }
    }

    private void stopWatchdog() {
        if (watchdog != null) {
            var _ = watchdog.cancel();
            watchdog = null;
        }
    }

    /// Never fails: the outcome of each transaction is settled by now.
    @Override
    public void close() {
        try (connection) {
            if (!dropped) {
                restore();
            }
        } catch (SQLException | RuntimeException _) {
            // A pool notices here that the connection was dropped, and evicts it.
        } finally {
            stopWatchdog();
        }
    }

    private void restore() {
        try {
            if (watchdog != null) {
                rollBack();
            }
            connection.setAutoCommit(formerAutoCommit);
            restoreDialect.run();
            if (formerNetworkTimeout >= 0) {
                connection.setNetworkTimeout(Runnable::run, formerNetworkTimeout);
            }
        } catch (SQLException | RuntimeException _) {
            drop();
        }
    }
}
