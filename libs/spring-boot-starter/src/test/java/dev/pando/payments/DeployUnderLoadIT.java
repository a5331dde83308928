package dev.pando.payments;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.testkit.FreePorts;
import dev.pando.tools.Command;
import dev.pando.tools.LoggedProgram;
import dev.pando.tools.Poll;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Replaces the JVM of [Payments] twice, with a SIGTERM, while each customer always has a request open.
@Tag("thorough")
final class DeployUnderLoadIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int CUSTOMERS = 12;
    private static final int DEPLOYS = 2;

    private record Jvm(LoggedProgram program, int port) {}

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Jvm> jvms = new ArrayList<>();
    /// The port to which the load balancer sends new requests.
    private final AtomicInteger serving = new AtomicInteger();
    private final AtomicInteger payments = new AtomicInteger();
    private volatile boolean isOver;

    @AfterEach
    void kill() {
        clients.shutdownNow();
        http.shutdownNow();
        jvms.forEach(jvm -> jvm.program().close());
    }

    @Test
    @Timeout(900)
    void eachEffectHappensOnceAndNoRequestFails() throws Exception {
        serving.set(start(1).port());
        List<Future<Void>> customers = IntStream.range(0, CUSTOMERS)
                .mapToObj(customer -> clients.<Void>submit(() -> {
                    pay(customer);
                    return null;
                }))
                .toList();

        for (int deploy = 0; deploy < DEPLOYS; deploy++) {
            Process old = jvms.getLast().program().process();
            serving.set(start(2).port());
            // A request that is still on its way to the old instance would find the port closed.
            List<String> sent = expected("charge");
            Poll.until("the requests have arrived", TIMEOUT, () -> effects().containsAll(sent));
            old.destroy();
            assertThat(old.waitFor(TIMEOUT)).isTrue();
        }
        isOver = true;
        for (Future<Void> customer : customers) {
            customer.get();
        }

        List<String> expected = expected("charge", "booking", "mail");
        Poll.until("the jobs have run; see " + folder, TIMEOUT, () -> effects().containsAll(expected));
        assertThat(effects()).hasSizeGreaterThan(10 * CUSTOMERS).doesNotHaveDuplicates();
    }

    /// The numbers of the payments show that the customer's state stays. Half of the customers wait for replies that
    /// outlive a move.
    private void pay(int customer) throws IOException, InterruptedException {
        int millis = customer % 2 == 0 ? 100 : 8_000 + 300 * customer;
        for (int number = 0; !isOver; number++) {
            String path = "/pay/c" + customer + "/" + payments.getAndIncrement() + "/" + millis;
            assertThat(get(serving.get(), path)).as("%s; see %s", path, folder).isEqualTo(String.valueOf(number));
        }
    }

    private List<String> expected(String... kinds) {
        return IntStream.range(0, payments.get())
                .boxed()
                .flatMap(payment -> Stream.of(kinds).map(kind -> Payments.EFFECT + kind + " " + payment))
                .toList();
    }

    private List<String> effects() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Jvm jvm : jvms) {
            lines.addAll(jvm.program().lines());
        }
        return lines.stream().filter(line -> line.startsWith(Payments.EFFECT)).toList();
    }

    private Jvm start(int members) throws IOException {
        int port = FreePorts.take(1).getFirst();
        List<String> arguments = List.of(
                "--server.port=" + port,
                "--spring.datasource.url=jdbc:sqlite:" + folder.resolve("payments.db"),
                "--pando.supervise-beans=true",
                "--logging.level.root=info");
        Jvm jvm = new Jvm(
                LoggedProgram.start(
                        folder, "payments-" + jvms.size(), List.of(), Command.CLASS_PATH, Payments.class, arguments),
                port);
        jvms.add(jvm);
        Poll.until("it has joined; see " + jvm.program().log(), TIMEOUT, () -> {
            assertThat(jvm.program().process().isAlive())
                    .as("%s runs", jvm.program().log())
                    .isTrue();
            try {
                return get(port, "/members").equals(String.valueOf(members));
            } catch (ConnectException _) {
                return false;
            }
        });
        return jvm;
    }

    private String get(int port, String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(TIMEOUT);
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
}
