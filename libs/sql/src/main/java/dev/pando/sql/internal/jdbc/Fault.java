package dev.pando.sql.internal.jdbc;

import dev.pando.sql.SqlErrors;
import java.sql.SQLException;
import java.util.List;

/// The kind of error that has ended a transaction.
public enum Fault {
    /// The database refuses a value. The same transaction would fail again.
    ROW,
    /// Another transaction was in the way. This one is rolled back, and can be retried on the same connection.
    CONFLICT,
    /// Anything else: drop the connection, wait, and retry. The outcome of a commit is unknown.
    UNAVAILABLE;

    /// A data exception, a violated constraint or check option, an exceeded limit, and an error of PL/pgSQL.
    private static final List<String> ROW_CLASSES = List.of("22", "23", "44", "54", "P0");

    /// Whoever raises one of these means the connection, the transaction or the server. `PN` is Pando's own.
    private static final List<String> SERVER_CLASSES = List.of("08", "25", "40", "53", "55", "57", "58", "XX", "PN");

    /// No SQLState has different meanings in two databases.
    public static Fault of(SQLException error) {
        String state = SqlErrors.state(error);
        if (ROW_CLASSES.stream().anyMatch(state::startsWith)
                || (SERVER_CLASSES.stream().noneMatch(state::startsWith) && isRefusalByRule(error))) {
            return ROW;
        }
        return switch (state) {
            // Serialization failure; PostgreSQL's deadlock and lock timeout; H2's lock timeout and concurrent update.
            case "40001", "40P01", "55P03", "HYT00", "90131" -> CONFLICT;
            default -> UNAVAILABLE;
        };
    }

    /// Loads PostgreSQL's driver only for its own errors.
    private static boolean isRefusalByRule(SQLException error) {
        return error.getClass().getName().equals("org.postgresql.util.PSQLException")
                && PostgresDriver.isRefusalByRule(error);
    }
}
