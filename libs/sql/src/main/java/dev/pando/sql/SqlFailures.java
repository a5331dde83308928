package dev.pando.sql;

import java.net.SocketTimeoutException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;

/// Unwraps and describes the errors of a database. [Fault] classifies them.
final class SqlFailures {

    private static final String UNIQUE_VIOLATION = "23505";

    /// A driver closes its connection after a timeout, and reports this state for each later use.
    private static final String CLOSED_BY_CLIENT = "08003";

    private SqlFailures() {}

    /// The failure as an exception. For a batch it is the first failure: the exception of the batch itself can
    /// quote all values of a row.
    static Exception first(Throwable thrown) {
        return switch (thrown) {
            case BatchUpdateException batch -> Objects.requireNonNullElse(batch.getNextException(), batch);
            case Exception e -> e;
            default -> new IllegalStateException(thrown.toString(), thrown);
        };
    }

    /// How often to try writes whose row the database blames. A unique violation may only mean that another node was
    /// faster, and each try can meet another row that a node has just written.
    static int triesOf(Exception failure) {
        return failure instanceof SQLException e && UNIQUE_VIOLATION.equals(SqlErrors.state(e)) ? 5 : 1;
    }

    /// Whether a timeout on this side is all that is known: the database has neither refused nor said anything.
    static boolean isSilence(Exception failure) {
        Throwable root = root(failure);
        return root instanceof SocketTimeoutException
                || root instanceof SQLTransientConnectionException
                || (root instanceof SQLException e && CLOSED_BY_CLIENT.equals(e.getSQLState()));
    }

    private static Throwable root(Exception failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    /// The innermost message on one line: pools wrap the driver's reason in their own.
    static String line(Exception failure) {
        Throwable root = root(failure);
        return Objects.requireNonNullElse(root.getMessage(), root.toString())
                .lines()
                .findFirst()
                .orElse("");
    }
}
