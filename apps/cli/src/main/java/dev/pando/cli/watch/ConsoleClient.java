package dev.pando.cli.watch;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.pando.cli.Json;
import dev.pando.cli.UsageException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/// Asks the console of a node.
final class ConsoleClient implements AutoCloseable {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(REQUEST_TIMEOUT)
            .build();
    private final URI url;
    private final Optional<String> token;

    /// One of the server's events.
    ///
    /// @param name `cluster`, `children` or `event`
    record News(String name, JsonNode data) {}

    ConsoleClient(URI url, Optional<String> token) {
        this.url = url;
        this.token = token;
    }

    /// @throws UsageException if there is no answer, with what to do
    JsonNode get(String path) throws InterruptedException {
        HttpResponse<String> answer = send(request(path).timeout(REQUEST_TIMEOUT), BodyHandlers.ofString());
        if (answer.statusCode() != OK) {
            throw refused(answer.statusCode(), answer.body());
        }
        return parsed(answer.body());
    }

    /// Reads the stream of updates.
    ///
    /// @param after the id of the last event that is known; empty to get all that the node remembers
    /// @param reader returns whether it wants more
    /// @return `false` if the server has ended it first
    /// @throws UsageException if there is no answer, with what to do
    boolean follow(String after, Predicate<News> reader) throws InterruptedException {
        HttpRequest.Builder request = request("live");
        if (!after.isEmpty()) {
            request.header("Last-Event-ID", after);
        }
        HttpResponse<InputStream> answer = send(request, BodyHandlers.ofInputStream());
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8))) {
            if (answer.statusCode() != OK) {
                throw refused(answer.statusCode(), String.valueOf(lines.readLine()));
            }
            String name = "";
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("event: ")) {
                    name = line.substring("event: ".length());
                } else if (line.startsWith("data: ")
                        && !reader.test(new News(name, parsed(line.substring("data: ".length()))))) {
                    return true;
                }
            }
        } catch (IOException e) {
            // The node has gone, as if it had ended the answer.
        }
        return false;
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url.resolve(path));
        token.ifPresent(word -> request.header("Authorization", "Bearer " + word));
        return request;
    }

    private <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> reader)
            throws InterruptedException {
        try {
            return http.send(request.build(), reader);
        } catch (IOException e) {
            throw new UsageException(
                    url.getAuthority() + " cannot be reached (" + e.getClass().getSimpleName()
                            + "). Start a node with --http there, or pass another HOST:PORT",
                    e);
        }
    }

    private UsageException refused(int status, String body) {
        if (status == UNAUTHORIZED) {
            return new UsageException(url.getAuthority()
                    + (token.isPresent()
                            ? " does not know this token"
                            : " needs a token. Set PANDO_TOKEN, or pass --token TOKEN"));
        }
        String why = parsed(body).path("error").asText("there is no console (HTTP status " + status + ")");
        return new UsageException(url.getAuthority() + ": " + why);
    }

    private static JsonNode parsed(String text) {
        try {
            return Json.mapper().readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
        http.close();
    }
}
