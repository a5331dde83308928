package dev.pando.entities.internal.warmup;

import dev.pando.core.TimerStore.Position;
import dev.pando.sql.internal.entities.AdminStore;
import dev.pando.sql.internal.entities.Checkpoint;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.JobStore;
import dev.pando.sql.internal.entities.MembershipStore;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The store of a [ScratchNode]: it grants each shard, finds no entity, and discards each commit.
final class DiscardingStore implements EntityStore {
    @Override
    public int shards(int proposed) {
        return proposed;
    }

    @Override
    public long join(Holder holder, int shards, Checkpoint synced, long newEpoch) {
        return newEpoch;
    }

    @Override
    public List<Result> execute(Holder holder, Instant now, List<Operation> operations) {
        return operations.stream().map(DiscardingStore::resultOf).toList();
    }

    private static Result resultOf(Operation operation) {
        return switch (operation) {
            case Operation.Acquire _ -> new Result.Acquired(1, 1, false);
            case Operation.Load _ -> new Result.Loaded(Optional.empty(), List.of(), Map.of());
            default -> new Result.Done();
        };
    }

    @Override
    public MembershipStore membership() {
        throw unsupported();
    }

    @Override
    public AdminStore admin() {
        throw unsupported();
    }

    @Override
    public JobStore jobs() {
        throw unsupported();
    }

    @Override
    public DuePage due(Holder holder, Instant now, Optional<Position> after, int max) {
        throw unsupported();
    }

    @Override
    public Sender sender(Connection connection, String name) {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("a warm-up only runs the transactions of turns");
    }

    @Override
    public void close() {}
}
