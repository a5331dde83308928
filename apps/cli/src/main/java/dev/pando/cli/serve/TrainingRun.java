package dev.pando.cli.serve;

import dev.pando.cli.Main;
import dev.pando.cluster.Cookie;
import dev.pando.core.spi.MinRunnable;
import dev.pando.testkit.FreePorts;
import dev.pando.testkit.TemporaryFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The training run for the JDK's ahead-of-time cache (JEP 483, 514 and 515), which `build/launch` and the image
/// create. The JVM records the classes that this program loads, and the profiles of its methods.
///
/// It runs two nodes of `pando serve` as a cluster on 127.0.0.1, with a ledger in a temporary folder, and sends them
/// donations of both their regions. It touches none of the user's data.
final class TrainingRun {

    private static final List<String> REGIONS = List.of("eu-west", "us-east");
    private static final int CLIENTS = 32;

    /// The JVM keeps the profile of a method after thousands of calls. A client's rate limit allows a burst of 400.
    private static final int DONATIONS_PER_CLIENT = 400;

    /// A slow machine sends fewer donations.
    private static final Duration LOAD_TIME_MAX = Duration.ofSeconds(30);

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final URI service;
    private final FutureTask<Integer> serve;
    private final Thread thread;

    /// Starts one node.
    private TrainingRun(Path folder, String region) {
        List<Integer> ports = FreePorts.take(2);
        String http = "127.0.0.1:" + ports.getFirst();
        service = URI.create("http://" + http);
        serve = new FutureTask<>(() -> Main.execute(
                "serve",
                "--discover",
                "--name=" + region,
                "--label=region=" + region,
                "--http=" + http,
                "--listen=127.0.0.1:" + ports.getLast(),
                "--tokens=" + folder.resolve("tokens"),
                "--ledger=jdbc:sqlite:" + folder.resolve("ledger.db")));
        thread = Thread.ofPlatform().daemon().name("serve").start(serve);
    }

    /// Exits with 0 if the nodes have taken donations and have shut down gracefully.
    static void main(String[] arguments)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        MinRunnable.ensure();
        int exitCode;
        try (TemporaryFolder folder = TemporaryFolder.create("training")) {
            exitCode = run(folder.path());
        }
        System.exit(exitCode);
    }

    private static int run(Path folder) throws IOException, InterruptedException, ExecutionException, TimeoutException {
        List<String> tokens =
                Stream.generate(() -> Cookie.random().secret()).limit(CLIENTS).toList();
        Files.write(
                folder.resolve("tokens"),
                IntStream.range(0, CLIENTS)
                        .mapToObj(i -> "admin client" + i + " " + tokens.get(i))
                        .toList());
        List<TrainingRun> nodes = new ArrayList<>();
        int exitCode = 0;
        try {
            for (String region : REGIONS) {
                nodes.add(new TrainingRun(folder, region));
                nodes.getLast().awaitReady(tokens.getFirst());
            }
            load(nodes, tokens);
            await(nodes.getFirst().request("/totals", tokens.getFirst()));
            await(nodes.getFirst().request("/metrics", tokens.getFirst()));
        } finally {
            for (TrainingRun node : nodes) {
                node.thread.interrupt();
                exitCode = Math.max(exitCode, node.serve.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            }
        }
        return exitCode;
    }

    private static void load(List<TrainingRun> nodes, List<String> tokens)
            throws IOException, InterruptedException, ExecutionException {
        List<Callable<Integer>> clients = IntStream.range(0, CLIENTS)
                .<Callable<Integer>>mapToObj(
                        i -> () -> nodes.get(i % nodes.size()).donateAll(tokens.get(i)))
                .toList();
        int recorded = 0;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Integer> client : threads.invokeAll(clients)) {
                recorded += client.get();
            }
        }
        if (recorded == 0) {
            throw new IOException("the nodes have recorded no donation");
        }
    }

    private void awaitReady(String token) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                await(request("/ready", token));
                return;
            } catch (IOException e) {
                if (thread.join(POLL_INTERVAL) || System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
        }
    }

    /// Returns how many donations were recorded.
    private int donateAll(String token) throws IOException {
        long deadline = System.nanoTime() + LOAD_TIME_MAX.toNanos();
        int recorded = 0;
        for (int number = 0; number < DONATIONS_PER_CLIENT && System.nanoTime() - deadline < 0; number++) {
            recorded += donate(token, REGIONS.get(number % REGIONS.size())) ? 1 : 0;
        }
        return recorded;
    }

    private boolean donate(String token, String region) throws IOException {
        HttpURLConnection request = request("/donations", token);
        request.setRequestProperty("Content-Type", "application/json");
        request.setRequestProperty("Idempotency-Key", UUID.randomUUID().toString());
        request.setDoOutput(true);
        try (OutputStream body = request.getOutputStream()) {
            body.write("""
                {"donor": "Amina", "amount": "12.50", "currency": "EUR", "region": "%s"}
                """.formatted(region).getBytes(StandardCharsets.UTF_8));
        }
        // At the lowest priority on a busy machine, the nodes can miss their deadlines.
        if (request.getResponseCode() == HttpURLConnection.HTTP_UNAVAILABLE) {
            request.disconnect();
            return false;
        }
        await(request);
        return true;
    }

    private HttpURLConnection request(String path, String token) throws IOException {
        var request = (HttpURLConnection) service.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
        request.setReadTimeout((int) TIMEOUT.toMillis());
        request.setRequestProperty("Authorization", "Bearer " + token);
        return request;
    }

    /// Throws if the status is 400 or higher.
    private static void await(HttpURLConnection request) throws IOException {
        try (InputStream body = request.getInputStream()) {
            body.transferTo(OutputStream.nullOutputStream());
        }
    }
}
