package dev.pando.bench.entities;

import com.zaxxer.hikari.HikariDataSource;
import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;

/// A saga as a workflow of DBOS, in the caller's thread. Its steps do nothing, as the jobs of [PandoSaga].
final class DbosSaga implements Saga, AutoCloseable {

    public interface Orders {
        int place(long order);
    }

    /// DBOS calls it by reflection.
    public record Workflows(DBOS dbos) implements Orders {
        @Override
        @Workflow
        public int place(long order) {
            int done = 0;
            for (int step = 0; step < STEPS; step++) {
                done += dbos.runStep(() -> 1, "step");
            }
            return done;
        }
    }

    private final HikariDataSource pool = new HikariDataSource();
    private final DBOS dbos;
    private final Orders orders;

    DbosSaga(Schema schema) {
        pool.setJdbcUrl(schema.url());
        dbos = new DBOS(DBOSConfig.defaults("bench").withDataSource(pool).withDatabaseSchema(schema.name()));
        orders = dbos.registerProxy(Orders.class, new Workflows(dbos));
        dbos.launch();
    }

    @Override
    public int run(long order, int caller) {
        return orders.place(order);
    }

    @Override
    public void close() {
        try (pool) {
            dbos.close();
        }
    }
}
