package dev.pando;

import java.sql.Connection;
import java.sql.SQLException;

/// Code that changes the application's tables in the transaction of an entity. See [Effects#write(SqlWork)].
@FunctionalInterface
public interface SqlWork {

    /// Runs the statements. Any exception rolls the transaction back.
    ///
    /// @param connection is valid until this returns. It refuses `commit`, `rollback` and `close`
    void run(Connection connection) throws SQLException;
}
