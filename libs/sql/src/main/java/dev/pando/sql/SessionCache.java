package dev.pando.sql;

import dev.pando.core.spi.Host;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import javax.sql.DataSource;

/// Keeps a few sessions of a data source that has no pool. A session of any other source goes back at once, so that
/// a small pool is not starved. Thread-safe.
final class SessionCache implements AutoCloseable {

    private static final int IDLE_MAX = 6;

    /// A firewall may have forgotten a connection that was idle for longer.
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    /// A pool hands out proxies or subclasses.
    private static final List<String> DRIVER_CONNECTIONS = List.of(
            "org.postgresql.jdbc.PgConnection", "org.sqlite.jdbc4.JDBC4Connection", "org.h2.jdbc.JdbcConnection");

    private record Idle(Session session, long since) {}

    private final Host host;
    private final DataSource source;

    /// The most recently used one first.
    private final Deque<Idle> idle = new ArrayDeque<>();

    private boolean closed;

    SessionCache(Host host, DataSource source) {
        this.host = host;
        this.source = source;
    }

    Session take() throws SQLException {
        List<Session> expired = new ArrayList<>();
        Idle latest;
        synchronized (this) {
            if (closed) {
                throw new SQLTransientConnectionException("the store is closed");
            }
            while (!idle.isEmpty() && host.clock().nanos() - idle.getLast().since() > IDLE_TIMEOUT.toNanos()) {
                expired.add(idle.removeLast().session());
            }
            latest = idle.pollFirst();
        }
        expired.forEach(Session::close);
        return latest != null ? latest.session() : Session.open(host, source);
    }

    /// @param reusable whether its last transaction has ended normally
    void giveBack(Session session, boolean reusable) {
        if (reusable
                && DRIVER_CONNECTIONS.contains(session.connection().getClass().getName())) {
            synchronized (this) {
                if (!closed && idle.size() < IDLE_MAX) {
                    idle.addFirst(new Idle(session, host.clock().nanos()));
                    return;
                }
            }
        }
        session.close();
    }

    /// Closes the idle sessions.
    void clear() {
        List<Idle> all;
        synchronized (this) {
            all = List.copyOf(idle);
            idle.clear();
        }
        all.forEach(one -> one.session().close());
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        clear();
    }
}
