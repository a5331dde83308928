package dev.pando.sql;

import java.sql.SQLException;
import java.util.Arrays;

/// Classifies the errors of PostgreSQL and H2 as [BatchWriter] does, for code that runs statements of its own.
///
/// An error that neither blames the row nor is a conflict means that the database is unavailable: drop the
/// connection, wait, and retry. If a commit fails in that way, its outcome is unknown.
public final class SqlErrors {

    private SqlErrors() {}

    /// Whether the database refuses a value, so that a retry would fail again: SQLState classes 22, 23 and 54.
    public static boolean blamesRow(SQLException error) {
        return is(Dialect.Fault.ROW, error);
    }

    /// Whether another transaction was in the way: a deadlock, a lock timeout or a serialization failure. Roll back,
    /// and retry on the same connection.
    public static boolean isConflict(SQLException error) {
        return is(Dialect.Fault.CONFLICT, error);
    }

    /// No SQLState has different meanings in two dialects.
    private static boolean is(Dialect.Fault fault, SQLException error) {
        return Arrays.stream(Dialect.values()).anyMatch(dialect -> dialect.classify(error) == fault);
    }
}
