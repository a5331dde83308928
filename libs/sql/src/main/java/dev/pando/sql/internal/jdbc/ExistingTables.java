package dev.pando.sql.internal.jdbc;

import dev.pando.core.StateStoreException;
import java.sql.Connection;
import java.sql.SQLException;

/// Finds a node's tables without a [Migration], for a caller that must not write.
public final class ExistingTables {

    private ExistingTables() {}

    /// Chooses the schema as a migration would, and returns whether it has a table of these scripts.
    ///
    /// @throws StateStoreException if the database is unavailable, or the schema is ambiguous
    public static boolean include(NodeDatabase database, Scripts scripts, String table) {
        try {
            return new Transactions(NodeDatabase.HOST, database).inSession(Sessions.Use.ORDINARY, session -> {
                Connection connection = session.connection();
                String schema = session.product() == Product.POSTGRES ? database.chooseSchema(connection, scripts) : "";
                boolean exists = Scripts.hasTable(connection, schema, table);
                session.rollBack();
                return exists;
            });
        } catch (SQLException e) {
            throw new StateStoreException(SqlFailures.line(e), true, e);
        }
    }
}
