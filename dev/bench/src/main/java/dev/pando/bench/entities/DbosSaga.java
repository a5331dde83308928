package dev.pando.bench.entities;

import com.zaxxer.hikari.HikariDataSource;
import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import java.sql.SQLException;

/// A saga as a workflow of DBOS, in the caller's thread. Its steps do the work of the jobs of [PandoSaga].
final class DbosSaga implements Saga, AutoCloseable {

    public interface Orders {
        int place(long order, int caller) throws SQLException;
    }

    /// DBOS calls it by reflection.
    public record Workflows(DBOS dbos, JdbcSaga participants) implements Orders {
        @Override
        @Workflow
        public int place(long order, int caller) throws SQLException {
            int done = 0;
            for (int step = 0; step < STEPS; step++) {
                int participant = caller * STEPS + step;
                done += dbos.runStep(() -> participants.book(participant), "book");
            }
            return done;
        }
    }

    private final HikariDataSource pool = new HikariDataSource();
    private final DBOS dbos;
    private final Orders orders;

    DbosSaga(Schema schema, JdbcSaga participants) {
        pool.setJdbcUrl(schema.url());
        dbos = new DBOS(DBOSConfig.defaults("bench").withDataSource(pool).withDatabaseSchema(schema.name()));
        orders = dbos.registerProxy(Orders.class, new Workflows(dbos, participants));
        dbos.launch();
    }

    @Override
    public int run(long order, int caller) throws SQLException {
        return orders.place(order, caller);
    }

    @Override
    public void close() {
        try (pool) {
            dbos.close();
        }
    }
}
