package dev.pando.sql.internal.jdbc;

import java.sql.Connection;
import java.util.List;
import javax.sql.DataSource;

/// Lends one open connection to Flyway, which asks its data source for two at a time.
final class SharedConnection {

    private SharedConnection() {}

    /// A data source whose connections are all this one, and cannot close it.
    ///
    /// @param keepsTransaction whether they also cannot commit, so that all their work is in the caller's
    ///     transaction
    static DataSource lend(DataSource source, Connection connection, boolean keepsTransaction) {
        List<String> ignored = keepsTransaction ? List.of("close", "commit", "setAutoCommit") : List.of("close");
        Connection borrowed =
                Proxies.of(Connection.class, connection, call -> ignored.contains(call.name()) ? null : call.proceed());
        return Proxies.of(
                DataSource.class, source, call -> call.name().equals("getConnection") ? borrowed : call.proceed());
    }
}
