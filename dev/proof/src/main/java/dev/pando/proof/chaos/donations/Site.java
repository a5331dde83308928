package dev.pando.proof.chaos.donations;

import dev.pando.cli.Json;
import dev.pando.cli.NodeJvm;
import dev.pando.cluster.Cookie;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Network;
import dev.pando.proof.chaos.testbed.PlannedFault;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The programs of a run, each in a network namespace of its own: the nodes, which run `pando serve`, their database,
/// and the clients.
final class Site implements AutoCloseable {

    private static final int HTTP_PORT = 8080;
    private static final int CLUSTER_PORT = 7800;
    /// A client may send 200 donations a second to each node.
    private static final int GIVERS = 16;

    private final int nodes;
    private final boolean quorum;
    private final int delayMillis;
    private final String logLevel;
    private final Network network;
    private final TemporaryFolder folder;
    private final LedgerDatabase ledger;
    private final List<String> givers =
            IntStream.range(0, GIVERS).mapToObj(_ -> Cookie.random().secret()).toList();
    private final String reader = Cookie.random().secret();
    /// By their numbers in the network.
    private final Map<Integer, Program> programs = new TreeMap<>();
    private final Thread shutdown = new Thread(this::remove, "pando-chaos-shutdown");

    /// @param quorum whether a node needs a majority of all nodes to take donations
    /// @param delayMillis see [LedgerDatabase#url]
    Site(int nodes, boolean quorum, int delayMillis, String logLevel) throws IOException {
        this.nodes = nodes;
        this.quorum = quorum;
        this.delayMillis = delayMillis;
        this.logLevel = logLevel;
        this.network = new Network(nodes + 2);
        this.folder = TemporaryFolder.create("chaos");
        this.ledger = new LedgerDatabase(
                folder.path(), Network.address(database()), Cookie.random().secret());
    }

    /// The database's number in the network.
    int database() {
        return nodes + 1;
    }

    /// That of the clients.
    int clients() {
        return nodes + 2;
    }

    /// The numbers of the nodes.
    List<Integer> nodes() {
        return IntStream.rangeClosed(1, nodes).boxed().toList();
    }

    // ---- the programs

    /// Makes the network and the database, and starts the nodes.
    ///
    void open() throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(shutdown);
        Network.sweep();
        network.open();
        for (int number = 1; number <= clients(); number++) {
            network.add(number);
        }
        write("cookie", Cookie.random().secret());
        write("password", ledger.password());
        List<String> tokens = new ArrayList<>(List.of("read reports " + reader));
        for (int i = 0; i < GIVERS; i++) {
            tokens.add("donate client" + i + " " + givers.get(i));
        }
        write("tokens", String.join("\n", tokens));
        ledger.create();
        start(database());
        // The first one creates the tables. H2 would have the others wait for that for two seconds only.
        start(1);
        List<Integer> others = nodes().subList(1, nodes);
        others.forEach(this::launch);
        for (int node : others) {
            program(node).awaitReady();
        }
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(file(file), text);
    }

    private Path file(String name) {
        return folder.path().resolve(name);
    }

    /// Starts a node or the database, and waits until it is ready.
    void start(int number) throws InterruptedException {
        launch(number);
        program(number).awaitReady();
    }

    private void launch(int number) {
        boolean isLedger = number == database();
        launch(
                number,
                isLedger ? "the database" : "node" + number,
                isLedger ? ledger.server() : node(number),
                isLedger ? LedgerDatabase.SIGN : "takes donations on",
                _ -> {},
                logLevel.equals("OFF"));
    }

    private void launch(
            int number, String name, List<String> java, String sign, Consumer<String> lines, boolean quiet) {
        List<String> command = new ArrayList<>(network.inside(number));
        command.addAll(java);
        try {
            programs.put(number, Program.start(name, command, sign, lines, quiet));
        } catch (IOException e) {
            throw new IllegalStateException(name + " cannot be started: " + e.getMessage(), e);
        }
    }

    /// What a user would type, but for the JVM's flags.
    private List<String> node(int node) {
        List<String> options = new ArrayList<>(List.of(
                "serve",
                "--name=node" + node,
                "--http=" + Network.address(node) + ":" + HTTP_PORT,
                "--tokens=" + file("tokens"),
                "--ledger=" + ledger.url(delayMillis),
                "--ledger-user=" + LedgerDatabase.USER,
                "--ledger-password-file=" + file("password"),
                "--cookie-file=" + file("cookie"),
                "--insecure",
                "--listen=" + Network.address(node) + ":" + CLUSTER_PORT,
                "--connect"));
        if (quorum) {
            options.add(
                    1,
                    "--voters=" + nodes().stream().map(voter -> "node" + voter).collect(Collectors.joining(",")));
        }
        nodes().stream()
                .filter(other -> other != node)
                .forEach(other -> options.add(Network.address(other) + ":" + CLUSTER_PORT));
        return NodeJvm.command("node" + node, logLevel, options.toArray(String[]::new));
    }

    /// Starts the clients, who send so many donations.
    void startClients(long seed, int count, int perSecond, InjectedBug plant, Consumer<String> lines)
            throws IOException {
        launch(
                clients(),
                "the clients' process",
                NodeJvm.command("clients", logLevel, "chaos-clients"),
                "{",
                lines,
                false);
        List<String> addresses = nodes().stream()
                .map(node -> Network.address(node) + ":" + HTTP_PORT)
                .toList();
        program(clients())
                .tell(Json.mapper()
                        .writeValueAsString(
                                new ClientsSettings(addresses, seed, count, perSecond, givers, reader, plant)));
    }

    Program program(int number) {
        Program program = programs.get(number);
        if (program == null) {
            throw new IllegalStateException("number " + number + " was never started");
        }
        return program;
    }

    /// What has ended by itself.
    List<String> failures() {
        return programs.values().stream()
                .flatMap(program -> program.failure().stream())
                .toList();
    }

    // ---- the network

    /// Loses all that is sent between one and the others, in both directions, until [#heal].
    void cut(int one, List<Integer> others) {
        network.cut(between(one, others));
    }

    void heal(int one, List<Integer> others) {
        network.heal(between(one, others));
    }

    private static List<PlannedFault.Way> between(int one, List<Integer> others) {
        List<PlannedFault.Way> ways = new ArrayList<>(PlannedFault.ways(List.of(one), others));
        ways.addAll(PlannedFault.ways(others, List.of(one)));
        return ways;
    }

    // ---- the end

    /// Kills the database, and reads what it has left in its files.
    List<Books.Row> rows() {
        program(database()).kill();
        return ledger.rows();
    }

    private void remove() {
        network.close();
        folder.close();
    }

    @Override
    public void close() {
        programs.values().forEach(Program::close);
        remove();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdown);
        } catch (IllegalStateException e) {
            // It is running: this is the end of the process.
        }
    }
}
