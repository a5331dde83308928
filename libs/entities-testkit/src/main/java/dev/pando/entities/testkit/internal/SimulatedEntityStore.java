package dev.pando.entities.testkit.internal;

import dev.pando.core.TimerStore.Position;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.testkit.SimulatedDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;

/// Runs each method of a store as a transaction of a [SimulatedDatabase], with its latency and its faults.
///
/// @param tables never waits
public record SimulatedEntityStore(SimulatedDatabase database, EntityStore tables, Interceptor interceptor)
        implements EntityStore {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// Never fails. A real node that starts during an outage exits, and its orchestrator starts it again.
    @Override
    public int shards(int proposed) {
        return database.atomically(() -> tables.shards(proposed));
    }

    @Override
    public List<Result> execute(Holder holder, Instant now, List<Operation> operations) {
        // A late commit runs after its caller has moved on, so it needs a copy.
        return interceptor.execute(operations, batch -> transact(holder, now, List.copyOf(batch)));
    }

    private List<Result> transact(Holder holder, Instant now, List<Operation> sent) {
        Supplier<List<Result>> work = () -> tables.execute(holder, now, sent);
        boolean reads = sent.stream().allMatch(one -> one instanceof Operation.Load || one instanceof Operation.Check);
        return reads ? database.read(TIMEOUT, work) : database.commit(TIMEOUT, work);
    }

    @Override
    public SortedSet<Integer> renew(Holder holder) {
        return database.commit(TIMEOUT, () -> tables.renew(holder));
    }

    @Override
    public void leave(Holder holder) {
        var _ = database.commit(TIMEOUT, () -> {
            tables.leave(holder);
            return true;
        });
    }

    @Override
    public DuePage due(Holder holder, Instant now, Optional<Position> after, int max) {
        return database.read(TIMEOUT, () -> tables.due(holder, now, after, max));
    }

    @Override
    public List<String> ids(String kind, Optional<String> after, int max) {
        return database.read(TIMEOUT, () -> tables.ids(kind, after, max));
    }

    @Override
    public SortedSet<String> kinds() {
        return database.read(TIMEOUT, tables::kinds);
    }

    @Override
    public List<Dead> deadLetters(long after, int max) {
        return database.read(TIMEOUT, () -> tables.deadLetters(after, max));
    }

    @Override
    public boolean retryDeadLetter(long number) {
        return database.commit(TIMEOUT, () -> tables.retryDeadLetter(number));
    }

    @Override
    public boolean discardDeadLetter(long number) {
        return database.commit(TIMEOUT, () -> tables.discardDeadLetter(number));
    }

    @Override
    public boolean purge(Instant now, Instant rowsBefore) {
        return database.commit(TIMEOUT, () -> tables.purge(now, rowsBefore));
    }

    @Override
    public Backlog backlog(Instant now) {
        return database.read(TIMEOUT, () -> tables.backlog(now));
    }

    @Override
    public void close() {}
}
