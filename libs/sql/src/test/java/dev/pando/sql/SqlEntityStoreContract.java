package dev.pando.sql;

import dev.pando.contract.EntityStoreContract;
import dev.pando.sql.internal.entities.EntityStore;
import java.sql.SQLException;
import java.util.UUID;

/// The contract on a real database, which the tests of one class share under different cluster names.
abstract class SqlEntityStoreContract extends EntityStoreContract {

    private final String test = UUID.randomUUID().toString();

    abstract Database database();

    final String clusterName(String name) {
        return test + name;
    }

    @Override
    protected final EntityStore open(String name) {
        return SqlEntityStore.open(new PlainSource(database()), clusterName(name));
    }

    @Override
    protected final void endLeases() throws SQLException {
        database().run("update pando_entity_lease set ends_at = 0");
    }

    /// A lease that a test has ended stays so.
    @Override
    protected final void keepLeases() throws SQLException {
        database().run("update pando_entity_lease set ends_at = ends_at + 600000000 where ends_at > 0");
    }
}
