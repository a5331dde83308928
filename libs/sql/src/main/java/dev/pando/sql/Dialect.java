package dev.pando.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;

/// What differs between databases: the meaning of their errors, and the settings of a transaction.
enum Dialect {
    POSTGRES {
        // Serialization failure, deadlock, lock timeout.
        @Override
        boolean isConflict(String state) {
            return state.equals("40001") || state.equals("40P01") || state.equals("55P03");
        }

        // All settings are local to the transaction, so they reach no other user of a pool or of PgBouncer.
        //
        // Sequential scans are off because every statement of ours looks rows up by an index, and the planner
        // prefers a scan for as long as its statistics say that the table is small. JIT is off because the penalty
        // of an unavoidable scan would trigger it.
        @Override
        void begin(Connection connection, Duration lockTimeout) throws SQLException {
            String settings = """
                select current_setting('transaction_read_only'),
                    set_config('lock_timeout', '%d', true),
                    set_config('idle_in_transaction_session_timeout', '%d', true),
                    set_config('enable_seqscan', 'off', true),
                    set_config('jit', 'off', true)
                """.formatted(lockTimeout.toMillis(), IDLE_IN_TRANSACTION_TIMEOUT.toMillis());
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery(settings)) {
                if (row.next() && row.getString(1).equals("on")) {
                    throw new SQLTransientException("the database is read-only", READ_ONLY);
                }
            }
        }

        @Override
        boolean commitsAsynchronously(Connection connection) throws SQLException {
            return text(connection, "show synchronous_commit").equals("off");
        }

        @Override
        <T> T withIndexScans(Connection connection, Transactions.Work<T> work) throws SQLException {
            String former = text(
                    connection, "select current_setting('enable_seqscan'), set_config('enable_seqscan', 'off', true)");
            T result = work.run(connection, this);
            var _ = text(connection, "select set_config('enable_seqscan', '" + former + "', true)");
            return result;
        }
    },

    /// Also stands for any other database.
    H2 {
        // Deadlock, lock timeout, concurrent update.
        @Override
        boolean isConflict(String state) {
            return state.equals("40001") || state.equals("HYT00") || state.equals("90131");
        }

        // H2 has no settings that end with a transaction. Its own lock timeout is 2 seconds by default.
        @Override
        void begin(Connection connection, Duration lockTimeout) {}
    };

    /// PostgreSQL ends a transaction whose client is silent for this long, and so frees the locks of a frozen node.
    /// It is below the 3 seconds that a durable server waits for its store by default.
    static final Duration IDLE_IN_TRANSACTION_TIMEOUT = Duration.ofSeconds(2);

    private static final String READ_ONLY = "25006";

    /// What an error says about the transaction that it has ended.
    enum Fault {
        /// The database refuses a value. The same transaction would fail again.
        ROW,
        /// Another transaction was in the way. This one is rolled back, and can be retried on the same connection.
        CONFLICT,
        /// Anything else: drop the connection, wait, and retry. The outcome of a commit is unknown.
        UNAVAILABLE
    }

    static Dialect of(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL") ? POSTGRES : H2;
    }

    /// Only data exceptions (class 22), constraint violations (23) and exceeded limits (54) blame the row.
    Fault classify(SQLException error) {
        String state = Objects.requireNonNullElse(error.getSQLState(), "");
        if (state.startsWith("22") || state.startsWith("23") || state.startsWith("54")) {
            return Fault.ROW;
        }
        return isConflict(state) ? Fault.CONFLICT : Fault.UNAVAILABLE;
    }

    abstract boolean isConflict(String state);

    /// Runs the first statement of a transaction.
    ///
    /// @throws SQLException also if the database is read-only: a standby may lag, so even its reads are of no use
    abstract void begin(Connection connection, Duration lockTimeout) throws SQLException;

    /// Whether the database confirms a commit before it is on disk.
    boolean commitsAsynchronously(Connection connection) throws SQLException {
        return false;
    }

    /// Runs statements without sequential scans in a transaction of the application, and restores its setting.
    <T> T withIndexScans(Connection connection, Transactions.Work<T> work) throws SQLException {
        return work.run(connection, this);
    }

    private static String text(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getString(1) : "";
        }
    }
}
