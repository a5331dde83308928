package dev.pando.proof.chaos.donations;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.pando.cli.Json;
import dev.pando.cli.Subcommand;
import dev.pando.proof.chaos.donations.ClientLine.Total;
import dev.pando.proof.chaos.donations.ClientLine.Totals;
import dev.pando.proof.chaos.donations.ClientLine.Tried;
import dev.pando.proof.chaos.donations.ServiceClient.Answer;
import dev.pando.proof.chaos.testbed.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;

/// The clients that send donations. Their process runs in a network namespace, where it can reach the nodes. It writes
/// a line of JSON for each request to standard output, and ends when all donations are answered or its standard
/// input ends.
@Command(name = "chaos-clients", hidden = true)
public final class ClientsProgram implements Subcommand, Callable<Integer> {

    /// How many donations are under way at once.
    private static final int CLIENTS = 96;
    /// For how long a client sends a donation again and again.
    private static final long RETRY_TIMEOUT = Duration.ofMinutes(2).toNanos();

    private static final int PAUSE_MILLIS = 50;
    private static final int OK = 200;

    private final ObjectMapper mapper = Json.mapper();
    private final AtomicInteger last = new AtomicInteger();

    /// Sends a request to a node.
    private interface Request {
        Answer to(String node) throws InterruptedException;
    }

    @Override
    public Integer call() throws Exception {
        BufferedReader parent = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        ClientsSettings settings = mapper.readValue(parent.readLine(), ClientsSettings.class);
        Thread.ofPlatform().daemon().start(() -> endWith(parent));
        ServiceClient http = new ServiceClient(settings.bug());
        Pace pace = new Pace(settings.perSecond());
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                String token = settings.givers().get(i % settings.givers().size());
                all.add(clients.submit(() -> {
                    new Client(settings, http, token).giveAll(pace);
                    return token;
                }));
            }
            for (Future<?> client : all) {
                client.get();
            }
        }
        new Client(settings, http, settings.reader()).tellTotals();
        Runtime.getRuntime().halt(0);
        return 0;
    }

    private static void endWith(BufferedReader parent) {
        try {
            while (parent.readLine() != null) {}
        } catch (IOException e) {
            // So it has ended.
        }
        Runtime.getRuntime().halt(1);
    }

    private void say(ClientLine line) {
        try {
            Program.print(mapper.writeValueAsString(line));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /// One client, which sends one donation after the other.
    private final class Client {

        private final ClientsSettings settings;
        private final ServiceClient http;
        private final String token;

        private Client(ClientsSettings settings, ServiceClient http, String token) {
            this.settings = settings;
            this.http = http;
            this.token = token;
        }

        private void giveAll(Pace pace) throws InterruptedException, ExecutionException {
            for (int number = last.incrementAndGet(); number <= settings.count(); number = last.incrementAndGet()) {
                pace.await();
                give(Gift.of(settings.seed(), number));
            }
        }

        private void give(Gift gift) throws InterruptedException, ExecutionException {
            switch (gift.kind()) {
                case PLAIN, INVALID -> give(gift, Errand.GIVE);
                case AGAIN -> {
                    give(gift, Errand.GIVE);
                    Optional<String> place = give(gift, Errand.GIVE).location();
                    if (place.isPresent()) {
                        settle(gift, Errand.READ, node -> http.get(node, settings.reader(), place.get()));
                    }
                }
                case TWICE -> {
                    try (ExecutorService hands = Executors.newVirtualThreadPerTaskExecutor()) {
                        Future<Answer> other = hands.submit(() -> give(gift, Errand.GIVE));
                        give(gift, Errand.GIVE);
                        other.get();
                    }
                }
                case REUSED -> {
                    if (give(gift, Errand.GIVE).status() != 0) {
                        give(gift, Errand.REUSE);
                    }
                }
            }
        }

        private Answer give(Gift gift, Errand errand) throws InterruptedException {
            return settle(gift, errand, node -> http.give(node, token, gift, errand));
        }

        /// Sends a request until it has a final answer, each time to any of the nodes.
        ///
        /// @return [Answer#NONE] if there was none in time
        private Answer settle(Gift gift, Errand errand, Request request) throws InterruptedException {
            long begun = System.nanoTime();
            while (System.nanoTime() - begun < RETRY_TIMEOUT) {
                int node = ThreadLocalRandom.current().nextInt(settings.nodes().size());
                long sent = System.nanoTime();
                Answer answer = request.to(settings.nodes().get(node));
                Tried tried = new Tried(
                        gift.number(),
                        errand,
                        node + 1,
                        answer.status(),
                        answer.shown(),
                        answer.retryAfter().isPresent(),
                        begun,
                        sent,
                        System.nanoTime());
                say(tried);
                if (tried.isFinal()) {
                    return answer;
                }
                pause(answer);
            }
            return Answer.NONE;
        }

        /// Waits for as long as the answer says, or for less: not all clients are patient.
        private static void pause(Answer answer) throws InterruptedException {
            int seconds = answer.retryAfter().orElse(0);
            Thread.sleep(Duration.ofMillis(
                    ThreadLocalRandom.current().nextInt(PAUSE_MILLIS, 2 * PAUSE_MILLIS + 1_000 * seconds)));
        }

        private void tellTotals() throws InterruptedException {
            long begun = System.nanoTime();
            for (int node = 0; node < settings.nodes().size(); node++) {
                Answer answer = http.get(settings.nodes().get(node), token, "/totals");
                while (answer.status() != OK && System.nanoTime() - begun < RETRY_TIMEOUT) {
                    pause(answer);
                    answer = http.get(settings.nodes().get(node), token, "/totals");
                }
                if (answer.status() == OK) {
                    say(new Totals(node + 1, totals(answer.body().orElseThrow())));
                }
            }
        }

        /// The service reports totals by currency, region and source.
        private static Map<String, Total> totals(JsonNode answer) {
            Map<String, Total> totals = new TreeMap<>();
            for (JsonNode group : answer.get("totals")) {
                totals.merge(
                        group.get("currency").asText(),
                        new Total(
                                group.get("donations").asLong(),
                                new BigDecimal(group.get("amount").asText())),
                        Total::plus);
            }
            return totals;
        }
    }
}
