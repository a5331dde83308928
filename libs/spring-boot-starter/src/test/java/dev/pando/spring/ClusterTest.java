package dev.pando.spring;

import static dev.pando.spring.Instance.as;
import static dev.pando.spring.Instance.send;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.shop.Reports;
import dev.pando.shop.ShopController;
import dev.pando.tools.Poll;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One scenario, because each instance takes seconds to start.
@Tag("slow")
final class ClusterTest {

    /// A stream that delayed the shutdown would do so for longer than any wait of the test.
    private static final String[] PROPERTIES = {
        "shop.report=500ms",
        "spring.lifecycle.timeout-per-shutdown-phase=2m",
        "server.servlet.context-path=/shop",
        "management.endpoints.web.exposure.include=pando"
    };

    @Test
    void instancesFormAClusterHandOverAfterDrainingAndEndWithTheirTree(@TempDir Path folder) throws Exception {
        try (Instance one = Instance.start(Instance.sqlite(folder), PROPERTIES);
                Instance two = Instance.start(Instance.sqlite(folder), PROPERTIES);
                EventClient staying = EventClient.open(two.request("/shop/watch/ada/stays"));
                EventClient leaving = EventClient.open(one.request("/shop/watch/ada/leaves"));
                EventClient console = EventClient.open(as("ada", one.request("/shop/actuator/pando/api/live")));
                Socket asleep = new Socket()) {
            assertThat(send(one.request("/shop/add/ada/1")).body()).isEqualTo("1");
            assertThat(send(two.request("/shop/add/ada/1")).body()).isEqualTo("2");
            leaving.awaitText("event:sum\ndata: {\"value\":2}");
            staying.awaitText("\"leaves\":\"here\"");
            console.awaitText("event: cluster");
            var action = as("ada", one.request("/shop/actuator/pando/api/actions/redistribute"))
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString("{}"));
            assertThat(send(action).statusCode())
                    .as("the console only reads by default")
                    .isEqualTo(403);

            stall(one, asleep);

            ShopController controller = one.bean(ShopController.class);
            var slow = Instance.HTTP.sendAsync(one.request("/shop/slow/ada").build(), BodyHandlers.ofString());
            Poll.until(controller.gate::hasQueuedThreads);
            CompletableFuture<Void> closed = CompletableFuture.runAsync(one::close, Thread::startVirtualThread);
            leaving.awaitEnd();
            console.awaitEnd();
            staying.awaitText("\"left\":{\"leaves\"");
            controller.gate.release();

            assertThat(slow.get(30, SECONDS).body()).isEqualTo("3");
            closed.get(30, SECONDS);
            assertThat(send(two.request("/shop/add/ada/1")).body()).isEqualTo("4");

            Reports reports = two.bean(Reports.class);
            int before = reports.written().size();
            Poll.until(() -> reports.written().size() > before);
            assertThat(reports.written()).doesNotHaveDuplicates();

            send(two.request("/shop/blow"));
            staying.awaitEnd();
            Poll.until(() -> !two.context().isActive());
        }
    }

    /// Opens a stream whose client never reads, and fills its socket.
    private static void stall(Instance shop, Socket client) throws IOException {
        URI uri = shop.request("/shop/text/flood").build().uri();
        client.setReceiveBufferSize(1_024);
        client.connect(new InetSocketAddress(uri.getHost(), uri.getPort()));
        client.getOutputStream().write(("GET " + uri.getPath() + " HTTP/1.1\r\nHost: shop\r\n\r\n").getBytes(US_ASCII));
        Poll.until(() -> client.getInputStream().available() > 0);
        int headers = client.getInputStream().available();
        for (int megabytes = 0; megabytes < 12; megabytes++) {
            shop.pando().topic("flood", String.class).publish("x".repeat(1 << 20));
        }
        Poll.until(() -> client.getInputStream().available() > headers);
    }
}
