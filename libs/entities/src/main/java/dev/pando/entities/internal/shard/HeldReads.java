package dev.pando.entities.internal.shard;

import dev.pando.core.Notice;
import dev.pando.core.Self;
import dev.pando.entities.internal.turn.RequestQueue.Request;
import dev.pando.sql.internal.entities.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The reads of `await` that one shard holds until their entities change. They take no place in an entity's queue,
/// and do not keep it in memory. Only the shard's process uses this.
final class HeldReads {

    /// The time of a read is up.
    record Timeout(Key entity, long number) implements Notice {}

    private record Held(Request request, Self.Timer timer) {}

    private static final class Reads {
        final Map<Long, Held> byNumber = new LinkedHashMap<>();

        /// The version that all of them have seen; 0 if that is not known.
        long commonVersion;
    }

    private final Map<Key, Reads> byEntity = new LinkedHashMap<>();
    private long lastNumber;

    void hold(Request request) {
        Key entity = request.invoke().key();
        var timer = Self.sendAfter(Duration.ofNanos(request.invoke().holdNanos()), new Timeout(entity, ++lastNumber));
        Reads reads = byEntity.computeIfAbsent(entity, _ -> new Reads());
        reads.byNumber.put(lastNumber, new Held(request, timer));
        if (reads.commonVersion != request.invoke().seenVersion()) {
            reads.commonVersion = 0;
        }
    }

    List<Request> release(Timeout timeout) {
        return release(timeout.entity(), List.of(timeout.number()));
    }

    /// Removes the reads that have seen another version than this.
    List<Request> releaseOutdated(Key entity, long version) {
        Reads reads = byEntity.get(entity);
        if (reads == null || (version != 0 && reads.commonVersion == version)) {
            return List.of();
        }
        reads.commonVersion = version;
        return release(
                entity,
                reads.byNumber.entrySet().stream()
                        .filter(read -> read.getValue().request().invoke().seenVersion() != version)
                        .map(Map.Entry::getKey)
                        .toList());
    }

    List<Request> releaseAll() {
        return List.copyOf(byEntity.keySet()).stream()
                .flatMap(entity -> releaseOutdated(entity, 0).stream())
                .toList();
    }

    private List<Request> release(Key entity, List<Long> numbers) {
        List<Request> released = new ArrayList<>();
        byEntity.computeIfPresent(entity, (_, reads) -> {
            for (long number : numbers) {
                if (reads.byNumber.remove(number) instanceof Held(Request request, Self.Timer timer)) {
                    var _ = timer.cancel();
                    released.add(request);
                }
            }
            return reads.byNumber.isEmpty() ? null : reads;
        });
        return released;
    }
}
