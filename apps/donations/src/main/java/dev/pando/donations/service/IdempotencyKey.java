package dev.pando.donations.service;

import dev.pando.donations.ClientKey;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;

/// Reads the `Idempotency-Key` header, which a client repeats when it retries a request.
final class IdempotencyKey {

    private static final HeaderName HEADER = HeaderNames.create("Idempotency-Key");

    private IdempotencyKey() {}

    /// The key of a request, and its client.
    ///
    /// @throws Problem if there is no key, or it is too long
    static ClientKey of(ServerRequest request) {
        String key = request.headers()
                .first(HEADER)
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .orElseThrow(() -> Problem.field(
                        HEADER.defaultCase(),
                        "is missing; send a header with a new key, such as a UUID, for each donation or refund, and the"
                                + " same key when you send it again"));
        return StrictJson.checked(HEADER.defaultCase(), key, text -> new ClientKey(Gate.clientName(), text));
    }
}
