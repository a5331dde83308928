package dev.pando.proof.pods;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.UUID;

/// Calls the API of the auction example. It repeats no request.
final class AuctionClient implements AutoCloseable {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /// Deposits one cent, and returns the balance.
    long deposit(String address, String user) throws IOException, InterruptedException {
        return Long.parseLong(post(address, "/deposits?name=" + user, "{\"cents\": 1}", 200));
    }

    /// Returns the body of the response, which must have the given status.
    String post(String address, String path, String json, int status) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + ":8080" + path))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", request, response.body()).isEqualTo(status);
        return response.body();
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
