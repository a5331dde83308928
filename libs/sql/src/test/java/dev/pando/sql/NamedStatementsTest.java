package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.postgres.PgBouncer;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.tools.Tools;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

/// The store of entities lets PostgreSQL keep the plans of its commits, but only where that is safe.
@Tag("slow")
final class NamedStatementsTest {

    private static final class Source extends PGSimpleDataSource {
        private static final long serialVersionUID = 1;

        private final transient List<Connection> opened = new CopyOnWriteArrayList<>();

        @Override
        public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            opened.add(connection);
            return connection;
        }

        /// Runs a statement on the connection that the idle store keeps.
        String onKeptConnection(String statement) throws SQLException {
            for (Connection connection : opened) {
                if (!connection.isClosed()) {
                    String result = Sql.texts(connection, statement).getFirst();
                    connection.commit();
                    return result;
                }
            }
            throw new AssertionError("the store keeps no connection");
        }
    }

    private final Source source = new Source();
    private String url = "";

    @BeforeEach
    void createDatabase() throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        url = SharedPostgres.newDatabase();
        source.setURL(url);
        source.setUser(PostgresServer.USER);
    }

    @ParameterizedTest
    @CsvSource({"5, 1", "-1, 1", "0, 0"})
    void transactionsOfOneShapeShareAStatementUnlessTheApplicationForbidsIt(int threshold, int named)
            throws SQLException {
        source.setPrepareThreshold(threshold);
        try (EntityStore store = SqlEntityStore.open(source, "test")) {
            assertThat(namedAfterManyTransactions(store)).isEqualTo(named);
        }
    }

    @Test
    void theApplicationMayDropTheStatements() throws SQLException {
        try (EntityStore store = SqlEntityStore.open(source, "test")) {
            var _ = namedAfterManyTransactions(store);
            var _ = source.onKeptConnection("deallocate all; select 1");

            assertThat(namedAfterManyTransactions(store)).isOne();
        }
    }

    @Test
    void noStatementHasANameBehindPgBouncer(@TempDir Path folder) throws Exception {
        Tools.need(PgBouncer.program().isPresent(), PgBouncer.MISSING);
        try (PgBouncer bouncer = PgBouncer.start(folder, url)) {
            source.setURL(bouncer.url(url));
            try (EntityStore store = SqlEntityStore.open(source, "test")) {
                assertThat(namedAfterManyTransactions(store)).isZero();
            }
        }
    }

    private int namedAfterManyTransactions(EntityStore store) throws SQLException {
        int shards = store.shards(30);
        for (int shard = 0; shard < shards; shard++) {
            var holder = new Holder(shard + 1L, "node");
            assertThat(store.execute(holder, Instant.now(), List.of(new Operation.Acquire(shard))))
                    .hasOnlyElementsOfType(Result.Acquired.class);
        }
        return Integer.parseInt(source.onKeptConnection(
                "select count(*) from pg_prepared_statements where statement ~ 'pando_entity_move[(]'"));
    }
}
