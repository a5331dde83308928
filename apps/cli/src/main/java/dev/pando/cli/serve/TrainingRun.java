package dev.pando.cli.serve;

import dev.pando.cli.Main;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The training run for the JDK's ahead-of-time cache (JEP 483, 514 and 515), which `build/launch` and the image
/// create. The JVM records the classes that this program loads, and the profiles of its methods.
///
/// It runs `pando serve` as a cluster of one node on 127.0.0.1, with a ledger in a temporary folder, and sends it some
/// donations. It touches none of the user's data.
final class TrainingRun {

    private static final int DONATIONS = 200;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private static final byte[] DONATION = """
        {"donor": "Amina", "amount": "12.50", "currency": "EUR", "region": "eu-west"}
        """.getBytes(StandardCharsets.UTF_8);

    private final URI service;

    private TrainingRun(URI service) {
        this.service = service;
    }

    /// Exits with 0 if the service has recorded all donations and has shut down gracefully.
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
        List<Integer> ports = FreePorts.take(2);
        String http = "127.0.0.1:" + ports.getFirst();
        FutureTask<Integer> serve = new FutureTask<>(() -> Main.execute(
                "serve",
                "--discover",
                "--http=" + http,
                "--listen=127.0.0.1:" + ports.getLast(),
                "--ledger=jdbc:sqlite:" + folder.resolve("ledger.db")));
        Thread thread = Thread.ofPlatform().daemon().name("serve").start(serve);
        try {
            var training = new TrainingRun(URI.create("http://" + http));
            training.awaitReady(thread);
            for (int number = 0; number < DONATIONS; number++) {
                training.donate("key-" + number);
            }
            training.get("/totals");
            training.get("/metrics");
        } finally {
            thread.interrupt();
        }
        return serve.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private void awaitReady(Thread serve) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                get("/ready");
                return;
            } catch (IOException e) {
                if (serve.join(POLL_INTERVAL) || System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
        }
    }

    private void get(String path) throws IOException {
        await(request(path));
    }

    private void donate(String key) throws IOException {
        HttpURLConnection request = request("/donations");
        request.setRequestProperty("Content-Type", "application/json");
        request.setRequestProperty("Idempotency-Key", key);
        request.setDoOutput(true);
        try (OutputStream body = request.getOutputStream()) {
            body.write(DONATION);
        }
        await(request);
    }

    private HttpURLConnection request(String path) throws IOException {
        var request = (HttpURLConnection) service.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
        request.setReadTimeout((int) TIMEOUT.toMillis());
        return request;
    }

    /// Throws if the status is 400 or higher.
    private static void await(HttpURLConnection request) throws IOException {
        try (InputStream body = request.getInputStream()) {
            body.transferTo(OutputStream.nullOutputStream());
        }
    }
}
