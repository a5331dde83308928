package dev.pando.donations.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.pando.donations.service.TestService.Answer;
import dev.pando.observer.http.Tokens;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What is too much is refused at once, and the same request succeeds when there is room.
@Timeout(60)
@Tag("slow")
class LimitsTest {

    private static final ServiceLimits LIMITS = ServiceLimits.standard();

    @Test
    void aBodyThatIsTooLargeIsRefusedWithoutReadingIt() throws Exception {
        try (TestService service = TestService.start(Tokens.none(), LIMITS.bodyBytes(200))) {
            assertThat(service.donate("key", TestService.json("donor", "\"" + "a".repeat(200) + "\""))
                            .status())
                    .isEqualTo(413);
            assertThat(raw(service, "Content-Length: 1000000000\r\n\r\n")).startsWith("HTTP/1.1 413 ");
            assertThat(raw(service, "Transfer-Encoding: chunked\r\n\r\n3fffffff\r\n" + "a".repeat(201)))
                    .startsWith("HTTP/1.1 413 ");
            assertThat(service.rows()).isZero();
            assertThat(service.donate("key", TestService.json()).status()).isEqualTo(201);
        }
    }

    /// Everything that the server sends until it closes the connection.
    private static String raw(TestService service, String rest) throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), service.service.port())) {
            socket.setSoTimeout((int) TestService.LIMIT.toMillis());
            OutputStream out = socket.getOutputStream();
            out.write(request(rest));
            out.flush();
            try (InputStream in = socket.getInputStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }

    private static byte[] request(String rest) {
        String begin = """
            POST /donations HTTP/1.1
            Host: localhost
            Content-Type: application/json
            Idempotency-Key: raw
            """;
        return (begin.replace("\n", "\r\n") + rest).getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void theRateLimitRefillsOverTime() {
        RateLimit rate = new RateLimit(2);
        long second = TimeUnit.SECONDS.toNanos(1);
        for (int i = 0; i < 4; i++) {
            assertThat(rate.admits("website", 0)).isTrue();
        }
        assertThat(rate.admits("website", 0)).isFalse();
        assertThat(rate.admits("office", 0)).isTrue();
        assertThat(rate.admits("website", second / 2)).isTrue();
        assertThat(rate.admits("website", second / 2)).isFalse();
        assertThat(rate.admits("website", 100 * second)).isTrue();
    }

    @Test
    void tooManyRequestsGet429() throws Exception {
        try (TestService service = TestService.start(Tokens.none(), LIMITS.perSecond(1))) {
            Answer answer = service.get("/donations/none");
            while (answer.status() == 404) {
                answer = service.get("/donations/none");
            }
            assertThat(answer.status()).isEqualTo(429);
            assertThat(answer.header("Retry-After")).isEqualTo("1");
            assertThat(service.get("/live").status()).isEqualTo(200);
        }
    }

    @Test
    void aSlowClientIsDisconnected() throws Exception {
        try (TestService service = TestService.start(Tokens.none(), LIMITS.request(Duration.ofMillis(100)))) {
            assertThat(raw(service, "Content-Length: 10\r\n\r\n{")).isEmpty();
        }
    }

    @Test
    void theRequestTimeoutCoversHeadersThatTrickleIn() throws Exception {
        try (TestService service = TestService.start(Tokens.none(), LIMITS.request(Duration.ofMillis(100)));
                Socket slow = service.connect()) {
            assertThat(service.exchange("")).isEmpty();
            assertThat(service.exchange("GET /li")).isEmpty();
            assertThat(service.exchange("GET /live HTTP/1.1\r\nHost: localhost\r\n\r\nGET /live HTTP/1.1\r\nHo"))
                    .containsOnlyOnce("HTTP/1.1 ");

            slow.setSoTimeout(1);
            assertThat(slow.getInputStream().read()).isEqualTo(-1);
            try (Socket trickle = service.connect()) {
                OutputStream out = trickle.getOutputStream();
                out.write(request("X-Slow: "));
                assertThatIOException().isThrownBy(() -> {
                    for (int i = 0; i < 1_000; i++) {
                        out.write('a');
                        Thread.sleep(10);
                    }
                });
            }
        }
    }

    @Test
    void probesAnswerWhenAllConnectionsAreTaken() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try (TestService service = TestService.start(Tokens.none(), LIMITS.request(Duration.ofMinutes(5)))) {
            for (int i = 0; i < Connections.ACCEPTED_MAX; i++) {
                idle.add(service.connect());
                idle.getLast().getOutputStream().write(i % 2 == 0 ? new byte[0] : request("X-Slow: "));
            }

            assertThat(service.get("/live").status()).isEqualTo(200);
            assertThat(service.donate("key", TestService.json()).status()).isEqualTo(201);
            assertThat(idle.getFirst().getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    @Test
    void beyondTheConcurrencyLimitClientsGetRetryAfter() throws Exception {
        ServiceLimits one = LIMITS.concurrent(1);
        try (TestService service = TestService.start(Tokens.none(), one);
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
                Socket first = new Socket(InetAddress.getLoopbackAddress(), service.service.port());
                Socket second = new Socket(InetAddress.getLoopbackAddress(), service.service.port())) {
            // When one of two slow requests is refused, the other one has the room.
            CompletionService<String> answers = new ExecutorCompletionService<>(clients);
            for (Socket slow : List.of(first, second)) {
                slow.getOutputStream().write(request("Content-Length: 10\r\n\r\n{"));
                var _ = answers.submit(() -> new BufferedReader(
                                new InputStreamReader(slow.getInputStream(), StandardCharsets.US_ASCII))
                        .readLine());
            }
            assertThat(answers.take().get()).startsWith("HTTP/1.1 503 ");

            Answer refused = service.get("/donations/none");

            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.header("Retry-After")).isEqualTo("1");
            assertThat(service.get("/live").status()).isEqualTo(200);
        }
    }
}
