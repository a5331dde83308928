package dev.pando.bench.service;

import dev.pando.bench.child.MeasuredJvm;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.cli.Main;
import dev.pando.cluster.Cookie;
import dev.pando.donations.Ledger;
import dev.pando.donations.LedgerConfig;
import dev.pando.testkit.FreePorts;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Starts three nodes of `pando serve` on one ledger, and has [Wrk] send them donations.
public final class ServiceBench {

    private static final int NODES = 3;
    private static final String HEAP = "-Xmx512m";
    private static final String HOST = "127.0.0.1:";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /// A client may send 200 donations a second to each node.
    private static final int CLIENTS = 64;

    private final LedgerConfig ledger;
    private final Path folder;
    private final Consumer<String> log;
    private final List<Integer> http = FreePorts.take(NODES);
    private final List<Integer> cluster = FreePorts.take(NODES);
    private final List<String> tokens =
            IntStream.range(0, CLIENTS).mapToObj(_ -> Cookie.random().secret()).toList();
    private final List<MeasuredProcess> nodes = new ArrayList<>();

    /// Begins each key, since the ledger may hold the donations of another benchmark.
    private final String id = UUID.randomUUID().toString();

    /// How hard to try.
    ///
    /// @param warmUp for how long donations are sent before they are counted
    /// @param time for how long they are counted
    public record Load(int connections, Duration warmUp, Duration time) {}

    private ServiceBench(LedgerConfig ledger, Path folder, Consumer<String> log) {
        this.ledger = ledger;
        this.folder = folder;
        this.log = log;
    }

    /// Measures with three nodes of their own on a ledger.
    ///
    /// @param ledger a database server; what it holds already stays
    /// @param log receives progress messages
    public static ServiceReport run(LedgerConfig ledger, Load load, Consumer<String> log) throws IOException {
        try (TemporaryFolder folder = TemporaryFolder.create("bench")) {
            ServiceBench bench = new ServiceBench(ledger, folder.path(), log);
            try {
                bench.start();
                return bench.measure(load);
            } finally {
                bench.nodes.forEach(MeasuredProcess::close);
            }
        }
    }

    private void start() throws IOException {
        Files.writeString(file("cookie"), Cookie.random().secret());
        Files.writeString(file("password"), ledger.password());
        List<String> lines = new ArrayList<>();
        tokens.forEach(token -> lines.add("donate client" + lines.size() + " " + token));
        Files.write(file("tokens"), lines);
        for (int index = 0; index < NODES; index++) {
            nodes.add(MeasuredProcess.ready(
                    MeasuredJvm.command(Main.class, HEAP, options(index), OptionalInt.empty()),
                    Map.of(),
                    line -> line.contains("takes donations on")));
        }
        for (int port : http) {
            awaitReady(URI.create("http://" + HOST + port + "/ready"));
        }
        log.accept(NODES + " nodes take donations");
    }

    /// As a load balancer does before it sends requests to a node.
    private static void awaitReady(URI probe) throws IOException {
        long end = System.nanoTime() + START_TIMEOUT.toNanos();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request =
                    HttpRequest.newBuilder(probe).timeout(START_TIMEOUT).build();
            HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
            while (answer.statusCode() != HttpURLConnection.HTTP_OK) {
                if (System.nanoTime() > end) {
                    throw new IOException(
                            probe + " still says after " + START_TIMEOUT.toSeconds() + " seconds: " + answer.body());
                }
                Thread.sleep(PAUSE);
                answer = client.send(request, HttpResponse.BodyHandlers.ofString());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the nodes start");
        }
    }

    private Path file(String name) {
        return folder.resolve(name);
    }

    private List<String> options(int index) {
        List<String> options = new ArrayList<>(List.of(
                "serve",
                "--name=node" + index,
                "--http=" + HOST + http.get(index),
                "--tokens=" + file("tokens"),
                "--ledger=" + ledger.url(),
                "--ledger-user=" + ledger.user(),
                "--ledger-password-file=" + file("password"),
                "--cookie-file=" + file("cookie"),
                "--listen=" + HOST + cluster.get(index),
                "--connect"));
        cluster.forEach(port -> options.add(HOST + port));
        return options;
    }

    private ServiceReport measure(Load load) throws IOException {
        Wrk wrk = Wrk.against(http, tokens, folder);
        long empty = rows();
        log.accept("warms up: " + wrk.run(id + "-warm-up", load.connections(), load.warmUp()));
        long before = rows();
        Duration processor = processorTime();
        Wrk.Answers answers = wrk.run(id + "-measured", load.connections(), load.time());
        double micros = processorTime().minus(processor).toNanos() / 1e3 / Math.max(1, answers.accepted());
        return new ServiceReport(
                ledger.sqliteFile().isPresent() ? "SQLite" : ledger.url().startsWith("jdbc:h2:") ? "H2" : "PostgreSQL",
                NODES,
                answers,
                answers.accepted() / answers.seconds(),
                micros,
                faults(answers, rows() - before, before - empty, load));
    }

    /// `wrk` does not wait for the answers under way when its time is up, neither before the measurement nor after it.
    private static List<String> faults(Wrk.Answers answers, long recorded, long warmedUp, Load load) {
        List<String> faults = new ArrayList<>();
        long unknown = 2L * load.connections() + answers.unanswered();
        if (recorded < answers.accepted() || recorded > answers.accepted() + unknown) {
            faults.add("%d donations were confirmed, and %d are in the ledger".formatted(answers.accepted(), recorded));
        }
        if (answers.refused() > 0) {
            faults.add(answers.refused() + " donations were refused, one with " + answers.refusal());
        }
        if (warmedUp == 0) {
            faults.add("nothing was recorded while the nodes warmed up");
        }
        return faults;
    }

    private Duration processorTime() {
        return nodes.stream().map(MeasuredProcess::processorTime).reduce(Duration.ZERO, Duration::plus);
    }

    private long rows() {
        try (Ledger open = Ledger.open(ledger)) {
            return open.report().rows();
        }
    }
}
