package dev.pando.sql;

import static dev.pando.sql.DatabaseNodes.TIMEOUT;
import static dev.pando.sql.DatabaseNodes.awaitMembers;
import static dev.pando.sql.DatabaseNodes.listed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.ClusterConfig;
import dev.pando.cluster.Cookie;
import dev.pando.cluster.discovery.Endpoint;
import dev.pando.cluster.discovery.NodeTable.Row;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.discovery.Topology;
import dev.pando.cluster.spi.Refusal;
import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisor;
import dev.pando.sql.internal.discovery.SqlNodeTable;
import dev.pando.testkit.FreePorts;
import dev.pando.tools.Logs;
import dev.pando.tools.Poll;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/// Real nodes on loopback that know only a database.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
final class DatabaseClusterTest {

    private final DatabaseNodes nodes = new DatabaseNodes();
    private final Database database = Database.sqlite();
    private final Unsteady source = new Unsteady(database);

    @AfterEach
    void close() throws SQLException {
        nodes.close();
        database.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgres", "h2"})
    void nodesWithAPoolOfOneConnectionFormAClusterAndDeleteTheirRows(String kind) throws SQLException {
        try (Database shared = DatabaseNodes.database(kind);
                DatabaseNodes own = new DatabaseNodes()) {
            DataSource plain = new CountingSource(shared);
            DatabaseCluster alpha = own.start("alpha", own.poolOfOne(plain));
            assertThat(alpha.awaitPeers(Duration.ZERO)).isTrue();
            DatabaseCluster beta = own.start("beta", own.poolOfOne(plain));

            assertThat(beta.awaitPeers(TIMEOUT)).isTrue();

            assertThat(beta.cluster().nodes()).containsExactly(NodeName.of("alpha"));
            assertThat(address(beta).getAddress().isLoopbackAddress()).isTrue();
            assertThat(alpha.cluster().refused(Refusal.TLS)).isZero();
            assertThat(listed(plain)).containsExactly("alpha", "beta");
            beta.cluster().node().close();
            assertThat(listed(plain)).containsExactly("alpha");
        }
    }

    @Test
    void aNodeWithAnUnlistedKeyIsRefused() throws SQLException {
        DatabaseCluster member = nodes.start("member", source);
        try (Database other = Database.sqlite()) {
            // It has the same cluster name, and it trusts the member.
            DatabaseCluster outsider = nodes.start("outsider", new CountingSource(other));
            DatabaseNodes.copyRow(database, other);

            Poll.until(() -> {
                var _ = outsider.cluster().connect(address(member), Duration.ofMillis(200));
                return member.cluster().refused(Refusal.TLS) > 0;
            });

            assertThat(member.cluster().nodes()).isEmpty();
            assertThat(outsider.cluster().nodes()).isEmpty();
            outsider.cluster().node().close();
        }
    }

    @Test
    void twoClustersInOneDatabaseDoNotAcceptEachOthersKeys() {
        DatabaseCluster shop = nodes.start("alpha", source);
        DatabaseCluster bank = nodes.start("beta", source, "bank", UnaryOperator.identity());
        assertThat(bank.awaitPeers(Duration.ZERO)).isTrue();

        Poll.until(() -> {
            var _ = bank.cluster().connect(address(shop), Duration.ofMillis(200));
            return shop.cluster().refused(Refusal.TLS) > 0;
        });

        assertThat(shop.cluster().nodes()).isEmpty();
    }

    @Test
    @Tag("thorough")
    void aRunningNodeThatListsLoopbackOnAnotherHostIsReportedWithTheSetting() throws Exception {
        int port = FreePorts.take(1).getFirst();
        try (Logs logs = Logs.capture(Level.WARN, Topology.class)) {
            var table = new SqlNodeTable(
                    nodes.start("alpha", source).cluster().node().host(), source, () -> {});
            var elsewhere = new Row("shop", new Endpoint("127.0.0.1", port), "beta", Optional.empty());
            Poll.until("a warning names the port", Duration.ofMinutes(2), () -> {
                table.renew(elsewhere);
                return !logs.with("127.0.0.1:" + port).isEmpty();
            });

            assertThat(logs.with("127.0.0.1:" + port).getFirst()).contains("loopback address", "pando.cluster.host");
        }
    }

    @Test
    void theLiveRowOfAKilledNodeDoesNotStallAStart() throws IOException, SQLException {
        SqlNodeTable.MIGRATION.run(source);
        // Renewed in 7 seconds, so it stays live for 15.
        database.run("insert into pando_node values ('shop', '127.0.0.1', "
                + FreePorts.take(1).getFirst() + ", 'killed@localhost', null, (unixepoch() + 7) * 1000000)");

        assertThat(nodes.start("alpha", source).awaitPeers(Duration.ofSeconds(5)))
                .isTrue();
    }

    @Test
    void awaitPeersTimesOutForALiveNodeThatCannotBeJoined() {
        nodes.start("alpha", source, "shop", config -> config.cookie(Cookie.random()));

        assertThat(nodes.start("beta", source).awaitPeers(Duration.ofMillis(200)))
                .isFalse();
    }

    @Test
    void configuredSettingsTakePrecedence() throws IOException {
        int port = FreePorts.take(1).getFirst();

        DatabaseCluster alpha = nodes.start(
                "alpha",
                source,
                "shop",
                config -> config.listen("127.0.0.1", port).label("region", "eu"));

        assertThat(address(alpha).getPort()).isEqualTo(port);
        assertThat(alpha.cluster().labels()).containsEntry("region", "eu");
        assertThatThrownBy(() -> nodes.start("beta", source, "shop", config -> config.listen("127.0.0.1", port)))
                .isInstanceOf(ExitException.class)
                .hasMessageContaining("port " + port + " is taken");
    }

    @Test
    void aNodeCannotStartWithoutItsDatabase() {
        DatabaseCluster alpha = DatabaseCluster.of(nodes.node("alpha"), source, "shop");
        source.unavailable(true);

        assertThatThrownBy(() -> alpha.cluster().node().start(Supervisor.of(Strategy.REST_FOR_ONE, alpha.cluster())))
                .hasMessageContaining("cannot register in the database");
        assertThatThrownBy(() -> nodes.start("beta", source))
                .hasMessageContaining("beta@localhost cannot use the database for the cluster 'shop'");
    }

    @Test
    @Tag("thorough")
    void sessionsOutliveAnOutageAndRowsComeBack() throws SQLException {
        DatabaseCluster alpha = nodes.start("alpha", source);
        DatabaseCluster beta = nodes.start("beta", source);
        awaitMembers(2, alpha.cluster(), beta.cluster());

        source.unavailable(true);
        Poll.until(() -> alpha.topologies().status().getFirst().error().isPresent()
                && beta.topologies().status().getFirst().error().isPresent());
        assertThat(alpha.cluster().ping(NodeName.of("beta"), TIMEOUT)).isTrue();
        database.run("delete from pando_node");
        source.unavailable(false);
        DatabaseCluster gamma = nodes.start("gamma", source);

        awaitMembers(3, alpha.cluster(), beta.cluster(), gamma.cluster());
    }

    @Test
    @Tag("thorough")
    void clustersThatFormedApartMerge() throws SQLException {
        try (Database other = Database.sqlite()) {
            var switched = new DatabaseNodes.Switched(other);
            DataSource moving = new CountingSource(switched);
            Cluster[] all = {
                nodes.start("alpha", source).cluster(),
                nodes.start("beta", source).cluster(),
                nodes.start("gamma", moving).cluster(),
                nodes.start("delta", moving).cluster()
            };
            awaitMembers(2, all);

            switched.to(database);

            awaitMembers(4, all);
        }
    }

    @Test
    void theStrategyConnectsNodesThatHaveTheirOwnCookie() throws IOException, SQLException {
        Cookie cookie = Cookie.random();
        Cluster alpha = withStrategy("alpha", cookie);
        Cluster beta = withStrategy("beta", cookie);

        awaitMembers(2, alpha, beta);

        alpha.node().close();
        assertThat(listed(source)).doesNotContain("alpha");
    }

    private Cluster withStrategy(String name, Cookie cookie) throws IOException {
        Node node = nodes.node(name);
        Cluster cluster = Cluster.of(
                node,
                ClusterConfig.of("shop")
                        .listen("127.0.0.1", FreePorts.take(1).getFirst())
                        .cookie(cookie));
        Topologies others = Topologies.of(cluster, Topology.of("database", DatabaseDiscovery.of(source, "shop")));
        node.start(Supervisor.of(Strategy.REST_FOR_ONE, cluster, others));
        return cluster;
    }

    private static InetSocketAddress address(DatabaseCluster member) {
        return member.cluster().address().orElseThrow();
    }
}
