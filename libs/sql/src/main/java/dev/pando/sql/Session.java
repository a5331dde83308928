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
    private Dialect dialect = Dialect.H2;
    private boolean formerAutoCommit;
    private int formerNetworkTimeout;
    private Runnable restoreNamedStatements = () -> {};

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
        if (dialect == Dialect.POSTGRES) {
            restoreNamedStatements = NamedStatements.turnOff(connection);
        }
        formerAutoCommit = connection.getAutoCommit();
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
        Scheduler scheduler = host.scheduler();
        watchdog = scheduler.at(
                host.clock().nanos() + TRANSACTION_TIMEOUT.toNanos(),
                () -> scheduler.start("abort a transaction", this::abort));
        dialect.begin(connection, lockTimeout);
    }

    void commit() throws SQLException {
        connection.commit();
        stopWatchdog();
    }

    void rollBack() throws SQLException {
        connection.rollback();
        stopWatchdog();
    }

    /// Ends a transaction that has failed, and drops the connection unless it is of further use.
    ///
    /// @param failure an exception other than [SQLException] comes from the code that makes the rows
    Dialect.Fault recover(Exception failure) {
        Dialect.Fault fault = failure instanceof SQLException error ? dialect.classify(error) : Dialect.Fault.ROW;
        try {
            rollBack();
        } catch (SQLException | RuntimeException _) {
            fault = Dialect.Fault.UNAVAILABLE;
        }
        if (fault == Dialect.Fault.UNAVAILABLE) {
            drop();
        }
        return fault;
    }

    /// Closes the physical connection. Otherwise a pool would hand out a read-only or silent one again and again.
    void drop() {
        dropped = true;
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
            restoreNamedStatements.run();
            if (formerNetworkTimeout >= 0) {
                connection.setNetworkTimeout(Runnable::run, formerNetworkTimeout);
            }
        } catch (SQLException | RuntimeException _) {
            drop();
        }
    }
}
