package dev.pando.entities.internal;

import static java.util.Objects.requireNonNull;

import dev.pando.DeadLetter;
import dev.pando.EntityException;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Counts what one node does, for meters. Thread-safe.
public final class Counters {

    /// Runs on the caller's thread after each call.
    @FunctionalInterface
    public interface CallListener {
        void ended(Class<?> entity, long nanos, EntityException.@Nullable Reason failure);
    }

    private final EntityRuntime runtime;
    private final LongAdder transactions = new LongAdder();
    private final LongAdder transactionNanos = new LongAdder();
    private final Map<DeadLetter.Type, LongAdder> failures = new EnumMap<>(DeadLetter.Type.class);
    private volatile int queued;
    private volatile @Nullable CallListener listener;

    Counters(EntityRuntime runtime) {
        this.runtime = runtime;
        for (DeadLetter.Type type : DeadLetter.Type.values()) {
            failures.put(type, new LongAdder());
        }
    }

    /// Replaces the former listener.
    public void listen(CallListener listener) {
        this.listener = listener;
    }

    public long transactions() {
        return transactions.sum();
    }

    public long transactionNanos() {
        return transactionNanos.sum();
    }

    /// The operations that did not fit into the last transaction.
    public int queued() {
        return queued;
    }

    /// The failed attempts to handle a message, a timer or an action.
    public long failures(DeadLetter.Type type) {
        return failuresOf(type).sum();
    }

    <R> R call(Object entity, Supplier<R> call) {
        CallListener current = listener;
        if (current == null) {
            return call.get();
        }
        long start = runtime.nanos();
        try {
            R answer = call.get();
            current.ended(entity.getClass(), runtime.nanos() - start, null);
            return answer;
        } catch (EntityException e) {
            current.ended(entity.getClass(), runtime.nanos() - start, e.reason());
            throw e;
        }
    }

    void committed(long nanos) {
        transactions.increment();
        transactionNanos.add(nanos);
    }

    void setQueued(int operations) {
        queued = operations;
    }

    void failed(DeadLetter.Type type) {
        failuresOf(type).increment();
    }

    private LongAdder failuresOf(DeadLetter.Type type) {
        return requireNonNull(failures.get(type));
    }
}
