package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.SqlErrors;
import dev.pando.sql.internal.jdbc.SqlFailures;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Statements for PostgreSQL that their transaction can do without. A hardened server hides catalogs, and each one
/// hides others. Thread-safe.
final class OptionalQuery {

    private static final Logger log = LoggerFactory.getLogger(OptionalQuery.class);

    /// The server logs each failure.
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    @FunctionalInterface
    interface Work<T> {
        Optional<T> run() throws SQLException;
    }

    private final String consequence;
    private volatile @Nullable Instant failedAt;

    /// @param consequence of a failure, for the log
    OptionalQuery(String consequence) {
        this.consequence = consequence;
    }

    /// Empty if the work fails, or has failed recently. The transaction stays usable.
    <T> Optional<T> run(Statements sql, Instant now, Work<T> work) throws SQLException {
        Instant last = failedAt;
        if (last != null && Duration.between(last, now).abs().compareTo(RETRY_INTERVAL) < 0) {
            return Optional.empty();
        }
        sql.update("savepoint optional");
        try {
            Optional<T> result = work.run();
            failedAt = null;
            return result;
        } catch (SQLException e) {
            try {
                sql.update("rollback to savepoint optional");
            } catch (SQLException lost) {
                e.addSuppressed(lost);
                throw e;
            }
            if (last == null) {
                log.warn("{}: {} (SQLState {})", consequence, SqlFailures.line(e), SqlErrors.state(e));
            }
            failedAt = now;
            return Optional.empty();
        }
    }
}
