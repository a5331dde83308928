package dev.pando.donations.service;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.Status;
import java.util.SortedMap;
import java.util.TreeMap;

/// An answer to a request.
///
/// @param headers besides the content type
record Reply(int status, String type, String body, SortedMap<String, String> headers) {

    static final String JSON = "application/json";

    private static final int OK = 200;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    static Reply ok(ObjectNode body) {
        return json(OK, body);
    }

    static Reply json(int status, ObjectNode body) {
        return new Reply(status, JSON, text(body), new TreeMap<>());
    }

    static Reply text(int status, String text) {
        return new Reply(status, "text/plain; charset=utf-8", text + "\n", new TreeMap<>());
    }

    static Reply of(Problem problem) {
        ObjectNode body = object().put("title", Status.create(problem.status()).reasonPhrase())
                .put("status", problem.status())
                .put("detail", problem.detail());
        problem.field().ifPresent(field -> body.put("field", field));
        Reply reply = new Reply(problem.status(), "application/problem+json", text(body), new TreeMap<>());
        return problem.retryAfter()
                .map(time -> reply.header("Retry-After", String.valueOf(time.toSeconds())))
                .orElse(reply);
    }

    static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    Reply header(String name, String value) {
        SortedMap<String, String> more = new TreeMap<>(headers);
        more.put(name, value);
        return new Reply(status, type, body, more);
    }

    private static String text(ObjectNode body) {
        try {
            return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(body) + "\n";
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of JSON can be written", e);
        }
    }
}
