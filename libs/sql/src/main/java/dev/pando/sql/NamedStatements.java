package dev.pando.sql;

import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.PGConnection;

/// Keeps PostgreSQL's driver from preparing named statements on the server.
///
/// A named statement belongs to a server session, which PgBouncer in transaction mode exchanges after each
/// transaction. It also keeps its plan, however much the table has grown since.
final class NamedStatements {

    private NamedStatements() {}

    /// Turns them off, if the connection is one of that driver.
    ///
    /// @return restores the former setting
    static Runnable turnOff(Connection connection) throws SQLException {
        try {
            if (!connection.isWrapperFor(PGConnection.class)) {
                return () -> {};
            }
        } catch (NoClassDefFoundError _) {
            // The application uses another driver.
            return () -> {};
        }
        PGConnection driver = connection.unwrap(PGConnection.class);
        int threshold = driver.getPrepareThreshold();
        driver.setPrepareThreshold(0);
        return () -> driver.setPrepareThreshold(threshold);
    }
}
