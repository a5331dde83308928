package dev.pando.entities.testkit.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.naturalOrder;

import dev.pando.core.TimerStore.Position;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Row;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// An [EntityStore] on the heap. Each method is atomic, and never waits or fails. Several nodes may share it.
public final class MemoryEntityStore implements EntityStore {

    private static final Result DONE = new Result.Done();
    private static final Comparator<String> BY_UTF_8 =
            Comparator.comparing(text -> text.getBytes(UTF_8), Arrays::compareUnsigned);

    private record Written(Row row, Instant time) {}

    private record AnswerKey(Key entity, String idempotencyKey) {}

    private final ShardTable shards;
    private final Inboxes inboxes = new Inboxes();
    private final Map<Key, Written> rows = new LinkedHashMap<>();
    private final Map<AnswerKey, Changes.Answer> answers = new HashMap<>();
    private int shardCount;

    /// @param nanos measures the leases
    public MemoryEntityStore(LongSupplier nanos) {
        this.shards = new ShardTable(nanos);
    }

    @Override
    public synchronized int shards(int proposed) {
        if (shardCount == 0) {
            shardCount = proposed;
        }
        return shardCount;
    }

    @Override
    public synchronized List<Result> execute(Holder holder, Instant now, List<Operation> operations) {
        Result[] results = new Result[operations.size()];
        for (boolean ownership : List.of(false, true)) {
            for (int i = 0; i < results.length; i++) {
                Operation operation = operations.get(i);
                if (ownership == (operation instanceof Operation.Acquire || operation instanceof Operation.Release)) {
                    results[i] = apply(holder, now, operation);
                }
            }
        }
        return List.of(results);
    }

    private Result apply(Holder holder, Instant now, Operation operation) {
        if (operation instanceof Operation.Guarded guarded && guarded.token() != shards.token(guarded.shard())) {
            return new Result.Fenced();
        }
        return switch (operation) {
            case Operation.Acquire(int shard) -> shards.acquire(holder, shard);
            case Operation.Release(int shard) -> {
                shards.release(holder, shard);
                yield DONE;
            }
            case Operation.Check _ -> DONE;
            case Operation.Load load -> load(load, now);
            case Operation.Commit commit -> {
                commit(commit.key(), commit.changes(), now);
                yield DONE;
            }
            case Operation.Settle(var settlement) -> {
                inboxes.settle(settlement, now);
                yield DONE;
            }
        };
    }

    private Result load(Operation.Load load, Instant now) {
        Map<String, byte[]> found = new LinkedHashMap<>();
        for (String idempotencyKey : load.idempotencyKeys()) {
            Changes.Answer answer = answers.get(new AnswerKey(load.key(), idempotencyKey));
            if (answer != null && answer.expires().isAfter(now)) {
                found.put(idempotencyKey, answer.content());
            }
        }
        return new Result.Loaded(
                load.row() ? Optional.ofNullable(rows.get(load.key())).map(Written::row) : Optional.empty(),
                load.inbox() ? inboxes.load(load.key(), now) : List.of(),
                found);
    }

    private void commit(Key key, Changes changes, Instant now) {
        changes.row().ifPresent(row -> rows.put(key, new Written(row, now)));
        changes.settled().forEach(settlement -> inboxes.settle(settlement, now));
        inboxes.cancelTimers(
                key,
                name -> changes.cancelsAllTimers() || changes.cancelledTimers().contains(name));
        for (Changes.Timer timer : changes.timers()) {
            inboxes.cancelTimers(key, timer.name()::equals);
            inboxes.add(key, Item.Type.TIMER, timer.name(), timer.due(), timer.payload());
        }
        for (Changes.Message message : changes.messages()) {
            String sender = message.sender().orElseGet(key::toString);
            inboxes.add(message.receiver(), Item.Type.MESSAGE, sender, now, message.payload());
        }
        for (Changes.Action action : changes.actions()) {
            inboxes.add(key, Item.Type.ACTION, action.id(), now, action.payload());
        }
        changes.answers().forEach(answer -> answers.put(new AnswerKey(key, answer.idempotencyKey()), answer));
    }

    @Override
    public synchronized SortedSet<Integer> renew(Holder holder) {
        shards.renew(holder);
        return shards.heldBy(holder);
    }

    @Override
    public synchronized void leave(Holder holder) {
        shards.leave(holder);
    }

    @Override
    public synchronized DuePage due(Holder holder, Instant now, Optional<Position> after, int max) {
        return inboxes.due(
                shard -> shards.leaseholder(shard).map(holder::equals).orElse(true), now, after, max);
    }

    @Override
    public synchronized List<String> ids(String kind, Optional<String> after, int max) {
        return withState()
                .filter(key -> key.kind().equals(kind))
                .map(Key::id)
                .filter(id -> after.isEmpty() || BY_UTF_8.compare(id, after.get()) > 0)
                .sorted(BY_UTF_8)
                .limit(max)
                .toList();
    }

    @Override
    public synchronized SortedSet<String> kinds() {
        SortedSet<String> kinds = new TreeSet<>(inboxes.kinds());
        withState().forEach(key -> kinds.add(key.kind()));
        return kinds;
    }

    private Stream<Key> withState() {
        return rows.entrySet().stream()
                .filter(row -> row.getValue().row().state() != null)
                .map(Map.Entry::getKey);
    }

    @Override
    public synchronized List<Dead> deadLetters(long after, int max) {
        return inboxes.deadLetters(after).limit(max).toList();
    }

    @Override
    public synchronized boolean retryDeadLetter(long number) {
        return inboxes.retryDeadLetter(number);
    }

    @Override
    public synchronized boolean discardDeadLetter(long number) {
        return inboxes.discardDeadLetter(number);
    }

    @Override
    public synchronized boolean purge(Instant now, Instant rowsBefore) {
        answers.values().removeIf(answer -> !answer.expires().isAfter(now));
        rows.values()
                .removeIf(written ->
                        written.row().state() == null && written.time().isBefore(rowsBefore));
        return false;
    }

    @Override
    public synchronized Backlog backlog(Instant now) {
        SortedMap<Item.Type, Instant> oldest = new TreeMap<>();
        for (Inboxes.Entry entry : inboxes.all()) {
            Item item = entry.item();
            if (entry.dead() == null && !item.due().isAfter(now)) {
                oldest.merge(item.type(), item.due(), BinaryOperator.minBy(naturalOrder()));
            }
        }
        return new Backlog(oldest, inboxes.deadLetters(0).count(), shards.countsByNode());
    }

    @Override
    public void close() {}

    // ---- for checkers

    /// The name of the node that holds a shard under a lease.
    public synchronized Optional<String> holder(int shard) {
        return shards.leaseholder(shard).map(Holder::node);
    }

    public synchronized long token(int shard) {
        return shards.token(shard);
    }

    /// A copy of all rows, in the order of their first commits.
    public synchronized Map<Key, Row> rows() {
        Map<Key, Row> copy = new LinkedHashMap<>();
        rows.forEach((key, written) -> copy.put(key, written.row()));
        return copy;
    }

    /// All messages, timers and actions by number, also those that wait and the dead letters.
    public synchronized List<Item> items() {
        return inboxes.all().stream().map(Inboxes.Entry::item).toList();
    }
}
