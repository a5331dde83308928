package dev.pando.proof.chaos.donations;

import dev.pando.cli.Json;
import dev.pando.cli.NodeJvm;
import dev.pando.cluster.Cookie;
import dev.pando.postgres.PostgresServer;
import dev.pando.proof.chaos.testbed.InjectedBug;
import dev.pando.proof.chaos.testbed.Network;
import dev.pando.proof.chaos.testbed.Program;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The programs of a run, each in a network namespace of its own: the nodes, which run `pando serve`, their
/// database, and the clients.
final class Site implements AutoCloseable {

    private static final int HTTP_PORT = 8080;
    private static final int CLUSTER_PORT = 7800;
    /// A client may send 200 donations a second to each node.
    private static final int GIVERS = 16;

    private final int nodes;
    private final boolean quorum;
    private final boolean journals;
    private final InjectedBug bug;
    private final String logLevel;
    private final Network network;
    private final TemporaryFolder folder;
    private final LedgerDatabase ledger;
    private final List<String> givers =
            IntStream.range(0, GIVERS).mapToObj(_ -> Cookie.random().secret()).toList();
    private final String reader = Cookie.random().secret();
    private final String admin = Cookie.random().secret();
    /// By their numbers in the network.
    private final Map<Integer, Program> programs = new ConcurrentSkipListMap<>();

    /// @param quorum whether a node needs a majority of all nodes to take donations
    /// @param journals whether each node has a journal and a region
    /// @param postgres the folder with PostgreSQL's programs; without it the ledger is on H2
    Site(int nodes, boolean quorum, boolean journals, Optional<Path> postgres, InjectedBug bug, String logLevel)
            throws IOException {
        this.nodes = nodes;
        this.quorum = quorum;
        this.journals = journals;
        this.bug = bug;
        this.logLevel = logLevel;
        this.network = new Network(nodes + 2);
        this.folder = TemporaryFolder.create("chaos");
        var place = new PostgresServer.Place(Network.address(database()), network.inside(database(), List.of()));
        this.ledger = postgres.isPresent()
                ? new PostgresLedger(postgres.get(), folder.path(), place)
                : new H2Ledger(folder.path(), place, bug == InjectedBug.COMMIT_LATE, isQuiet());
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

    /// Makes the network and the database, and starts the nodes.
    void open() throws IOException, InterruptedException {
        network.open();
        network.addAll();
        write("cookie", Cookie.random().secret());
        List<String> tokens = new ArrayList<>(List.of("read reports " + reader, "admin office " + admin));
        for (int i = 0; i < GIVERS; i++) {
            tokens.add("donate client" + i + " " + givers.get(i));
        }
        write("tokens", String.join("\n", tokens));
        ledger.create();
        ledger.start();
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

    /// Starts a node, and waits until it is ready.
    void start(int node) {
        launch(node);
        program(node).awaitReady();
    }

    private void launch(int node) {
        if (bug == InjectedBug.LOSE_JOURNAL) {
            removeJournal(node);
        }
        launch(node, "node" + node, node(node), "takes donations on", _ -> {}, isQuiet());
    }

    private boolean isQuiet() {
        return logLevel.equals("OFF");
    }

    private static String journal(int node) {
        return "journal" + node;
    }

    private void removeJournal(int node) {
        try {
            folder.remove(journal(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void launch(
            int number, String name, List<String> java, String sign, Consumer<String> lines, boolean quiet) {

        try {
            programs.put(number, new Program(name, network.inside(number, java), lines, sign, quiet));
        } catch (IOException e) {
            throw new IllegalStateException(name + " cannot be started: " + e.getMessage(), e);
        }
    }

    /// The command that a user would type, apart from the JVM's flags.
    private List<String> node(int node) {
        List<String> options = new ArrayList<>(List.of(
                "serve",
                "--name=node" + node,
                "--http=" + Network.address(node) + ":" + HTTP_PORT,
                "--tokens=" + file("tokens"),
                "--cookie-file=" + file("cookie"),
                "--insecure",
                "--listen=" + Network.address(node) + ":" + CLUSTER_PORT,
                "--connect"));
        options.addAll(1, ledger.options());
        if (quorum) {
            options.add(
                    1,
                    "--voters=" + nodes().stream().map(voter -> "node" + voter).collect(Collectors.joining(",")));
        }
        if (journals) {
            String region = Gift.REGIONS.get((node - 1) % Gift.REGIONS.size());
            options.addAll(1, List.of("--journal=" + file(journal(node)), "--label=region=" + region));
        }
        nodes().stream()
                .filter(other -> other != node)
                .forEach(other -> options.add(Network.address(other) + ":" + CLUSTER_PORT));
        return NodeJvm.command("node" + node, logLevel, options.toArray(String[]::new));
    }

    /// Starts the clients' process.
    void startClients(long seed, int count, int perSecond, Consumer<String> lines) throws IOException {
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
                .send(Json.mapper()
                        .writeValueAsString(new ClientsSettings(
                                addresses, seed, count, perSecond, givers, reader, admin, journals, bug)));
    }

    void order(ClientOrder order) {
        try {
            program(clients()).send(Json.mapper().writeValueAsString(order));
        } catch (IOException e) {
            throw new UncheckedIOException("the clients' process has ended", e);
        }
    }

    Program program(int number) {
        return Objects.requireNonNull(programs.get(number), "never started");
    }

    /// Describes the programs that have failed by themselves.
    List<String> failures() {
        return Stream.concat(programs.values().stream().map(Program::failure), Stream.of(ledger.failure()))
                .flatMap(Optional::stream)
                .toList();
    }

    Network network() {
        return network;
    }

    LedgerDatabase ledger() {
        return ledger;
    }

    @Override
    public void close() throws IOException {
        try (folder;
                network;
                ledger) {
            programs.values().forEach(Program::close);
        }
    }
}
