package dev.pando.proof.chaos.entities;

import dev.pando.cli.NodeJvm;
import dev.pando.postgres.PostgresServer;
import dev.pando.proof.chaos.testbed.Database;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Network;
import dev.pando.proof.chaos.testbed.PlannedFault.Way;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.LongAdder;

/// Three nodes and PostgreSQL with a synchronous standby. Each node has a network namespace of its own, and the two
/// database servers and PgBouncer share one.
final class Deployment implements AutoCloseable {

    static final List<Integer> NODES = List.of(1, 2, 3);

    /// The database's number in the network.
    static final int DATABASE = 4;

    private static final List<Integer> DATABASE_PORTS = List.of(5432, 5433, 6432);

    private final InjectedBug bug;
    private final String logLevel;
    private final boolean connectsNodes;
    private final boolean pgBouncer;
    private final LongAdder deadlocks = new LongAdder();
    private final Network network = new Network(DATABASE);
    private final TemporaryFolder folder;
    private final Database database;
    private final Map<Integer, NodeConnection> nodes = new ConcurrentHashMap<>();
    private final Set<Integer> serving = new ConcurrentSkipListSet<>();

    /// @param connectsNodes whether the nodes can reach each other, and not only the database
    Deployment(InjectedBug bug, String logLevel, boolean connectsNodes, boolean pgBouncer) throws IOException {
        this.pgBouncer = pgBouncer;
        this.connectsNodes = connectsNodes;
        this.bug = bug;
        this.logLevel = logLevel;
        this.folder = TemporaryFolder.create("entities");
        PostgresServer.Place place =
                new PostgresServer.Place(Network.address(DATABASE), network.inside(DATABASE, List.of()));
        this.database = new Database(place, folder, DATABASE_PORTS, true, pgBouncer);
    }

    /// Starts the database, and then all nodes at once.
    ///
    /// @param postgres the folder with PostgreSQL's programs
    void open(Path postgres) throws IOException, InterruptedException {
        network.open();
        network.addAll();
        cutAbsentLinks();
        database.start(postgres);
        for (int node : NODES) {
            launch(node);
        }
        NODES.forEach(this::admit);
    }

    /// Ends a partition.
    void heal(List<Way> ways) {
        network.heal(ways.stream()
                .filter(way -> connectsNodes || way.from() == DATABASE || way.to() == DATABASE)
                .toList());
    }

    private void cutAbsentLinks() {
        if (!connectsNodes) {
            network.cut(Way.between(List.of(1), List.of(2, 3)));
            network.cut(Way.between(List.of(2), List.of(3)));
        }
    }

    /// Starts a node again, and waits until it takes orders.
    void start(int node) throws IOException {
        launch(node);
        admit(node);
    }

    private void launch(int node) throws IOException {
        String name = "node" + node;
        // Behind PgBouncer, the application's own transactions cannot use named statements.
        String url = database.url(name, true) + (pgBouncer ? "&prepareThreshold=0" : "");
        List<String> java = NodeJvm.command(name, logLevel, "chaos-entities-node", "--database=" + url, "--bug=" + bug);
        nodes.put(node, new NodeConnection(name, network.inside(node, java), deadlocks::increment));
    }

    private void admit(int node) {
        node(node).program().awaitReady();
        serving.add(node);
    }

    /// Sends a node no more orders, as a load balancer would.
    void withdraw(int node) {
        serving.remove(node);
    }

    /// The nodes that get orders. They include those that are stopped or partitioned.
    List<Integer> serving() {
        return List.copyOf(serving);
    }

    NodeConnection node(int node) {
        return Objects.requireNonNull(nodes.get(node), "never started");
    }

    /// Describes the nodes that have failed by themselves.
    List<String> failures() {
        return nodes.values().stream()
                .flatMap(node -> node.program().failure().stream())
                .toList();
    }

    /// How often a write has given way in a deadlock.
    long deadlocks() {
        return deadlocks.sum();
    }

    Network network() {
        return network;
    }

    Database database() {
        return database;
    }

    @Override
    public void close() throws IOException {
        nodes.values().forEach(node -> node.program().close());
        try (folder;
                network) {
            database.close();
        }
    }
}
