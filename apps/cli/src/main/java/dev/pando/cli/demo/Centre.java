package dev.pando.cli.demo;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.pando.donations.Donation;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/// A donation centre as its donors see it: a node of `pando serve` that they reach over HTTP, also during a
/// partition.
final class Centre implements AutoCloseable {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration SCRAPE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
    private static final int WAITING_MAX = 4;
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final int ACCEPTED = 202;

    private final String city;
    private final NodeProcess process;
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final ExecutorService donors = Executors.newVirtualThreadPerTaskExecutor();
    private final Queue<Donation> receipts = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger recorded = new AtomicInteger();
    private final AtomicInteger journaled = new AtomicInteger();
    private Meters meters = new Meters(false, 0, 0);

    /// The node's own view, from `/metrics`.
    ///
    /// @param pending donations in its journal
    record Meters(boolean ready, int peers, int pending) {

        static Meters parse(String metrics) {
            return new Meters(
                    value(metrics, "pando_ready") == 1,
                    Math.max(0, value(metrics, "pando_cluster_members") - 1),
                    value(metrics, "pando_donations_pending"));
        }

        private static int value(String metrics, String meter) {
            return metrics.lines()
                    .filter(line -> line.startsWith(meter + "{") || line.startsWith(meter + " "))
                    .mapToInt(line -> (int) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        }
    }

    /// @param recorded donations that were answered with 200 or 201 so far
    /// @param journaled donations that were answered with 202 so far
    /// @param waiting donations without such an answer yet
    record State(String city, Meters meters, int recorded, int journaled, int waiting) {

        int taken() {
            return recorded + journaled;
        }
    }

    Centre(String city, NodeProcess process) {
        this.city = city;
        this.process = process;
    }

    String city() {
        return city;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + process.http() + "/");
    }

    /// The donations that the centre has answered with 2xx. The id of each is its idempotency key.
    List<Donation> receipts() {
        return List.copyOf(receipts);
    }

    /// Has the meters of an earlier call if the node does not answer.
    State state() throws InterruptedException {
        send(HttpRequest.newBuilder(address().resolve("metrics"))
                        .timeout(SCRAPE_TIMEOUT)
                        .build())
                .filter(response -> response.statusCode() == OK)
                .ifPresent(response -> meters = Meters.parse(response.body()));
        return new State(city, meters, recorded.get(), journaled.get(), waiting.get());
    }

    /// Lets a donor give in the background, unless the queue is full. So a slow machine gets fewer donors.
    void admit(Donation donation) {
        if (waiting.get() < WAITING_MAX) {
            waiting.incrementAndGet();
            donors.execute(() -> give(donation));
        }
    }

    /// Retries with the same idempotency key until the centre takes the donation.
    private void give(Donation donation) {
        try {
            while (!offer(donation)) {
                Thread.sleep(RETRY_INTERVAL);
            }
            waiting.decrementAndGet();
        } catch (InterruptedException _) {
            // The demo has ended.
        }
    }

    private boolean offer(Donation donation) throws InterruptedException {
        String body = JsonNodeFactory.instance
                .objectNode()
                .put("donor", donation.donor().name())
                .put("amount", donation.amount().getAmount().toPlainString())
                .put("currency", donation.amount().getCurrencyUnit().getCode())
                .put("region", donation.region())
                .toString();
        int status = send(HttpRequest.newBuilder(address().resolve("donations"))
                        .timeout(REQUEST_TIMEOUT)
                        .header("Content-Type", "application/json")
                        .header("Idempotency-Key", donation.id())
                        .POST(BodyPublishers.ofString(body))
                        .build())
                .map(HttpResponse::statusCode)
                .orElse(0);
        if (status != OK && status != CREATED && status != ACCEPTED) {
            return false;
        }
        receipts.add(donation);
        (status == ACCEPTED ? journaled : recorded).incrementAndGet();
        return true;
    }

    private Optional<HttpResponse<String>> send(HttpRequest request) throws InterruptedException {
        try {
            return Optional.of(http.send(request, BodyHandlers.ofString()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        donors.shutdownNow();
        http.shutdownNow();
        process.close();
    }
}
