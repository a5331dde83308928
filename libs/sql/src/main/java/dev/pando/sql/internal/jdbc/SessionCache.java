package dev.pando.sql.internal.jdbc;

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
final class SessionCache implements Sessions {

    /// A firewall may have forgotten a connection that was idle for longer.
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    private record Idle(Session session, long since) {}

    private final Host host;
    private final DataSource source;
    private final int idleMax;

    /// The most recently used one first.
    private final Deque<Idle> idle = new ArrayDeque<>();

    private boolean closed;

    SessionCache(Host host, DataSource source, int idleMax) {
        this.idleMax = idleMax;
        this.host = host;
        this.source = source;
    }

    @Override
    public Session take(Use use) throws SQLException {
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

    @Override
    public void giveBack(Session session, boolean reusable) {
        if (reusable && !session.isPooled()) {
            synchronized (this) {
                if (!closed && idle.size() < idleMax) {
                    idle.addFirst(new Idle(session, host.clock().nanos()));
                    return;
                }
            }
        }
        session.close();
    }

    @Override
    public void dropIdle() {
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
        dropIdle();
    }
}
