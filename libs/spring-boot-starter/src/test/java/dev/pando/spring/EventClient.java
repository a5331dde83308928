package dev.pando.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pando.tools.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Iterator;
import java.util.stream.Stream;

/// Reads server-sent events, as a browser's tab does.
final class EventClient implements AutoCloseable {

    /// A shutdown ends streams and presences only after its other steps, which take long on a busy machine.
    private static final Duration DEADLINE = Duration.ofSeconds(45);

    private final HttpResponse<Stream<String>> response;
    private volatile String text = "";
    private volatile boolean ended;

    private EventClient(HttpResponse<Stream<String>> response) {
        this.response = response;
    }

    static EventClient open(HttpRequest.Builder request) throws IOException, InterruptedException {
        EventClient client = new EventClient(
                Instance.HTTP.send(request.header("Accept", "text/event-stream").build(), BodyHandlers.ofLines()));
        // Taken here, because a test may close the stream before the reader has started.
        Iterator<String> lines = client.response.body().iterator();
        Thread.startVirtualThread(() -> client.read(lines));
        return client;
    }

    private void read(Iterator<String> lines) {
        StringBuilder all = new StringBuilder();
        try {
            lines.forEachRemaining(line -> text = all.append(line).append('\n').toString());
            ended = true;
        } catch (UncheckedIOException e) {
            text = all.append(e).toString();
        }
    }

    int status() {
        return response.statusCode();
    }

    String text() {
        return text;
    }

    void awaitText(String part) {
        Poll.eventually(DEADLINE, () -> assertThat(text()).contains(part));
    }

    /// Fails if the connection breaks instead.
    void awaitEnd() {
        Poll.until("the stream ends", DEADLINE, () -> ended);
    }

    @Override
    public void close() {
        response.body().close();
    }
}
