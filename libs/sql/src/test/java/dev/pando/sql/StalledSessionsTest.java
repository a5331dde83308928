package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.core.NodeName;
import dev.pando.core.StateStore;
import dev.pando.core.Token;
import dev.pando.core.spi.Host;
import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Write;
import dev.pando.sql.internal.jdbc.Migration;
import dev.pando.sql.internal.jdbc.Scripts;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.sql.internal.jdbc.Transactions;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.postgresql.ds.PGSimpleDataSource;

/// No stalled session of Pando keeps a lock, whichever path has opened it.
@Tag("slow")
@Timeout(120)
@ResourceLock(value = "StallingSockets", mode = ResourceAccessMode.READ)
@Execution(ExecutionMode.CONCURRENT)
final class StalledSessionsTest {

    private static final String LOCK = "update stock set n = n + 1";
    private static final String STALL = "delete from stock where false /* " + StallingSockets.LOST_FROM_HERE + " */";
    private static final EntityStore.Holder HOLDER = new EntityStore.Holder(1, "ann");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    enum Opener {
        TRANSACTION,
        PLAIN_WRITES,
        CODE
    }

    private final PGSimpleDataSource healthy = new PGSimpleDataSource();
    private final PGSimpleDataSource stalling = new PGSimpleDataSource();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Host host = Host.jvm();

    @BeforeEach
    void createDatabase() throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        String url = SharedPostgres.newDatabase() + "?sslmode=disable&user=" + PostgresServer.USER;
        healthy.setURL(url);
        stalling.setURL(url);
        stalling.setSocketFactory(StallingSockets.class.getName());
        Jdbc.execute(healthy::getConnection, "create table stock as select 0 n", "create table other as select 0 n");
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        host.scheduler().close();
    }

    @ParameterizedTest
    @EnumSource
    void aRenewalEndsAStalledSessionOfPandoButNotOneOfTheApplication(Opener opener) throws Exception {
        try (EntityStore store = SqlEntityStore.open(healthy, "test");
                EntityStore lost = SqlEntityStore.open(stalling, "test")) {
            var _ = executeAsync(stalling, "update other set n = 1; " + STALL);
            awaitStalled(1);
            Future<?> behindApplication = executeAsync(healthy, "update other set n = 2");
            var _ = threads.submit(() -> switch (opener) {
                case TRANSACTION -> stallAfter(LOCK);
                case PLAIN_WRITES ->
                    write(
                            lost,
                            Write.Statement.of(LOCK + " where ? <> ''", "first"),
                            Write.Statement.of(LOCK + " where ? <> ''", StallingSockets.LOST_FROM_HERE));
                case CODE -> write(lost, (Write.Code) lent -> Sql.execute(lent, LOCK + "; " + STALL));
            });
            awaitStalled(2);
            Future<?> behindPando = executeAsync(healthy, LOCK);

            Poll.until("the lock is free", TIMEOUT, () -> {
                var _ = store.membership().renew(HOLDER, TIMEOUT);
                return behindPando.isDone();
            });

            assertThat(Jdbc.number(healthy::getConnection, "select n from stock"))
                    .isOne();
            assertThat(behindApplication).isNotDone();
        }
    }

    @Test
    void aBatchWriterEndsTheStalledSessionThatHasItsKey() throws Exception {
        SqlStateStore.migrate(healthy);
        try (SqlStateStore store = SqlStateStore.open(healthy)) {
            var _ = store.open("a", new Token(1, NodeName.of("ann"), 1), TIMEOUT);
            var _ = threads.submit(() -> stallAfter("update durable_fence set stamp = stamp"));
            awaitStalled(1);

            assertThat(store.open("a", new Token(2, NodeName.of("bob"), 1), TIMEOUT))
                    .isInstanceOf(StateStore.Opening.Opened.class);
        }
    }

    @Test
    void aStartingNodeEndsAStalledMigration() throws Exception {
        var migration =
                new Migration(new Scripts("stalling/", "migration", "history", List.of("V1__lost_from_here.sql")));
        var _ = threads.submit(() -> migration.run(stalling));
        awaitStalled(1);

        migration.run(healthy);

        assertThat(Jdbc.number(healthy::getConnection, "select n from stock")).isOne();
    }

    private boolean stallAfter(String sql) throws SQLException {
        return new Transactions(host, stalling).run((connection, _) -> {
            Sql.execute(connection, sql + "; " + STALL);
            return true;
        });
    }

    private static List<Result> write(EntityStore store, Write... sql) {
        Duration timeout = Write.TIMEOUT_MAX;
        return store.execute(
                HOLDER,
                Instant.EPOCH,
                List.of(new Operation.Writes(List.of(sql), timeout, timeout, timeout, Optional.empty(), List.of())));
    }

    private Future<?> executeAsync(DataSource source, String sql) {
        return threads.submit(() -> {
            Jdbc.execute(source::getConnection, sql);
            return true;
        });
    }

    private void awaitStalled(long sessions) throws Exception {
        Poll.untilEqual("the stalled sessions", sessions, () -> Jdbc.number(healthy::getConnection, """
            select count(*) from pg_stat_activity
            where datname = current_database() and state = 'active' and wait_event = 'ClientRead'
                and backend_xid is not null
            """));
    }
}
