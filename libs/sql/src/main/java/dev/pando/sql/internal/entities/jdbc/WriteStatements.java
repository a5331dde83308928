package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Result.WriteFailed;
import dev.pando.sql.internal.entities.Write;
import dev.pando.sql.internal.jdbc.ApplicationSql;
import dev.pando.sql.internal.jdbc.Database;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.sql.internal.jdbc.SqlParameters;
import dev.pando.sql.internal.jdbc.SqlText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Runs the [Write]s of one transaction in their order.
///
/// On PostgreSQL plain statements take one round trip, as a script. The driver does not say which statement of a
/// script was refused, so the statements of a single request then run once more, one by one.
final class WriteStatements {

    private static final String WRONG_PARAMETER_COUNT = "07001";

    /// The driver splits a round trip at about 250 statements, and a JDBC batch is then as fast.
    private static final int SCRIPT_STATEMENTS_MAX = 200;

    private static final int SCRIPT_PARAMETERS_MAX = Short.MAX_VALUE;

    private final Operation.Writes writes;
    private final Product product;
    private final boolean isShared;
    private @Nullable String running;

    /// @param operations all of the transaction
    WriteStatements(Operation.Writes writes, List<Operation> operations, Product product) {
        this.writes = writes;
        this.product = product;
        this.isShared =
                operations.stream().filter(Operation.Commit.class::isInstance).count() > 1;
    }

    /// Runs the writes and then the work in one transaction, see [Database#runAfter].
    <T> T runBefore(Database database, Database.Work<T> work) throws ApplicationSql.Failure {
        Optional<ApplicationSql.Script> script = asScript();
        if (script.isPresent()) {
            try {
                return database.runAfter(withBody(script.get()), work);
            } catch (ApplicationSql.Failure failure) {
                List<String> suspects =
                        script.get().statements().stream().distinct().toList();
                if (isShared || suspects.size() == 1 || failure.reason() != ApplicationSql.Reason.REFUSED) {
                    running = failure.reason() == ApplicationSql.Reason.UNAVAILABLE
                            ? null
                            : String.join(" or in: ", suspects);
                    throw failure;
                }
            }
        }
        return database.runAfter(withBody((ApplicationSql.Steps) this::runInSteps), work);
    }

    private Optional<ApplicationSql.Script> asScript() {
        if (product != Product.POSTGRES || writes.sql().size() > SCRIPT_STATEMENTS_MAX) {
            return Optional.empty();
        }
        List<String> statements = new ArrayList<>();
        List<@Nullable Object> parameters = new ArrayList<>();
        for (Write write : writes.sql()) {
            if (!(write instanceof Write.Statement statement) || !statement.fitsIntoScript()) {
                return Optional.empty();
            }
            statements.add(statement.sql());
            try {
                parameters.addAll(SqlParameters.POSTGRES.convert(statement.parameters()));
            } catch (SQLDataException _) {
                // The steps report it with its statement.
                return Optional.empty();
            }
        }
        return parameters.size() > SCRIPT_PARAMETERS_MAX
                ? Optional.empty()
                : Optional.of(new ApplicationSql.Script(statements, script -> bind(script, parameters)));
    }

    private ApplicationSql withBody(ApplicationSql.Body body) {
        return new ApplicationSql(
                body,
                writes.lockTimeout(),
                writes.statementTimeout(),
                writes.timeout(),
                writes.sql().stream().anyMatch(Write.Code.class::isInstance),
                writes.queuesForLock());
    }

    Result resultOf(ApplicationSql.Failure failure) {
        String error = failure.getMessage()
                + (running == null ? "" : " in: " + running.strip().replaceAll("\\s+", " "));
        return switch (failure.reason()) {
            case LOCKED -> new Result.Locked();
            case CONFLICT -> new WriteFailed(WriteFailed.Reason.CONFLICT, error);
            case REFUSED -> new WriteFailed(WriteFailed.Reason.REFUSED, error);
            case TIMED_OUT -> new WriteFailed(WriteFailed.Reason.TIMED_OUT, error);
            case UNAVAILABLE -> new WriteFailed(WriteFailed.Reason.UNAVAILABLE, error);
        };
    }

    private void runInSteps(Connection connection) throws SQLException {
        SqlParameters dialect = SqlParameters.of(product, connection);
        Deque<Write> rest = new ArrayDeque<>(writes.sql());
        while (!rest.isEmpty()) {
            switch (rest.remove()) {
                case Write.Code code -> code.run(connection);
                case Write.Statement first -> {
                    List<Write.Statement> alike = new ArrayList<>(List.of(first));
                    while (first.isShareable()
                            && rest.peek() instanceof Write.Statement next
                            && next.sql().equals(first.sql())) {
                        alike.add(next);
                        rest.remove();
                    }
                    running = first.sql();
                    execute(connection, alike, dialect);
                    running = null;
                }
            }
        }
    }

    /// Statements with the same text take one round trip.
    private void execute(Connection connection, List<Write.Statement> alike, SqlParameters dialect)
            throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement(alike.getFirst().sql())) {
            if (alike.size() == 1 || !isBatchable(SqlText.of(alike.getFirst().sql()))) {
                for (Write.Statement each : alike) {
                    bind(statement, dialect.convert(each.parameters()));
                    statement.execute();
                }
                return;
            }
            for (Write.Statement each : alike) {
                bind(statement, dialect.convert(each.parameters()));
                statement.addBatch();
            }
            statement.executeBatch();
        } catch (RuntimeException e) {
            throw new SQLNonTransientException("the driver has thrown " + e);
        }
    }

    /// With `reWriteBatchedInserts`, PostgreSQL's driver turns a batch into one insert. Its subqueries miss the
    /// earlier rows, and it is refused if it upserts a row twice. A shared transaction is split after a refusal, so
    /// it may try.
    private boolean isBatchable(SqlText text) {
        return !text.hasSubqueryInValues() && (isShared || !text.isUpsert());
    }

    private void bind(PreparedStatement statement, List<@Nullable Object> parameters) throws SQLException {
        if (product == Product.SQLITE) {
            // It would take a missing parameter for null.
            int expected = statement.getParameterMetaData().getParameterCount();
            if (expected != parameters.size()) {
                throw new SQLNonTransientException(
                        expected + " parameters are needed, but " + parameters.size() + " are given",
                        WRONG_PARAMETER_COUNT);
            }
        } else {
            statement.clearParameters();
        }
        for (int i = 0; i < parameters.size(); i++) {
            statement.setObject(i + 1, parameters.get(i));
        }
    }
}
