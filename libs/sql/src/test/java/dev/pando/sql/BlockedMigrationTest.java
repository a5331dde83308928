package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.sql.internal.jdbc.Migration;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.sql.internal.jdbc.Scripts;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Poll;
import dev.pando.tools.Tools;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// An upgrade that has locked the items meets a backup of the leases.
@Tag("slow")
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
final class BlockedMigrationTest {

    private final PGSimpleDataSource source = new PGSimpleDataSource();

    @BeforeEach
    void createFormerTables() throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        source.setURL(SharedPostgres.newDatabase());
        source.setUser(PostgresServer.USER);
        flyway().target("4").load().migrate();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUpgradeLetsNodesWorkUntilTheBackupEnds(boolean byHand) throws Exception {
        Future<?> upgrade;
        try (var _ = startBackup()) {
            upgrade = startUpgrade(byHand);
            Poll.until(
                    "the upgrade waits",
                    () -> Jdbc.number(
                                    source::getConnection,
                                    "select count(*) from pg_stat_activity where datname = current_database() and"
                                            + " wait_event = 'relation'")
                            > 0);

            Jdbc.execute(
                    source::getConnection,
                    "set lock_timeout = '2s'",
                    "delete from pando_entity_lease",
                    "delete from pando_entity_item");
        }

        upgrade.get();
        assertThat(flyway().load().migrate().migrationsExecuted).isZero();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUpgradeGivesUpWithoutAChangeAndNamesTheBackup(boolean byHand) throws Exception {
        try (var _ = startBackup()) {
            assertThatThrownBy(startUpgrade(byHand)::get)
                    .hasMessageContainingAll("blocked by the session", "'pg_dump'");
        }
        assertThat(flyway().load().info().current().getVersion()).hasToString("4");
    }

    private Connection startBackup() throws SQLException {
        Connection backup = source.getConnection();
        Sql.execute(
                backup, "set application_name = pg_dump; begin; lock table pando_entity_lease in access share mode");
        return backup;
    }

    private Future<?> startUpgrade(boolean byHand) {
        var upgrade = new FutureTask<>(() -> {
            if (byHand) {
                Jdbc.execute(source::getConnection, SqlSchema.entities().migrationSql());
            } else {
                new Migration(Scripts.ENTITIES).run(source);
            }
            return true;
        });
        Thread.startVirtualThread(upgrade);
        return upgrade;
    }

    private FluentConfiguration flyway() {
        return Flyway.configure()
                .dataSource(source)
                .locations("classpath:" + Scripts.ENTITIES.folder(Product.POSTGRES))
                .table(Scripts.ENTITIES.history())
                .placeholders(Map.of("postgres", ""));
    }
}
