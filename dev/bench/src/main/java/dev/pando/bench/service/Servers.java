package dev.pando.bench.service;

import dev.pando.bench.child.FarNodes;
import dev.pando.bench.child.MeasuredProcess;
import dev.pando.cluster.Cookie;
import dev.pando.donations.LedgerConfig;
import dev.pando.testkit.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The server processes of one measurement, which share a database. [#close] kills them.
final class Servers implements AutoCloseable {

    private static final String HOST = "127.0.0.1:";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /// A client may send 200 donations a second to each node, so a larger machine needs more of them.
    private static final int CLIENTS = 64 * Runtime.getRuntime().availableProcessors();

    private final LedgerConfig database;
    private final Path folder;
    private final List<Integer> ports = new ArrayList<>();
    private final FarNodes processes = new FarNodes();
    private final List<String> tokens =
            IntStream.range(0, CLIENTS).mapToObj(_ -> Cookie.random().secret()).toList();

    /// @param folder for the files with secrets
    Servers(LedgerConfig database, Path folder) throws IOException {
        this.database = database;
        this.folder = folder;
        Files.writeString(folder.resolve("cookie"), Cookie.random().secret());
        Files.writeString(folder.resolve("password"), database.password());
        Files.write(
                folder.resolve("tokens"),
                IntStream.range(0, CLIENTS)
                        .mapToObj(index -> "donate client" + index + " " + tokens.get(index))
                        .toList());
    }

    void startPlain() throws IOException, InterruptedException {
        int port = FreePorts.take(1).getFirst();
        String passwordFile = folder.resolve("password").toString();
        start(new PlainServer(port, database.url(), database.user(), passwordFile).command(Installation.HEAP), port);
        awaitReady();
    }

    /// Starts `pando serve`, and returns when all nodes are ready. A single node has no cluster.
    void startPando(Installation pando, int nodes) throws IOException, InterruptedException {
        List<Integer> free = FreePorts.take(2 * nodes);
        List<Integer> cluster = free.subList(nodes, 2 * nodes);
        for (int index = 0; index < nodes; index++) {
            List<String> arguments = new ArrayList<>(List.of(
                    "serve",
                    "--name=node" + index,
                    "--http=" + HOST + free.get(index),
                    "--tokens=" + folder.resolve("tokens"),
                    "--ledger=" + database.url(),
                    "--ledger-user=" + database.user(),
                    "--ledger-password-file=" + folder.resolve("password")));
            if (nodes > 1) {
                arguments.addAll(List.of(
                        "--cookie-file=" + folder.resolve("cookie"),
                        "--listen=" + HOST + cluster.get(index),
                        "--connect"));
                cluster.forEach(port -> arguments.add(HOST + port));
            }
            start(pando.command(arguments), free.get(index));
        }
        awaitReady();
    }

    private void start(List<String> command, int port) throws IOException {
        processes.add(MeasuredProcess.beside(command));
        ports.add(port);
    }

    private void awaitReady() throws InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        for (int port : ports) {
            URI probe = URI.create("http://" + HOST + port + "/ready");
            while (!isReady(probe)) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException(
                            probe + " has not answered 200 within " + START_TIMEOUT.toSeconds() + " s; see above");
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    private static boolean isReady(URI probe) {
        try {
            var request = (HttpURLConnection) probe.toURL().openConnection();
            request.setReadTimeout((int) START_TIMEOUT.toMillis());
            try {
                return request.getResponseCode() == HttpURLConnection.HTTP_OK;
            } finally {
                request.disconnect();
            }
        } catch (IOException _) {
            // The server does not listen yet.
            return false;
        }
    }

    Wrk client() throws IOException {
        return Wrk.against(ports, tokens, folder);
    }

    List<ProcessHandle> handles() {
        return processes.handles();
    }

    @Override
    public void close() {
        processes.close();
    }
}
