package dev.pando.entities.internal;

import dev.pando.entities.internal.ShardProtocol.RequestId;
import dev.pando.sql.internal.entities.Key;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// Numbers the requests of one node, and knows for each entity which ones are open. See [Header]. Thread-safe.
final class OpenRequests {

    private final long caller;
    private final AtomicLong next;
    private final ConcurrentHashMap<Key, TreeSet<Long>> open = new ConcurrentHashMap<>();

    OpenRequests(long caller, long firstNumber) {
        this.caller = caller;
        this.next = new AtomicLong(firstNumber);
    }

    /// Reserves consecutive numbers. That happens under the entity's lock, so that no request with a lower number
    /// than `lowestOpen` can follow.
    RequestId open(Key key, int count) {
        RequestId[] id = new RequestId[1];
        open.compute(key, (_, known) -> {
            TreeSet<Long> numbers = known == null ? new TreeSet<>() : known;
            long number = next.getAndAdd(count);
            numbers.add(number);
            id[0] = new RequestId(caller, number, numbers.first(), false);
            return numbers;
        });
        return id[0];
    }

    void close(Key key, RequestId id) {
        open.computeIfPresent(key, (_, numbers) -> {
            numbers.remove(id.number());
            return numbers.isEmpty() ? null : numbers;
        });
    }

    /// Gives no further request a number below this one.
    void skipTo(long number) {
        next.accumulateAndGet(number, Math::max);
    }
}
