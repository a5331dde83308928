package dev.pando.proof.chaos.durable;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.h2.Driver;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.Test;

final class DurableNodeTest {

    private static final String URL = "jdbc:lost-once:";
    private static final Duration LIMIT = Duration.ofSeconds(20);

    /// Loses its first connection when the pool asks for the isolation.
    private static final class LostOnce extends Driver {

        private final AtomicBoolean lost = new AtomicBoolean();

        @Override
        public boolean acceptsURL(String url) {
            return URL.equals(url);
        }

        @Override
        public Connection connect(String url, Properties info) throws SQLException {
            return new JdbcConnection("jdbc:h2:mem:", info, null, null, false) {
                // H2's own asks for the isolation.
                @Override
                public boolean isValid(int seconds) {
                    return true;
                }

                @Override
                public int getTransactionIsolation() throws SQLException {
                    if (lost.compareAndSet(false, true)) {
                        throw new SQLException("This connection has been closed.", "08003");
                    }
                    return super.getTransactionIsolation();
                }
            };
        }
    }

    @Test
    void aNodeConnectsAgainWhenItLosesItsFirstConnection() throws SQLException {
        Driver driver = new LostOnce();
        DriverManager.registerDriver(driver);
        try (HikariDataSource pool = DurableNode.connections(URL);
                Connection connection = await(pool)) {
            assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
        } finally {
            DriverManager.deregisterDriver(driver);
        }
    }

    /// The pool itself waits for a second only.
    private static Connection await(HikariDataSource pool) throws SQLException {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            try {
                return pool.getConnection();
            } catch (SQLTransientConnectionException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
        }
    }
}
