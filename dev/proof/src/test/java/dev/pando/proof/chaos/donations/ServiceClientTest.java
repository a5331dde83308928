package dev.pando.proof.chaos.donations;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.pando.proof.chaos.donations.ServiceClient.Answer;
import dev.pando.proof.chaos.testbed.InjectedBug;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Against a service that answers each donation with 201, and all else with 503.
@Tag("slow")
final class ServiceClientTest {

    private static final Gift GIFT = new Gift(5, Gift.Kind.PLAIN, "EUR", new BigDecimal("12.50"));

    private final List<String> keys = new CopyOnWriteArrayList<>();

    @SuppressWarnings("NullAway.Init") // set before each test
    private HttpServer service;

    @BeforeEach
    void start() throws IOException {
        service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/", exchange -> {
            try (exchange) {
                boolean isDonation = exchange.getRequestMethod().equals("POST");
                keys.add(String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key")));
                byte[] body = isDonation
                        ? exchange.getRequestBody().readAllBytes()
                        : "later".getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders()
                        .add(isDonation ? "Location" : "Retry-After", isDonation ? "/donations/x" : "2");
                exchange.sendResponseHeaders(isDonation ? 201 : 503, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        service.start();
    }

    @AfterEach
    void stop() {
        service.stop(0);
    }

    private String node() {
        return "127.0.0.1:" + service.getAddress().getPort();
    }

    private Answer give(InjectedBug bug) throws InterruptedException {
        return new ServiceClient(bug).give(node(), "token", GIFT, Errand.GIVE);
    }

    @Test
    void aDonationIsSentAgainUnderTheSameKey() throws InterruptedException {
        Answer first = give(InjectedBug.NONE);

        assertThat(first.status()).isEqualTo(201);
        assertThat(first.shown()).contains("EUR 12.50");
        assertThat(first.location()).contains("/donations/x");
        assertThat(give(InjectedBug.NONE)).isEqualTo(first);
        assertThat(keys).hasSize(2).containsOnly("gift-5");
    }

    @Test
    void anAnswerMaySayWhenToComeAgain() throws InterruptedException {
        Answer answer = new ServiceClient(InjectedBug.NONE).get(node(), "token", "/totals");

        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.retryAfter()).contains(2);
        assertThat(answer.shown()).isEmpty();
    }

    @Test
    void requestToAStoppedServiceGetsNoAnswer() throws InterruptedException {
        stop();

        assertThat(give(InjectedBug.NONE)).isEqualTo(Answer.NONE);
    }

    @Test
    void aServiceThatForgetsKeysSeesAnotherOneEachTime() throws InterruptedException {
        give(InjectedBug.FORGET_KEY);
        give(InjectedBug.FORGET_KEY);

        assertThat(keys).doesNotHaveDuplicates().hasSize(2);
    }

    @Test
    void aServiceThatAnswersEarlyDoesSoEvenWhenItIsGone() throws InterruptedException {
        stop();

        assertThat(give(InjectedBug.ANSWER_EARLY).status()).isEqualTo(201);
    }
}
