package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.postgres.PostgresServer;
import dev.pando.postgres.SharedPostgres;
import dev.pando.sql.internal.jdbc.IdentitySequence;
import dev.pando.sql.internal.jdbc.Migration;
import dev.pando.sql.internal.jdbc.Scripts;
import dev.pando.tools.Jdbc;
import dev.pando.tools.Tools;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Logical replication copies rows, and leaves the sequences at their start.
@Tag("slow")
final class SequencesTest {

    private static final String ROWS = """
        insert into pando_entity_cluster (cluster, name) overriding system value values (1, 'shop');
        insert into pando_entity_cursor values (1, 'Mail', 1, 400, 0, 500, 0, 0, null);
        insert into durable_answer overriding system value select n, 'key', n, '' from generate_series(1, 2000) n
        """;

    private final PGSimpleDataSource owner = new PGSimpleDataSource();

    @BeforeEach
    void replicate() throws SQLException {
        Tools.need(PostgresServer.programs().isPresent(), PostgresServer.MISSING);
        owner.setURL(SharedPostgres.newDatabase());
        owner.setUser(PostgresServer.USER);
        Jdbc.execute(
                owner::getConnection,
                SqlSchema.entities().migrationSql(),
                SqlSchema.durableServers().migrationSql(),
                ROWS);
    }

    @Test
    void aStartAdvancesEverySequenceThatIsBehindAndNoOther() throws SQLException {
        for (int start = 1; start <= 2; start++) {
            Scripts.ALL.forEach(scripts -> new Migration(scripts).run(owner));

            assertThat(next("pando_entity_cluster_cluster_seq")).isEqualTo(1 + start);
            assertThat(next("durable_answer_nr_seq")).isEqualTo(2000 + start);
            assertThat(next("pando_entity_item_nr_seq")).isEqualTo(500 + start);
            assertThat(next("durable_timer_nr_seq")).isEqualTo(start);
        }
        assertThat(Scripts.ALL)
                .flatMap(IdentitySequence::of)
                .map(sequence -> sequence.table() + "_" + sequence.column() + "_seq")
                .hasSameElementsAs(Jdbc.column(owner::getConnection, "select sequencename from pg_sequences"));
    }

    @Test
    void aUserWhoMayNotAdvanceItIsRefusedWithTheStatement() throws SQLException {
        String grants = SqlSchema.entities().grantSql("replicated");
        Jdbc.execute(
                owner::getConnection,
                "create user replicated",
                grants,
                "revoke update on pando_entity_cluster_cluster_seq from replicated");
        var user = new PGSimpleDataSource();
        user.setURL(owner.getURL());
        user.setUser("replicated");
        var start = new Migration(Scripts.ENTITIES);

        assertThatThrownBy(() -> start.run(user))
                .hasMessageContaining("select setval('public.pando_entity_cluster_cluster_seq', (select max(cluster)");
        Jdbc.execute(owner::getConnection, grants);
        start.run(user);
        assertThat(next("pando_entity_cluster_cluster_seq")).isEqualTo(2);
    }

    @Test
    void aStartThatUpgradesTheTablesRepairsThemToo() throws SQLException {
        Jdbc.execute(
                owner::getConnection,
                "drop index durable_state_prefix",
                "delete from durable_history where version = '4'");

        new Migration(Scripts.DURABLE).run(owner);

        assertThat(next("durable_answer_nr_seq")).isEqualTo(2001);
    }

    private long next(String sequence) throws SQLException {
        return Jdbc.number(owner::getConnection, "select nextval('" + sequence + "')");
    }
}
