package dev.pando.entities.internal.base;

import dev.pando.SqlWork;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;

/// Makes a framework's data access join the transaction of a write. A node may have one among its resources.
@FunctionalInterface
public interface WriteContext {

    /// Runs the code, and flushes its changes. Each attempt has a thread of its own.
    ///
    /// @param afterCommit takes code that runs as that of [dev.pando.Effects#afterCommit], if this attempt commits
    void run(SqlWork code, Connection connection, Consumer<Runnable> afterCommit) throws SQLException;
}
