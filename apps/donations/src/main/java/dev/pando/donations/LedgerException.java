package dev.pando.donations;

import dev.pando.sql.SqlErrors;
import dev.pando.sql.WriteException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.List;
import java.util.Optional;

/// The ledger could not do its work: the database is out of reach, refused, or not migrated. The message is one
/// line and names the ledger; neither it nor the cause carries a row's content.
public final class LedgerException extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final String UNIQUE_VIOLATION = "23505";

    /// SQLState classes: an unsupported feature, a wrong password, a missing database, schema, table or privilege,
    /// and H2's own errors.
    private static final List<String> SET_UP_ERRORS = List.of("0A", "28", "3D", "3F", "42", "90");

    private final boolean temporary;
    private final boolean refusesRow;

    /// The database's SQLState, or empty text.
    private final String state;

    LedgerException(String message) {
        this(message, false, false, "");
    }

    private LedgerException(String message, boolean temporary, boolean refusesRow, String state) {
        super(message);
        this.refusesRow = refusesRow;
        this.temporary = temporary;
        this.state = state;
    }

    LedgerException(String message, Throwable cause) {
        super(message, cause);
        temporary = isTemporary(cause);
        refusesRow = rootSqlException(cause).filter(SqlErrors::blamesRow).isPresent();
        state = rootSqlException(cause).map(SqlErrors::state).orElse("");
    }

    /// Whether the same call can succeed later: the database was unavailable or read-only, a row was locked, or too
    /// much was to be recorded at once.
    public boolean isTemporary() {
        return temporary;
    }

    /// Whether the database refuses the content of a row.
    boolean refusesRow() {
        return refusesRow;
    }

    boolean violatesUniqueKey() {
        return state.equals(UNIQUE_VIOLATION);
    }

    private static boolean isTemporary(Throwable cause) {
        if (cause instanceof WriteException e && e.reason() != WriteException.Reason.FAILED) {
            return true;
        }
        return rootSqlException(cause)
                .filter(e -> SqlErrors.isConflict(e) || isOutage(e))
                .isPresent();
    }

    /// Whether an error blames neither a row, nor another transaction, nor the set-up.
    static boolean isOutage(SQLException e) {
        String state = SqlErrors.state(e);
        boolean blamesSetUp = !(e instanceof SQLNonTransientConnectionException)
                && SET_UP_ERRORS.stream().anyMatch(state::startsWith);
        return !SqlErrors.blamesRow(e) && !SqlErrors.isConflict(e) && !blamesSetUp;
    }

    /// The message of a refusal can quote the row, so the result has only its state, and no cause.
    static LedgerException of(LedgerConfig ledger, String problem, Exception thrown) {
        String what = "ledger " + ledger.place() + " " + problem + ": ";
        Optional<SQLException> sql = rootSqlException(thrown);
        String state = sql.map(SqlErrors::state).orElse("");
        if (sql.filter(SqlErrors::blamesRow).isPresent()) {
            return new LedgerException(what + "SQLState " + state, isTemporary(thrown), true, state);
        }
        String detail = String.valueOf(sql.isPresent() ? sql.get().getMessage() : thrown.getMessage());
        return new LedgerException(what + detail.lines().findFirst().orElse(""), thrown);
    }

    static boolean isUniqueViolation(Exception thrown) {
        return rootSqlException(thrown)
                .filter(e -> UNIQUE_VIOLATION.equals(SqlErrors.state(e)))
                .isPresent();
    }

    /// The innermost one: the pool wraps the driver's reason in its own.
    static Optional<SQLException> rootSqlException(Throwable thrown) {
        Optional<SQLException> root = Optional.empty();
        for (Throwable e = thrown; e != null; e = e.getCause()) {
            if (e instanceof SQLException sql) {
                root = Optional.of(sql);
            }
        }
        return root;
    }
}
