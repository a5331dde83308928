package dev.pando.sql.internal.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.core.spi.Host;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/// What a node can find out about the application's connection pool.
sealed interface Pool {

    /// Below the time after which common pools reclaim a connection as abandoned.
    Duration HOLD_TIME = Duration.ofSeconds(10);

    /// A pool that lends no connection within this time has none to spare.
    Duration SPARE_TIMEOUT = Duration.ofSeconds(2);

    /// How many connections a node could have now.
    ///
    /// @param held how many it has
    int capacity(int held);

    /// How long a node keeps a reserved connection before it exchanges it.
    Duration holdTime();

    static Pool of(Host host, DataSource source) {
        Optional<Hikari> hikari = Hikari.behind(source);
        return hikari.isPresent() ? hikari.get() : Probed.of(host, source);
    }

    /// HikariCP, also behind wrappers.
    record Hikari(HikariDataSource pool) implements Pool {

        static Optional<Hikari> behind(DataSource source) {
            try {
                return source.isWrapperFor(HikariDataSource.class)
                        ? Optional.ofNullable(source.unwrap(HikariDataSource.class))
                                .map(Hikari::new)
                        : Optional.empty();
            } catch (NoClassDefFoundError | SQLException | RuntimeException _) {
                // The application has another pool, or a wrapper that does not show what it wraps.
                return Optional.empty();
            }
        }

        @Override
        public int capacity(int held) {
            var state = pool.getHikariPoolMXBean();
            return state == null ? 0 : pool.getMaximumPoolSize() - state.getActiveConnections() + held;
        }

        @Override
        public Duration holdTime() {
            long leak = pool.getLeakDetectionThreshold();
            return leak > 0 ? Duration.ofMillis(Math.min(leak / 2, HOLD_TIME.toMillis())) : HOLD_TIME;
        }

        /// The schema that the pool sets without committing, so that a connection loses it at its first rollback.
        Optional<String> uncommittedSchema() {
            return pool.isAutoCommit() ? Optional.empty() : Optional.ofNullable(pool.getSchema());
        }
    }

    /// Any other pool. JDBC cannot ask for its size, so the node borrows a few connections at once when it starts.
    record Probed(int size) implements Pool {

        /// The application may be waiting for the connections of a later probe.
        private static final Duration REPROBE_TIMEOUT = Duration.ofMillis(50);

        static Probed of(Host host, DataSource source) {
            return probe(host, source, 0, SPARE_TIMEOUT);
        }

        /// Probes again unless the pool is ample, because it may only have been busy or cold.
        ///
        /// @param reserved the connections that the node keeps meanwhile
        Probed again(Host host, DataSource source, int reserved) {
            return size >= ConnectionBudget.AMPLE_CAPACITY
                    ? this
                    : new Probed(Math.max(
                            size, probe(host, source, reserved, REPROBE_TIMEOUT).size()));
        }

        private static Probed probe(Host host, DataSource source, int reserved, Duration timeout) {
            List<Session> sessions = new ArrayList<>();
            try {
                while (reserved + sessions.size() < ConnectionBudget.AMPLE_CAPACITY) {
                    sessions.add(Session.open(host, source, timeout));
                }
                return new Probed(ConnectionBudget.UNKNOWN_CAPACITY);
            } catch (SQLException _) {
                return new Probed(reserved + sessions.size());
            } finally {
                sessions.forEach(Session::close);
            }
        }

        @Override
        public int capacity(int held) {
            return size;
        }

        @Override
        public Duration holdTime() {
            return HOLD_TIME;
        }
    }
}
