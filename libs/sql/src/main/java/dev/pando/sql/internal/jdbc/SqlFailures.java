package dev.pando.sql.internal.jdbc;

import dev.pando.sql.SqlErrors;
import java.net.SocketTimeoutException;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Unwraps and describes the errors of a database. [Fault] classifies them.
public final class SqlFailures {

    private static final String UNIQUE_VIOLATION = "23505";

    /// A driver closes its connection after a timeout, and reports this state for each later use.
    private static final String CLOSED_BY_CLIENT = "08003";

    private SqlFailures() {}

    /// The failure as an exception. For a batch it is the first failure: the exception of the batch itself can
    /// quote all values of a row.
    public static Exception first(Throwable thrown) {
        return switch (thrown) {
            case BatchUpdateException batch -> Objects.requireNonNullElse(batch.getNextException(), batch);
            case Exception e -> e;
            default -> new IllegalStateException(thrown.toString(), thrown);
        };
    }

    /// How often to try writes whose row the database blames. A unique violation may only mean that another node was
    /// faster, and each try can meet another row that a node has just written.
    public static int triesOf(Exception failure) {
        return failure instanceof SQLException e && UNIQUE_VIOLATION.equals(SqlErrors.state(e)) ? 5 : 1;
    }

    /// Whether a timeout on this side is all that is known: the database has neither refused nor said anything.
    public static boolean isSilence(Exception failure) {
        Throwable root = root(failure);
        return root instanceof SocketTimeoutException
                || root instanceof SQLTransientConnectionException
                || root instanceof SQLTimeoutException
                || (root instanceof SQLException e && CLOSED_BY_CLIENT.equals(e.getSQLState()));
    }

    /// Whether other connections to the same server have probably met the same fate: it is unreachable (class 08), has
    /// shut down (57P), has become a standby (25006), or its files are gone (57000).
    static boolean isLostServer(SQLException error) {
        String state = SqlErrors.state(error);
        return error instanceof SQLNonTransientConnectionException
                || Stream.of("08", "57P", "25006", "57000").anyMatch(state::startsWith);
    }

    /// The innermost error of the database behind a failure.
    public static Optional<SQLException> sqlCause(Exception failure) {
        Optional<SQLException> found = Optional.empty();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException error) {
                found = Optional.of(error);
            }
        }
        return found;
    }

    private static Throwable root(Exception failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    /// The innermost message on one line: pools wrap the driver's reason in their own.
    public static String line(Exception failure) {
        Throwable root = root(failure);
        return Objects.requireNonNullElse(root.getMessage(), root.toString())
                .lines()
                .findFirst()
                .orElse("");
    }
}
