package dev.pando.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.cluster.discovery.Endpoint;
import dev.pando.cluster.discovery.NodeTable;
import dev.pando.cluster.discovery.TableDiscovery;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.discovery.Topology;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.core.spi.Host;
import dev.pando.tools.TestEffort;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Nodes that know only a table, which is slow, fails, and has the rows of killed nodes and of another cluster.
@Tag("slow")
final class SimulatedTableDiscoveryTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static final class Table {

        private final Simulation simulation;
        private final RandomGenerator random;
        private final Map<NodeTable.Row, Long> renewed = new LinkedHashMap<>();
        private double failureRate;

        Table(long seed, double failureRate) {
            simulation = Simulation.of(seed);
            simulation.requireDiscovery();
            random = simulation.random("table");
            this.failureRate = failureRate;
        }

        void add(String cluster, String host, String node) {
            renewed.put(
                    new NodeTable.Row(cluster, new Endpoint(host, Endpoint.PORT), node, Optional.empty()),
                    simulation.nanos());
        }

        List<String> nodes() {
            return renewed.keySet().stream().map(NodeTable.Row::node).toList();
        }

        SimulatedNodes<Topologies> start(int count) {
            return SimulatedNodes.start(simulation, count, Protocols.none(), Resources::none, (node, cluster) -> {
                Topologies topologies = Topologies.of(
                        cluster, Topology.of("table", TableDiscovery.of(new Client(node.host()), "shop")));
                node.start(topologies.childSpec().behaviour());
                return topologies;
            });
        }

        private final class Client implements NodeTable {

            private final Host host;

            Client(Host host) {
                this.host = host;
            }

            private void roundTrip() throws IOException {
                long end = host.clock().nanos() + random.nextLong(200_000_000);
                while (host.clock().nanos() - end < 0) {
                    host.scheduler().parkUntil(end);
                }
                if (random.nextDouble() < failureRate) {
                    throw new IOException("the database is unavailable");
                }
            }

            @Override
            public List<Listed> renew(Row own) throws IOException {
                roundTrip();
                renewed.put(own, simulation.nanos());
                return read(own.cluster());
            }

            @Override
            public List<Listed> read(String cluster) throws IOException {
                roundTrip();
                return renewed.entrySet().stream()
                        .filter(entry -> entry.getKey().cluster().equals(cluster))
                        .map(entry ->
                                new Listed(entry.getKey(), Duration.ofNanos(simulation.nanos() - entry.getValue())))
                        .toList();
            }

            @Override
            public void delete(Row own) throws IOException {
                roundTrip();
                renewed.remove(own);
            }
        }
    }

    @Test
    void twentyNodesThatStartAtOnceFormOneCluster() {
        long slowest = 0;
        for (long seed = 0; seed < TestEffort.of(2, 50); seed++) {
            var table = new Table(seed, 0.1);
            table.add("shop", "10.0.9.1", "killed");
            table.add("bank", "10.0.9.2", "foreign");
            long start = table.simulation.nanos();
            try (var nodes = table.start(20)) {
                slowest = Math.max(slowest, table.simulation.nanos() - start);
                nodes.runFor(Duration.ofSeconds(10));

                assertThat(nodes.isWhole()).as("seed %d", seed).isTrue();
            }
        }
        assertThat(Duration.ofNanos(slowest)).isLessThan(Duration.ofSeconds(20));
    }

    @Test
    void anOutageOfTheTableEndsNoSessionAndRowsAreLiveSoonAfterIt() {
        var table = new Table(1, 0);
        try (var nodes = table.start(3)) {
            table.failureRate = 1;
            assertThat(nodes.until(() -> !nodes.isWhole(), Duration.ofMinutes(5)))
                    .isFalse();

            table.failureRate = 0;
            long end = table.simulation.nanos();
            nodes.runFor(Duration.ofSeconds(4));

            assertThat(table.renewed.values()).hasSize(3).allMatch(time -> time > end);
        }
    }

    @Test
    void theSidesOfAPartitionMergeAlthoughTheirRowsWereLost() {
        var table = new Table(1, 0);
        try (var nodes = table.start(4)) {
            table.simulation.cut(Set.of("n1", "n2"), Set.of("n3", "n4"));
            nodes.runFor(MINUTE);
            assertThat(nodes.isWhole()).isFalse();
            table.renewed.clear();

            nodes.heal();

            nodes.converge(MINUTE, Verdict::sound);
        }
    }

    @Test
    void theAddressOfAKilledNodeIsGivenUp() {
        var table = new Table(1, 0);
        try (var nodes = table.start(3)) {
            nodes.crash("n3");
            nodes.runFor(MINUTE);

            var member = nodes.member("n1");
            assertThat(table.nodes()).hasSize(3);
            assertThat(nodes.call(member.node(), () -> member.app().status())
                            .getFirst()
                            .targets())
                    .hasSize(2);
        }
    }
}
