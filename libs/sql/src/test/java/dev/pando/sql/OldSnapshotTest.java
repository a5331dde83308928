package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.tools.Tools;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

@Isolated("transaction ids belong to the whole server")
@Timeout(120)
final class OldSnapshotTest {

    @Test
    void theBacklogNamesASessionOnlyWhileItsSnapshotIsOld() throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        var source = new PGSimpleDataSource();
        source.setURL(SharedPostgres.newDatabase());
        source.setUser(PostgresServer.USER);
        try (EntityStore store = SqlEntityStore.open(source, "test");
                Connection dump = source.getConnection();
                Connection busy = source.getConnection()) {
            Sql.execute(dump, "begin isolation level repeatable read; select 1");
            assertThat(oldSnapshot(store)).isEmpty();

            Sql.execute(busy, "do $$begin for i in 0..10000 loop perform txid_current(); commit; end loop; end$$");
            assertThat(oldSnapshot(store))
                    .get()
                    .asString()
                    .contains("session " + dump.unwrap(PGConnection.class).getBackendPID() + " ");

            Sql.execute(dump, "commit");
            assertThat(oldSnapshot(store)).isEmpty();
        }
    }

    private static Optional<String> oldSnapshot(EntityStore store) {
        return store.admin().backlog(Instant.EPOCH, 0, Set.of()).oldSnapshot();
    }
}
