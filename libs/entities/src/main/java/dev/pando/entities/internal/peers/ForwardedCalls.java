package dev.pando.entities.internal.peers;

import dev.pando.core.From;
import dev.pando.entities.internal.base.ShardProtocol.Answer;
import dev.pando.entities.internal.base.ShardProtocol.Invoke;
import dev.pando.entities.internal.base.ShardProtocol.Unavailable;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/// The calls that this node has forwarded through the database, until they have an answer or time out.
final class ForwardedCalls {

    private record Call(Holder holder, int shard, From<Answer> from, long startNanos, long timeoutNanos) {}

    private final DatabaseRelay relay;
    private final Map<Long, Call> calls = new LinkedHashMap<>();
    private long nextNumber;

    /// @param firstNumber random, so that no reply to an earlier instance matches a call of this one
    ForwardedCalls(DatabaseRelay relay, long firstNumber) {
        this.relay = relay;
        this.nextNumber = firstNumber;
    }

    /// Adds a call, and returns its number.
    long add(Holder holder, Invoke invoke, From<Answer> from, long nowNanos) {
        calls.put(nextNumber, new Call(holder, invoke.key().shard(), from, nowNanos, invoke.timeoutNanos()));
        return nextNumber++;
    }

    boolean isEmpty() {
        return calls.isEmpty();
    }

    void answer(long number, Answer answer) {
        Call call = calls.remove(number);
        if (call != null) {
            if (answer instanceof Unavailable unavailable && !unavailable.overloaded()) {
                relay.forget(call.shard());
            }
            call.from().reply(answer);
        }
    }

    /// Ends the calls to some holders, with an unknown outcome.
    void fail(LongPredicate holders, String cause) {
        List<Long> failed = calls.entrySet().stream()
                .filter(call -> holders.test(call.getValue().holder().id()))
                .map(Map.Entry::getKey)
                .toList();
        failed.forEach(number -> answer(number, new Unavailable(cause, true)));
    }

    /// Forgets the calls that have timed out, and returns the numbers of the others of this age, by holder.
    SortedMap<Long, List<Long>> olderThan(Duration age, long nowNanos) {
        calls.values().removeIf(call -> nowNanos - call.startNanos() >= call.timeoutNanos());
        SortedMap<Long, List<Long>> old = new TreeMap<>();
        calls.forEach((number, call) -> {
            if (nowNanos - call.startNanos() >= age.toNanos()) {
                old.computeIfAbsent(call.holder().id(), _ -> new ArrayList<>()).add(number);
            }
        });
        return old;
    }
}
