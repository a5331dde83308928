package dev.pando.proof.chaos.durable;

import com.zaxxer.hikari.HikariDataSource;
import dev.pando.cli.NodeJvm;
import dev.pando.cluster.Cookie;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.proof.chaos.testbed.SystemCommand;
import dev.pando.sql.SqlStateStore;
import dev.pando.testkit.FreePorts;
import dev.pando.testkit.TemporaryFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Disturbs nodes and their database, one fault after the other, while clients on the nodes change the states of
/// durable servers. Kills follow each other without a wait, so that they also hit a recovery.
final class DurableScenario implements AutoCloseable {

    private static final int NODES = 3;
    private static final int PAUSE_MILLIS_MAX = 3_000;
    private static final int DOWN_MILLIS_MAX = 3_000;
    private static final int POLL_MILLIS = 30;
    private static final int SPREAD_TRIES = 10;
    private static final int SPREAD_MILLIS = 2_000;

    /// Answers that were on their way when a fault began have arrived after this time.
    private static final int IN_FLIGHT_MILLIS = 300;

    /// For servers on healthy nodes while another node is stopped. Shorter than a failover, which they must not need.
    private static final Duration UNAFFECTED_TIMEOUT = Duration.ofSeconds(4);

    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);

    private final Setting setting;
    private final SplittableRandom random;
    private final TemporaryFolder folder;
    private final Database database;
    private final List<Integer> ports = FreePorts.take(NODES + Database.PORTS);
    private final Map<Integer, Process> nodes = new ConcurrentHashMap<>();
    private final Acknowledgements accounts = new Acknowledgements();
    private final List<DurableFault> done = new ArrayList<>();
    private final Map<String, Double> longestSeconds = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();
    private final Thread shutdown = new Thread(this::end);

    /// What is asked for.
    ///
    /// @param clients on each node
    /// @param programs the folder with PostgreSQL's programs
    /// @param late whether the nodes store changes after they have confirmed them
    record Setting(
            long seed,
            Duration time,
            int servers,
            int clients,
            List<DurableFault> faults,
            Path programs,
            boolean late,
            String logLevel,
            Consumer<String> progress) {}

    DurableScenario(Setting setting) throws IOException {
        this.setting = setting;
        this.random = new SplittableRandom(setting.seed());
        this.folder = TemporaryFolder.create("durable");
        this.database = new Database(
                folder,
                ports.subList(NODES, ports.size()),
                setting.faults().contains(DurableFault.PROMOTE_STANDBY),
                setting.faults().contains(DurableFault.KILL_PGBOUNCER));
        Runtime.getRuntime().addShutdownHook(shutdown);
    }

    DurableReport run() throws IOException, InterruptedException {
        database.start(setting.programs());
        try (HikariDataSource connections = DurableNode.connections(database.url("chaos", false))) {
            SqlStateStore.migrate(connections);
        }
        Files.writeString(cookie(), Cookie.random().secret());
        for (int node = 0; node < NODES; node++) {
            start(node);
        }
        awaitRecovery("all servers after the start");
        long begun = System.nanoTime();
        // Faults come in shuffled rounds, and a round is finished, so that a short run has each kind too.
        while (violations.isEmpty()
                && System.nanoTime() - begun < setting.time().toNanos()) {
            List<DurableFault> round = new ArrayList<>(setting.faults());
            Collections.shuffle(round, random);
            for (DurableFault fault : round) {
                if (!violations.isEmpty()) {
                    break;
                }
                Thread.sleep(random.nextInt(PAUSE_MILLIS_MAX));
                cause(fault, random.nextInt(NODES), random.nextInt(DOWN_MILLIS_MAX));
            }
        }
        if (violations.isEmpty()) {
            awaitRecovery("all servers after kills");
        }
        stopClients();
        return check(secondsSince(begun));
    }

    private void cause(DurableFault fault, int node, int downMillis) throws IOException, InterruptedException {
        switch (fault) {
            case KILL_NODE -> {
                say(name(node) + " is killed for " + downMillis + " ms");
                process(node).destroyForcibly().waitFor();
                Thread.sleep(downMillis);
                start(node);
            }
            case KILL_DATABASE -> {
                say("PostgreSQL is killed for " + downMillis + " ms");
                database.killPrimary();
                Thread.sleep(downMillis);
                database.startPrimary();
            }
            case KILL_PGBOUNCER -> {
                say("PgBouncer is killed for " + downMillis + " ms");
                database.killPgBouncer();
                Thread.sleep(downMillis);
                database.startPgBouncer();
            }
            case PROMOTE_STANDBY -> {
                say("the primary is lost, and its standby is promoted after " + downMillis + " ms");
                database.losePrimary();
                Thread.sleep(downMillis);
                database.promoteStandby();
                awaitRecovery("all servers after a promotion");
            }
            case STOP_NODE -> {
                if (!awaitRecovery("all servers after kills") || !stop(node)) {
                    return;
                }
            }
        }
        done.add(fault);
    }

    /// Stops a node while it holds row locks, and keeps it stopped until every server has answered without it.
    ///
    /// @param preferred the next node takes its place if this one runs no server
    private boolean stop(int preferred) throws IOException, InterruptedException {
        spreadServers();
        int node = IntStream.range(preferred, preferred + NODES)
                .map(each -> each % NODES)
                .filter(each -> !accounts.serversOn(name(each)).isEmpty())
                .findFirst()
                .orElse(preferred);
        if (!stopInTransaction(node)) {
            say(name(node) + " was never caught in a transaction");
            return false;
        }
        say(name(node) + " is stopped in a transaction");
        long begun = System.nanoTime();
        long mark = mark();
        Set<String> unaffected = servers();
        unaffected.removeAll(accounts.serversOn(name(node)));
        if (!unaffected.isEmpty()) {
            await(
                    "servers on other nodes while one is stopped",
                    begun,
                    UNAFFECTED_TIMEOUT,
                    () -> silent(unaffected, mark));
        }
        await("all servers while a node is stopped", begun, RECOVERY_TIMEOUT, () -> silent(servers(), mark));
        signal(node, "-CONT");
        awaitRecovery("all servers after a stopped node continues");
        return true;
    }

    /// Kills gather the servers on the oldest node, and a stop shows more when each node has some. Goes on until a
    /// redistribution moves nothing, since a server that is moving to the stopped node would count as unaffected.
    private void spreadServers() throws IOException, InterruptedException {
        List<Set<String>> before = List.of();
        for (int tries = 0; tries < SPREAD_TRIES && !serversByNode().equals(before); tries++) {
            before = serversByNode();
            command(process(0), DurableNode.REDISTRIBUTE);
            Thread.sleep(SPREAD_MILLIS);
            awaitRecovery("all servers after a redistribution");
        }
    }

    private List<Set<String>> serversByNode() {
        return IntStream.range(0, NODES)
                .mapToObj(node -> accounts.serversOn(name(node)))
                .toList();
    }

    private static void command(Process node, String line) throws IOException {
        node.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        node.getOutputStream().flush();
    }

    private boolean stopInTransaction(int node) throws InterruptedException {
        long begun = System.nanoTime();
        while (System.nanoTime() - begun < RECOVERY_TIMEOUT.toNanos()) {
            signal(node, "-STOP");
            // PostgreSQL first finishes the statements that it has received.
            Thread.sleep(POLL_MILLIS);
            if (database.holdsRows(name(node))) {
                return true;
            }
            signal(node, "-CONT");
            Thread.sleep(POLL_MILLIS);
        }
        return false;
    }

    private void signal(int node, String signal) {
        SystemCommand.run("sh", "-c", "kill " + signal + " " + process(node).pid());
    }

    private Process process(int node) {
        return Objects.requireNonNull(nodes.get(node));
    }

    private static String name(int node) {
        return "node" + node;
    }

    private Path cookie() {
        return folder.path().resolve("cookie");
    }

    private void start(int number) throws IOException {
        String hosts = ports.subList(0, NODES).stream()
                .map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        List<String> options = new ArrayList<>(List.of(
                "chaos-durable-node",
                "--name=" + name(number),
                "--port=" + ports.get(number),
                "--hosts=" + hosts,
                "--cookie-file=" + cookie(),
                // One node connects directly, so that each fault meets both kinds of connections.
                "--database=" + database.url(name(number), number > 0),
                "--clients=" + setting.clients(),
                "--servers=" + setting.servers()));
        if (setting.late()) {
            options.add("--late");
        }
        Process node = new ProcessBuilder(
                        NodeJvm.command(name(number), setting.logLevel(), options.toArray(String[]::new)))
                .redirectError(Redirect.INHERIT)
                .start();
        nodes.put(number, node);
        Thread.ofVirtual().start(() -> listen(node));
    }

    private void listen(Process node) {
        try (BufferedReader said = node.inputReader(StandardCharsets.UTF_8)) {
            said.lines().forEach(accounts::hear);
        } catch (IOException | UncheckedIOException e) {
            // It was killed.
        }
    }

    /// The servers that have clients.
    private Set<String> servers() {
        return IntStream.range(0, Math.min(setting.servers(), setting.clients()))
                .mapToObj(i -> "record-" + i)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private long mark() throws InterruptedException {
        Thread.sleep(IN_FLIGHT_MILLIS);
        return accounts.count();
    }

    private Stream<String> silent(Set<String> servers, long mark) {
        Set<String> answered = accounts.serversSince(mark);
        return servers.stream().filter(server -> !answered.contains(server));
    }

    /// Waits until each server has answered from now on, and the clients of each node have had an answer.
    private boolean awaitRecovery(String check) throws InterruptedException {
        long begun = System.nanoTime();
        long mark = mark();
        return await(
                check,
                begun,
                RECOVERY_TIMEOUT,
                () -> Stream.concat(
                        silent(servers(), mark),
                        IntStream.range(0, NODES)
                                .mapToObj(DurableScenario::name)
                                .filter(node -> !accounts.isAnsweredSince(node, mark))));
    }

    /// A liveness check: records how long it takes until nobody is silent, or a violation at the timeout.
    private boolean await(String check, long begun, Duration timeout, Supplier<Stream<String>> silent)
            throws InterruptedException {
        for (List<String> left = silent.get().toList();
                !left.isEmpty();
                left = silent.get().toList()) {
            if (System.nanoTime() - begun > timeout.toNanos()) {
                violations.add(check + ": no answers within " + timeout.toSeconds() + " s for " + left);
                return false;
            }
            Thread.sleep(POLL_MILLIS);
        }
        longestSeconds.merge(check, secondsSince(begun), Math::max);
        return true;
    }

    private static double secondsSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos) / 1e3;
    }

    private void stopClients() throws IOException, InterruptedException {
        for (Process node : nodes.values()) {
            command(node, "end");
        }
        for (Process node : nodes.values()) {
            if (!node.waitFor(RECOVERY_TIMEOUT)) {
                violations.add("the last requests of a node have no answers");
                node.destroyForcibly().waitFor();
            }
        }
    }

    /// Reads each state as the next process of its server would.
    private DurableReport check(double seconds) {
        List<String> faults = new ArrayList<>(violations);
        faults.addAll(accounts.failures());
        int takeOvers = 0;
        try (HikariDataSource connections = DurableNode.connections(database.url("chaos", false));
                SqlStateStore states = SqlStateStore.open(connections);
                Node reader = Node.start("reader", Protocols.of(SequenceServer.class), Resources.of(states))) {
            for (int i = 0; i < setting.servers(); i++) {
                String id = "record-" + i;
                SequenceServer.Page page = reader.call(reader.start(new SequenceServer(id)), new SequenceServer.Read());
                faults.addAll(accounts.compare(id, page));
                takeOvers += Math.max(0, page.writers().size() - 1);
            }
        }
        return new DurableReport(
                setting.seed(),
                seconds,
                accounts.count(),
                Collections.frequency(done, DurableFault.KILL_NODE),
                Collections.frequency(done, DurableFault.KILL_DATABASE),
                Collections.frequency(done, DurableFault.STOP_NODE),
                Collections.frequency(done, DurableFault.PROMOTE_STANDBY),
                Collections.frequency(done, DurableFault.KILL_PGBOUNCER),
                takeOvers,
                longestSeconds,
                faults);
    }

    private void say(String what) {
        setting.progress().accept(what);
    }

    private void end() {
        nodes.values().forEach(Process::destroyForcibly);
        try {
            database.close();
        } catch (IOException e) {
            throw new UncheckedIOException("PostgreSQL goes on", e);
        }
    }

    @Override
    public void close() {
        end();
        folder.close();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdown);
        } catch (IllegalStateException e) {
            // It is running: this is the end of the process.
        }
    }
}
