package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Result.WriteFailed;
import dev.pando.sql.internal.entities.Write;
import dev.pando.sql.internal.jdbc.ApplicationSql;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.sql.internal.jdbc.SqlText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs the [Write]s of one transaction in their order.
final class WriteStatements implements ApplicationSql.Body {

    private static final String WRONG_PARAMETER_COUNT = "07001";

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

    ApplicationSql asSql() {
        return new ApplicationSql(
                this,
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

    @Override
    public void run(Connection connection) throws SQLException {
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
                    execute(connection, alike);
                    running = null;
                }
            }
        }
    }

    /// Statements with the same text take one round trip.
    private void execute(Connection connection, List<Write.Statement> alike) throws SQLException {
        try (PreparedStatement statement =
                connection.prepareStatement(alike.getFirst().sql())) {
            if (alike.size() == 1 || !isBatchable(SqlText.of(alike.getFirst().sql()))) {
                for (Write.Statement each : alike) {
                    bind(statement, each.parameters());
                    statement.execute();
                }
                return;
            }
            for (Write.Statement each : alike) {
                bind(statement, each.parameters());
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
            statement.setObject(
                    i + 1,
                    switch (parameters.get(i)) {
                        case Enum<?> constant -> constant.name();
                        case Instant time when product == Product.POSTGRES -> product.time(time);
                        case null, default -> parameters.get(i);
                    });
        }
    }
}
