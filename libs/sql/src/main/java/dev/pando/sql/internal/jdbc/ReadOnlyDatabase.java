package dev.pando.sql.internal.jdbc;

import dev.pando.core.StateStoreException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/// A node's database for a caller that must not write. It runs no [Migration], and accepts a read-only connection.
public final class ReadOnlyDatabase implements Database {

    private final NodeDatabase source;
    private final Transactions transactions;

    public ReadOnlyDatabase(NodeDatabase source) {
        this.source = source;
        this.transactions = new Transactions(NodeDatabase.HOST, source);
    }

    /// Chooses the schema as a migration would, and returns whether it has a table of these scripts. Call it first.
    public boolean hasTable(Scripts scripts, String table) {
        return run(Mode.READ, connection -> {
            String schema = Product.of(connection) == Product.POSTGRES ? source.chooseSchema(connection, scripts) : "";
            return Scripts.hasTable(connection, schema, table);
        });
    }

    @Override
    public <T> T run(Mode mode, Work<T> work) {
        if (mode != Mode.READ) {
            throw onlyReads();
        }
        try {
            return transactions.inSession(Sessions.Use.ORDINARY, session -> {
                boolean isPostgres = session.product() == Product.POSTGRES;
                session.begin(new TransactionControl.Options(
                        isPostgres ? Mode.SELF_CONTAINED : mode, Session.STATEMENT_TIMEOUT, Optional.empty(), false));
                if (isPostgres) {
                    try (var statement = session.connection().createStatement()) {
                        statement.execute(begin());
                    }
                }
                T result = work.run(session.connection());
                session.rollBack();
                return result;
            });
        } catch (SQLException e) {
            throw new StateStoreException(SqlFailures.line(e), true, e);
        }
    }

    @Override
    public String begin() {
        return PostgresControl.begin(transactions.schema()) + "; set transaction read only";
    }

    /// Only an outbox needs the name.
    @Override
    public String locate(String table) {
        return "";
    }

    @Override
    public <T> T runAfter(ApplicationSql first, Work<T> work) {
        throw onlyReads();
    }

    @Override
    public String qualifier(Connection connection, String table) {
        throw onlyReads();
    }

    private static IllegalStateException onlyReads() {
        return new IllegalStateException("this database was opened only for reading");
    }

    /// The connections belong to the source.
    @Override
    public void close() {}
}
