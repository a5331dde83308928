package dev.pando.entities.internal;

import dev.pando.core.wire.WireException;
import dev.pando.entities.internal.Activation.Queued;
import dev.pando.entities.internal.ShardProtocol.Failure;
import dev.pando.entities.internal.ShardProtocol.Invoke;
import dev.pando.entities.internal.ShardProtocol.Outcome;
import dev.pando.entities.internal.ShardProtocol.Value;
import dev.pando.sql.internal.entities.Changes;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The answers under idempotency keys that one turn needs. A durable entity has them in the database, and an
/// in-memory one in its activation. The stored form is the size of the request, the request, and the answer.
final class IdempotentAnswers {

    private final EntityRuntime runtime;
    private final Activation activation;
    private final Map<String, byte[]> known = new HashMap<>();

    IdempotentAnswers(EntityRuntime runtime, Activation activation) {
        this.runtime = runtime;
        this.activation = activation;
    }

    List<String> keysToLoad(List<Queued> requests) {
        List<String> keys = new ArrayList<>();
        if (!activation.kind.inMemory) {
            requests.forEach(request -> request.invoke().idempotencyKey().ifPresent(keys::add));
        }
        return keys.size() > 1 ? keys.stream().distinct().toList() : keys;
    }

    void loaded(Map<String, byte[]> answers) {
        known.putAll(answers);
    }

    /// The outcome of a request whose key was used before.
    @Nullable
    Outcome find(Invoke invoke, Object entity) {
        String key = invoke.idempotencyKey().orElse(null);
        byte[] stored = key == null ? null : find(key);
        if (key == null || stored == null) {
            return null;
        }
        int end = Integer.BYTES + ByteBuffer.wrap(stored).getInt();
        if (differ(
                Arrays.copyOfRange(stored, Integer.BYTES, end),
                invoke.requests().getFirst())) {
            return new Failure(
                    true,
                    entity + " has handled another request under the idempotency key '" + StoredText.unescape(key)
                            + "'. Use a new key for each request, and repeat a request unchanged",
                    "");
        }
        return new Value(Arrays.copyOfRange(stored, end, stored.length));
    }

    private byte @Nullable [] find(String key) {
        Changes.Answer kept = activation.answers == null ? null : activation.answers.get(key);
        return kept != null && kept.expires().isAfter(runtime.now()) ? kept.content() : known.get(key);
    }

    /// Another build or another order of a set gives other bytes for the same request.
    private boolean differ(byte[] stored, byte[] request) {
        try {
            return !Arrays.equals(stored, request)
                    && !Payloads.read(runtime.node(), stored).equals(Payloads.read(runtime.node(), request));
        } catch (WireException e) {
            return false;
        }
    }

    void add(Invoke invoke, Value answer, PendingChanges pending) {
        invoke.idempotencyKey().ifPresent(key -> {
            byte[] request = invoke.requests().getFirst();
            byte[] content = ByteBuffer.allocate(Integer.BYTES + request.length + answer.value().length)
                    .putInt(request.length)
                    .put(request)
                    .put(answer.value())
                    .array();
            known.put(key, content);
            Instant expires = runtime.now().plus(runtime.settings().idempotencyRetention);
            pending.answers.add(new Changes.Answer(key, content, expires));
        });
    }

    void committed(List<Changes.Answer> answers) {
        if (!activation.kind.inMemory || answers.isEmpty()) {
            return;
        }
        if (activation.answers == null) {
            activation.answers = new LinkedHashMap<>();
        }
        var kept = activation.answers;
        Instant now = runtime.now();
        while (!kept.isEmpty() && !kept.firstEntry().getValue().expires().isAfter(now)) {
            kept.pollFirstEntry();
        }
        answers.forEach(answer -> kept.putLast(answer.idempotencyKey(), answer));
    }
}
