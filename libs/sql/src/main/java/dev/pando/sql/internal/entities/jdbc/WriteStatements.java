package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.SqlErrors;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Result.WriteFailed;
import dev.pando.sql.internal.entities.Write;
import dev.pando.sql.internal.jdbc.ApplicationSql;
import dev.pando.sql.internal.jdbc.Database;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.sql.internal.jdbc.SqlParameters;
import dev.pando.sql.internal.jdbc.SqlText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Runs the [Write]s of one transaction in their order.
///
/// On PostgreSQL plain statements take one round trip, as a script. The driver does not say which statement of a
/// script was refused, so the statements of a single request then run once more, one by one. A request that
/// queues for a lock runs that way at once, because it would have to queue twice.
final class WriteStatements {

    private static final String WRONG_PARAMETER_COUNT = "07001";

    /// The driver splits a round trip at about 250 statements, and a JDBC batch is then as fast.
    private static final int SCRIPT_STATEMENTS_MAX = 200;

    private static final int SCRIPT_PARAMETERS_MAX = Short.MAX_VALUE;

    /// Runs each deferred trigger once. It would also defer a constraint that is `deferrable initially immediate`.
    private static final String CHECK_CONSTRAINTS = "set constraints all immediate; set constraints all deferred";

    /// The rollback restores the mode of each constraint. But it also arms the triggers of all earlier parts again.
    private static final String TRY_CONSTRAINTS =
            "savepoint pando_check; set constraints all immediate; rollback to pando_check";

    /// Pando's part of the transaction, which also ends it.
    @FunctionalInterface
    interface Store {
        List<Result> run(Connection connection, List<Operation> operations) throws SQLException;
    }

    private final Operation.Writes writes;
    private final List<Operation> operations;
    private final Product product;
    private final boolean isShared;
    private @Nullable String running;
    private @Nullable String constraintCheck;

    /// @param operations all of the transaction
    WriteStatements(Operation.Writes writes, List<Operation> operations, Product product) {
        this.writes = writes;
        this.operations = operations;
        this.product = product;
        this.isShared =
                operations.stream().filter(Operation.Commit.class::isInstance).count() > 1;
    }

    /// Runs the writes and then the operations in one transaction, see [Database#runAfter].
    List<Result> runBefore(Database database, Store store) {
        try {
            if (!writes.parts().isEmpty() && product == Product.POSTGRES) {
                return runInParts(database, store);
            }
            // SQLite has one lock for all parts, so they run as a whole.
            return runWhole(database, connection -> store.run(connection, operations));
        } catch (ApplicationSql.Failure failure) {
            return Collections.nCopies(operations.size(), resultOf(failure));
        }
    }

    /// A deferred constraint refuses all parts at once. A slower second run then finds those at fault.
    private List<Result> runInParts(Database database, Store store) throws ApplicationSql.Failure {
        try {
            return runInParts(database, store, false);
        } catch (ApplicationSql.Failure failure) {
            if (failure.reason() != ApplicationSql.Reason.REFUSED) {
                throw failure;
            }
            return runInParts(database, store, true);
        }
    }

    private List<Result> runInParts(Database database, Store store, boolean triesConstraints)
            throws ApplicationSql.Failure {
        List<ApplicationSql.Part> parts = new ArrayList<>();
        int start = 0;
        for (int size : writes.parts()) {
            List<Write> sql = writes.sql().subList(start, start + size);
            parts.add(triesConstraints ? asCheckedPart(sql, parts.isEmpty()) : asPart(sql, parts.isEmpty()));
            start += size;
        }
        int[] commits = IntStream.range(0, operations.size())
                .filter(i -> operations.get(i) instanceof Operation.Commit)
                .toArray();
        NavigableMap<Integer, Result> skipped = new TreeMap<>();
        var body = new ApplicationSql.Parts(parts, (failure, part) -> {
            skipped.put(commits[part], new Result.Skipped(resultOf(failure)));
            running = null;
        });
        return database.runAfter(withBody(body), connection -> storeWithout(skipped, store, connection));
    }

