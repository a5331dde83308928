package dev.pando.proof.simulate;

import dev.pando.core.Self;
import dev.pando.entities.internal.base.ShardProtocol.Invoke;
import dev.pando.entities.internal.base.ShardProtocol.RequestId;
import dev.pando.entities.internal.peers.RelayProtocol;
import dev.pando.entities.internal.peers.RelayProtocol.Request;
import dev.pando.entities.testkit.internal.Interceptor;
import dev.pando.proof.simulate.SimulationSuite.Bug;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.Checkpoint;
import dev.pando.sql.internal.entities.ClaimedJob;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Operation.Check;
import dev.pando.sql.internal.entities.Operation.Commit;
import dev.pando.sql.internal.entities.Packet;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Settlement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// The bugs that can be injected into the store of [SimulatedBank].
final class BankBugs implements Interceptor {

    private final Trial trial;

    /// The latest fencing token of each shard.
    private final Map<Integer, Long> tokens = new HashMap<>();

    /// By the id of a job, the claim of the last run that has finished it.
    private final Map<String, Long> finishers = new HashMap<>();

    BankBugs(Trial trial) {
        this.trial = trial;
    }

    @Override
    public List<Result> execute(List<Operation> operations, Function<List<Operation>, List<Result>> transaction) {
        if (trial.bug().isEmpty()) {
            return transaction.apply(operations);
        }
        List<Operation> first = new ArrayList<>();
        List<Operation> second = new ArrayList<>();
        operations.forEach(operation -> first.add(withBug(operation, second)));
        List<Result> results = new ArrayList<>(transaction.apply(first));
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i) instanceof Result.Fenced) {
                results.set(i, unfenced(first.get(i), transaction));
            }
            if (first.get(i) instanceof Operation.Acquire(int shard, long _)
                    && results.get(i) instanceof Result.Acquired acquired) {
                tokens.merge(shard, acquired.token(), Math::max);
            }
            if (trial.has(Bug.SECOND_OUTCOME) && first.get(i) instanceof Operation.Finish finish) {
                secondOutcome(finish).ifPresent(second::add);
            }
        }
        if (!second.isEmpty() && results.getFirst() instanceof Result.Done) {
            var _ = transaction.apply(second);
        }
        return results;
    }

    @Override
    public List<Packet> exchange(List<Packet> sent, UnaryOperator<List<Packet>> transaction) {
        return transaction.apply(
                trial.has(Bug.RELAY_WITHOUT_IDS)
                        ? sent.stream().map(BankBugs::withNewCaller).toList()
                        : sent);
    }

    private static Packet withNewCaller(Packet packet) {
        if (!(RelayProtocol.read(Self.node(), packet.content()) instanceof Request(long number, Invoke old))) {
            return packet;
        }
        var id = new RequestId(number, old.id().number(), old.id().lowestOpen(), false);
        var invoke = new Invoke(
                old.key(),
                old.mode(),
                old.requests(),
                id,
                old.idempotencyKey(),
                old.callers(),
                old.timeoutNanos(),
                old.holdNanos(),
                old.seenVersion(),
                old.traces());
        return new Packet(packet.peer(), new Request(number, invoke).write(Self.node()), packet.lifetime());
    }

    /// @param second gets the part of the operation that the bug moves to a second transaction
    private Operation withBug(Operation operation, List<Operation> second) {
        return switch (operation) {
            case Operation.Verify(Checkpoint confirmed, long number, int _, var _)
            when trial.has(Bug.UNNOTICED_RESTORE) -> new Operation.Verify(new Checkpoint(confirmed.epoch(), 0), number);
            case Commit commit
            when trial.has(Bug.SEND_AFTER_COMMIT) -> {
                second.add(only(
                        commit.key(),
                        commit.token(),
                        List.of(),
                        commit.changes().messages()));
                yield with(commit, commit.changes().settled(), List.of());
            }
            case Commit commit
            when trial.has(Bug.CONSUME_AFTER_COMMIT) -> {
                second.add(only(commit.key(), commit.token(), commit.changes().settled(), List.of()));
                yield with(commit, List.of(), commit.changes().messages());
            }
            default -> operation;
        };
    }

    private Optional<Commit> secondOutcome(Operation.Finish finish) {
        ClaimedJob job = finish.job();
        Long former = finishers.put(job.item().name(), job.claim());
        long token = tokens.getOrDefault(job.entity().shard(), 0L);
        return finish.outcome()
                .filter(_ -> former != null && former != job.claim())
                .map(outcome ->
                        only(job.entity(), token, List.of(), List.of(new Changes.Message(job.entity(), outcome))));
    }

    private Result unfenced(Operation fenced, Function<List<Operation>, List<Result>> transaction) {
        return switch (fenced) {
            case Check _ when trial.has(Bug.UNFENCED_READS) -> new Result.Done();
            case Commit commit
            when trial.has(Bug.UNFENCED_WRITES) -> {
                long latest = tokens.getOrDefault(commit.shard(), commit.token());
                yield transaction
                        .apply(List.of(
                                new Commit(commit.key(), latest, commit.changes(), commit.peeks(), commit.consumed())))
                        .getFirst();
            }
            default -> new Result.Fenced();
        };
    }

    private static Commit only(Key entity, long token, List<Settlement> settled, List<Changes.Message> messages) {
        return new Commit(
                entity,
                token,
                new Changes(Optional.empty(), settled, false, List.of(), List.of(), messages, List.of(), List.of()));
    }

    private static Commit with(Commit commit, List<Settlement> settled, List<Changes.Message> messages) {
        Changes all = commit.changes();
        return new Commit(
                commit.key(),
                commit.token(),
                new Changes(
                        all.row(),
                        settled,
                        all.cancelsAllTimers(),
                        all.cancelledTimers(),
                        all.timers(),
                        messages,
                        all.actions(),
                        all.answers()),
                commit.peeks(),
                commit.consumed());
    }
}
