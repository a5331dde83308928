package dev.pando.entities.internal;

import dev.pando.core.From;
import dev.pando.entities.internal.ShardProtocol.Answer;
import dev.pando.entities.internal.ShardProtocol.Invoke;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// An entity in memory. It has a process only during a [Turn].
final class Activation {

    private static final int TURN_REQUESTS_MAX = 512;

    record Queued(Invoke invoke, From<Answer> from, long deadlineNanos) {}

    final Kind kind;
    final Key key;

    // The last commit. While a turn runs, only that turn uses these fields.

    /// The serialized state, or the state itself for an in-memory entity; null if the entity does not exist.
    @Nullable
    Object state;

    byte[] header = Header.EMPTY;

    /// The token under which the state was read or written; 0 if it is not loaded.
    long token;

    /// The answers of an in-memory entity by idempotency key, oldest first.
    @Nullable
    SequencedMap<String, Changes.Answer> answers;

    /// How long it may stay idle; 0 to keep it for ever.
    long idleNanos;

    // Only the shard uses these fields.

    private @Nullable ArrayDeque<Queued> queue;
    boolean woken;
    boolean running;
    long lastUsedNanos;

    Activation(Kind kind, Key key) {
        this.kind = kind;
        // The kind's own name, so that not every key keeps a copy.
        this.key = new Key(key.shard(), kind.name, key.id());
    }

    void add(Queued request) {
        if (queue == null) {
            queue = new ArrayDeque<>(2);
        }
        queue.add(request);
    }

    int queued() {
        return queue == null ? 0 : queue.size();
    }

    boolean hasWork() {
        return woken || queue != null;
    }

    /// Removes the requests for one turn.
    List<Queued> takeRequests() {
        List<Queued> taken = new ArrayList<>(Math.min(queued(), TURN_REQUESTS_MAX));
        while (queue != null && taken.size() < TURN_REQUESTS_MAX) {
            taken.add(queue.remove());
            queue = queue.isEmpty() ? null : queue;
        }
        return taken;
    }

    /// Forgets the last commit.
    void unload() {
        state = null;
        header = Header.EMPTY;
        token = 0;
        answers = null;
    }
}