    private ApplicationSql.Part asPart(List<Write> sql, boolean isFirst) {
        Optional<ApplicationSql.Script> script = isFirst && writes.queuesForLock() ? Optional.empty() : asScript(sql);
        return script.isPresent() ? script.get() : asSteps(sql);
    }

    private ApplicationSql.Steps asCheckedPart(List<Write> sql, boolean isFirst) {
        return connection -> {
            if (constraintCheck == null) {
                constraintCheck = areAllInitiallyDeferred(connection) ? CHECK_CONSTRAINTS : TRY_CONSTRAINTS;
            }
            runInSteps(connection, sql);
            try {
                Sql.execute(connection, constraintCheck);
            } catch (SQLException e) {
                // A part whose check has met a lock may be the one at fault, so it must not share again.
                throw isFirst || !SqlErrors.isConflict(e)
                        ? e
                        : new SQLNonTransientException("its deferred constraints need a transaction of their own");
            }
        };
    }

    /// Whether the catalog shows that each deferrable constraint starts as deferred.
    private static boolean areAllInitiallyDeferred(Connection connection) throws SQLException {
        return Boolean.parseBoolean(Sql.text(connection, "select has_table_privilege('pg_constraint', 'select')::text"))
                && Sql.texts(connection, "select 1 from pg_constraint where condeferrable and not condeferred limit 1")
                        .isEmpty();
    }

    /// @param skipped by the positions of the operations
    private List<Result> storeWithout(NavigableMap<Integer, Result> skipped, Store store, Connection connection)
            throws SQLException {
        List<Operation> rest = new ArrayList<>(operations);
        skipped.descendingKeySet().forEach(position -> rest.remove(position.intValue()));
        List<Result> results = new ArrayList<>();
        if (skipped.size() == writes.parts().size()) {
            connection.rollback();
            results.addAll(Collections.nCopies(rest.size(), skipped.firstEntry().getValue()));
        } else {
            results.addAll(store.run(connection, rest));
            if (!(results.getLast() instanceof Result.Done)) {
                return Collections.nCopies(operations.size(), results.getLast());
            }
        }
        skipped.forEach(results::add);
        return results;
    }

    private <T> T runWhole(Database database, Database.Work<T> work) throws ApplicationSql.Failure {
        Optional<ApplicationSql.Script> script = writes.queuesForLock() ? Optional.empty() : asScript(writes.sql());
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
        return database.runAfter(withBody(asSteps(writes.sql())), work);
    }

    private ApplicationSql.Steps asSteps(List<Write> sql) {
        return connection -> runInSteps(connection, sql);
    }

    private Optional<ApplicationSql.Script> asScript(List<Write> sql) {
        if (product != Product.POSTGRES || sql.size() > SCRIPT_STATEMENTS_MAX) {
            return Optional.empty();
        }
        List<String> statements = new ArrayList<>();
        List<@Nullable Object> parameters = new ArrayList<>();
        for (Write write : sql) {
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
                writes.lockWait());
    }

    private Result resultOf(ApplicationSql.Failure failure) {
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

    private void runInSteps(Connection connection, List<Write> sql) throws SQLException {
        SqlParameters dialect = SqlParameters.of(product, connection);
        Deque<Write> rest = new ArrayDeque<>(sql);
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
            if (alike.size() == 1 || !isBatchable(alike.getFirst())) {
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
    /// it may try. The driver cannot batch a text with a comment after its semicolon.
    private boolean isBatchable(Write.Statement statement) {
        SqlText text = SqlText.of(statement.sql());
        return (statement.fitsIntoScript() || !text.code().contains(";"))
                && !text.hasSubqueryInValues()
                && ((isShared && writes.parts().isEmpty()) || !text.isUpsert());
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
