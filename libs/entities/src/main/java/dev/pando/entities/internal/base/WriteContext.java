package dev.pando.entities.internal.base;

import dev.pando.SqlWork;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;

/// Makes a framework's data access join the transaction of a write. A node may have one among its resources.
@FunctionalInterface
public interface WriteContext {

    enum Outcome {
        COMMITTED,
        ROLLED_BACK,
        UNKNOWN
    }

    /// Runs at most once, on another thread, after the transaction of its attempt has ended.
    @FunctionalInterface
    interface Completion {
        void run(Outcome outcome);
    }

    /// Runs the code, and flushes its changes. Each call has a thread of its own.
    ///
    /// @param regional whether the connection is to the database of the regional entities
    void run(SqlWork code, Connection connection, boolean regional, Consumer<Completion> onCompletion)
            throws SQLException;
}
