package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.jdbc.Database;
import dev.pando.sql.internal.jdbc.NodeDatabase;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.sql.internal.jdbc.ReadOnlyDatabase;
import dev.pando.sql.internal.jdbc.Scripts;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/// Opens a store without creating anything.
public final class ExistingStore {

    private ExistingStore() {}

    /// Empty unless a build has been deployed to the cluster.
    ///
    /// @throws dev.pando.core.StateStoreException if the database is unavailable
    public static Optional<EntityStore> open(NodeDatabase source, String cluster) {
        var database = new ReadOnlyDatabase(source);
        return database.hasTable(Scripts.ENTITIES, BuildTable.NAME)
                ? database.run(Database.Mode.READ, connection -> productIfDeployed(connection, cluster))
                        .map(product -> new JdbcEntityStore(new ClusterDatabase(database, product, cluster)))
                : Optional.empty();
    }

    private static Optional<Product> productIfDeployed(Connection connection, String cluster) throws SQLException {
        try (var sql = new Statements(connection, Product.of(connection))) {
            Optional<Integer> number = ClusterTable.find(sql, cluster);
            return number.isPresent() && new BuildTable(sql, number.get()).has(1)
                    ? Optional.of(sql.product())
                    : Optional.empty();
        }
    }
}
