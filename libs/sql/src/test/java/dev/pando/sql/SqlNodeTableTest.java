package dev.pando.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pando.cluster.discovery.Endpoint;
import dev.pando.cluster.discovery.NodeTable;
import dev.pando.cluster.discovery.NodeTable.Listed;
import dev.pando.cluster.discovery.NodeTable.Row;
import dev.pando.core.Node;
import dev.pando.sql.internal.discovery.ListenAddress;
import dev.pando.sql.internal.discovery.SqlNodeTable;
import dev.pando.sql.internal.jdbc.Product;
import dev.pando.sql.internal.jdbc.Sql;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Logs;
import java.io.IOException;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

@Tag("slow")
final class SqlNodeTableTest {

    private static Row row(String cluster, int port, String node) {
        return new Row(cluster, new Endpoint("127.0.0.1", port), node, Optional.of("key of " + node));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgres", "h2"})
    void nodesMigrateAtOnceWithOneConnectionEach(String kind) throws Exception {
        try (Database database = DatabaseNodes.database(kind);
                var threads = Executors.newFixedThreadPool(4)) {
            database.run("create table of_the_application (id integer)");
            Callable<Integer> migration = () -> {
                var source = new CountingSource(database);
                SqlNodeTable.MIGRATION.run(source);
                return source.peak.get();
            };

            for (Future<Integer> peak : threads.invokeAll(Collections.nCopies(4, migration))) {
                assertThat(peak.get()).isEqualTo(1);
            }

            try (Connection connection = database.connect()) {
                assertThat(Sql.text(connection, "select count(*) from \"pando_node_history\" where \"version\" = '1'"))
                        .isEqualTo("1");
            }
            var later = new CountingSource(database);
            SqlNodeTable.MIGRATION.run(later);
            // Flyway would take dozens. On PostgreSQL the schema and the grants are checked too.
            assertThat(later.statements).hasValueLessThan(10);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgres", "h2"})
    void aRenewalReplacesTheRowOfItsAddressAndDeletesExpiredRowsOfItsCluster(String kind) throws SQLException {
        try (Database database = DatabaseNodes.database(kind);
                Node node = Node.start("any")) {
            var source = new CountingSource(database);
            var table = new SqlNodeTable(node.host(), source, () -> SqlNodeTable.MIGRATION.run(source));
            table.renew(row("shop", 1, "former"));
            table.renew(row("shop", 2, "stale"));
            table.renew(row("shop", 3, "expired"));
            table.renew(row("bank", 3, "foreign"));
            String second = kind.equals("sqlite") ? "1000000" : "interval '1' second";
            database.run("update pando_node set renewed_at = renewed_at - 9 * " + second + " where port = 2");
            database.run("update pando_node set renewed_at = renewed_at - 61 * " + second + " where port = 3");

            table.renew(row("shop", 1, "alpha"));
            table.delete(row("shop", 1, "former"));

            assertThat(DatabaseNodes.listed(source)).containsExactly("alpha", "foreign", "stale");
            assertThat(table.read("shop"))
                    .hasSize(2)
                    .filteredOn(listed -> listed.age().compareTo(NodeTable.STALE_AFTER) <= 0)
                    .extracting(Listed::row)
                    .containsExactly(row("shop", 1, "alpha"));
        }
    }

    @Test
    void theHostsOfAUrlLeadToTheAddressToListenOn() {
        assertThat(ListenAddress.hosts("jdbc:postgresql://db1:5432,[fd00::2]:5433,db3/shop?ssl=true"))
                .containsExactly("db1", "fd00::2", "db3");
        assertThat(ListenAddress.hosts("jdbc:h2:tcp://db:9092/shop")).containsExactly("db");
        assertThat(ListenAddress.hosts("jdbc:postgresql:shop?url=x://y")).isEmpty();
        assertThat(ListenAddress.hosts("jdbc:h2:mem:shop")).isEmpty();
    }

    @Test
    void aServerThatOtherMachinesReachIsNotLoopbackOnly() {
        assertThat(ListenAddress.isLoopbackOnly("localhost")).isTrue();
        assertThat(ListenAddress.isLoopbackOnly("127.0.0.1, ::1")).isTrue();
        assertThat(ListenAddress.isLoopbackOnly("")).isTrue();
        assertThat(ListenAddress.isLoopbackOnly("*")).isFalse();
        assertThat(ListenAddress.isLoopbackOnly("localhost,10.0.0.5")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgres", "h2"})
    void nodesOfTwoHostsThatListOneAddressAreWarnedButNotASuccessor(String kind) throws SQLException {
        try (Logs lines = Logs.capture(Level.WARN, DatabaseDiscovery.class);
                Database database = DatabaseNodes.database(kind);
                Node node = Node.start("any")) {
            var source = new CountingSource(database);
            SqlNodeTable.MIGRATION.run(source);
            var first = new SqlNodeTable(node.host(), source, () -> {});
            var second = new SqlNodeTable(node.host(), source, () -> {});

            first.renew(row("shop", 7800, "alpha"));
            second.renew(row("shop", 7800, "beta"));
            second.renew(row("shop", 7800, "beta"));
            assertThat(lines.events()).isEmpty();

            assertThat(first.renew(row("shop", 7800, "alpha")))
                    .extracting(Listed::row)
                    .containsExactly(row("shop", 7800, "alpha"));
            assertThat(lines.events())
                    .singleElement()
                    .extracting(Logs.Event::message, STRING)
                    .contains("alpha and beta", "127.0.0.1:7800", "pando.cluster.host");
        }
    }

    @Test
    void aNodeBehindATunnelDoesNotListenOnLoopback() throws IOException, SQLException {
        assumeTrue(ListenAddress.firstInterface().isPresent(), "this machine has only loopback");
        try (Database database = DatabaseNodes.database("postgres");
                Connection connection = database.connect()) {
            assertThat(ListenAddress.choose(connection, Product.POSTGRES).isLoopbackAddress())
                    .isTrue();

            // Behind a tunnel, the server sees a client whose port is free on this machine.
            Sql.execute(connection, "create schema tunnel");
            Sql.execute(
                    connection,
                    "create function tunnel.inet_client_port() returns int return "
                            + FreePorts.take(1).getFirst());
            Sql.execute(connection, "set search_path = tunnel, pg_catalog");

            assertThat(ListenAddress.choose(connection, Product.POSTGRES).isLoopbackAddress())
                    .isFalse();
        }
    }

    @Test
    void anIpv6AddressIsListedWithoutItsZone() {
        assertThat(ListenAddress.withoutZone(InetAddress.ofLiteral("fd00::2%7")).getHostAddress())
                .isEqualTo("fd00:0:0:0:0:0:0:2");
    }
}
