package dev.pando.entities.internal.base;

import dev.pando.sql.internal.entities.Key;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/// The entities of one node that do not work, for its health checks. Thread-safe.
public final class Problems {

    private static final int ENTITIES_PER_TYPE_MAX = 1000;

    public enum Type {
        HUNG,
        OVERLOADED,
        FAILING,
        UNREADABLE,
        EXHAUSTED,
        POSTPONED
    }

    private record Problem(String detail, long endNanos) {}

    private final LongSupplier nanos;

    /// In the order of their last reports.
    private final Map<Type, SequencedMap<Key, Problem>> byType = new EnumMap<>(Type.class);

    Problems(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /// Adds or renews a problem, and returns whether it is new.
    ///
    /// @param detail continues a sentence that begins with the entity
    /// @param lifetime after which the problem ends unless it is renewed
    public synchronized boolean report(Type type, Key entity, String detail, Duration lifetime) {
        long now = nanos.getAsLong();
        SequencedMap<Key, Problem> problems = of(type);
        Problem former = problems.putLast(entity, new Problem(detail, now + lifetime.toNanos()));
        if (problems.size() > ENTITIES_PER_TYPE_MAX) {
            problems.pollFirstEntry();
        }
        return former == null || now - former.endNanos() >= 0;
    }

    public synchronized void clear(Type type, Key entity) {
        of(type).remove(entity);
    }

    /// A sentence for each entity, in alphabetical order.
    public synchronized List<String> describe(Type type) {
        long now = nanos.getAsLong();
        of(type).values().removeIf(problem -> now - problem.endNanos() >= 0);
        return of(type).entrySet().stream()
                .map(problem -> problem.getKey() + " " + problem.getValue().detail())
                .sorted()
                .toList();
    }

    private SequencedMap<Key, Problem> of(Type type) {
        return byType.computeIfAbsent(type, _ -> new LinkedHashMap<>());
    }
}
