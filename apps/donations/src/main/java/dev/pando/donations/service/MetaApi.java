package dev.pando.donations.service;

import dev.pando.observer.http.Probes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// What says how the node is, and what it can do. Anyone may read it.
final class MetaApi {

    private static final int OK = 200;

    private final Probes probes;
    private final String description = description();

    MetaApi(Probes probes) {
        this.probes = probes;
    }

    List<Operation> operations() {
        return List.of(
                Operation.open("/live", _ -> probe("alive", probes.notLive())),
                Operation.open("/ready", _ -> probe("ready", probes.notReady())),
                Operation.open("/openapi.json", _ -> new Reply(OK, Reply.JSON, description, new TreeMap<>())));
    }

    private static Reply probe(String good, Optional<String> problem) {
        return Reply.text(problem.isEmpty() ? OK : Problem.UNAVAILABLE, problem.orElse(good))
                .header("Cache-Control", "no-store");
    }

    private static String description() {
        try (InputStream file = MetaApi.class.getResourceAsStream("openapi.json")) {
            if (file == null) {
                throw new IllegalStateException("openapi.json is missing in the jar");
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
