package dev.pando.sql.internal.entities;

import dev.pando.sql.internal.jdbc.ApplicationSql;
import dev.pando.sql.internal.jdbc.SqlParameters;
import dev.pando.sql.internal.jdbc.SqlText;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// SQL of the application that commits with an entity's state. See [Operation.Writes].
public sealed interface Write {

    /// For all writes of one transaction.
    Duration TIMEOUT_MAX = ApplicationSql.TIMEOUT_MAX;

    /// Whether its text shows that other entities' statements may run in its transaction and its JDBC batch.
    default boolean isShareable() {
        return false;
    }

    /// Why no database takes its parameters, in the words of a failed write. For the test kits, which run no SQL.
    default Optional<String> invalidParameter() {
        if (this instanceof Statement statement) {
            try {
                var _ = SqlParameters.POSTGRES.convert(statement.parameters());
            } catch (SQLDataException e) {
                return Optional.of(e.getMessage() + " (SQLState " + e.getSQLState() + ") in: " + statement.sql());
            }
        }
        return Optional.empty();
    }

    /// One statement.
    ///
    /// @param fitsIntoScript whether it may be part of an [ApplicationSql.Script]
    record Statement(String sql, List<@Nullable Object> parameters, boolean isShareable, boolean fitsIntoScript)
            implements Write {

        /// Checks a statement, and copies its parameters.
        public static Statement of(String sql, @Nullable Object... parameters) {
            SqlText text = SqlText.of(sql);
            // SQLite would ignore all statements after the first.
            if (text.code().isBlank() || text.hasSeveralStatements()) {
                throw new IllegalArgumentException(
                        "a write needs exactly one statement. Call write once for each: " + sql);
            }
            return new Statement(
                    sql,
                    Collections.<@Nullable Object>unmodifiableList(Arrays.<@Nullable Object>asList(parameters.clone())),
                    text.onlyChangesRows(),
                    text.onlyChangesRows() && SqlText.isSelfDelimiting(sql, parameters.length));
        }
    }

    @FunctionalInterface
    non-sealed interface Code extends Write {
        void run(Connection connection) throws SQLException;

        /// Runs before each attempt, which has no connection and no locks yet.
        default void prepare() {}
    }
}
