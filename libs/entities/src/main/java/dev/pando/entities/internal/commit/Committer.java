package dev.pando.entities.internal.commit;

import dev.pando.core.Cast;
import dev.pando.core.Down;
import dev.pando.core.GenServer;
import dev.pando.core.Notice;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.Signal;
import dev.pando.core.StateStoreException;
import dev.pando.core.Step;
import dev.pando.entities.internal.base.Problems;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the operations of a group's shards and turns on this node, one transaction at a time (group commit).
/// Whatever arrives during a transaction is the next one, so a lone operation never waits for others.
///
/// Loads have a queue of their own. The store defers those that would read too much, and commits then overtake
/// them, so turns that hold memory end before further ones get theirs.
///
/// An operation that meets a locked row leaves its transaction, and is retried alone while the others go on.
///
/// It also releases each shard whose process has ended on this node.
public record Committer(GroupDatabase database, Claimant claimant)
        implements GenServer<Committer.Message, Committer.State> {

    private static final Logger log = LoggerFactory.getLogger(Committer.class);

    private static final int BATCH_OPERATIONS_MAX = 1000;
    private static final int BATCH_BYTES_MAX = 16 << 20;

    /// Each retry holds up the other entities for the store's lock timeout.
    private static final Duration LOCK_RETRY_INTERVAL = Duration.ofMillis(250);

    private static final Duration LOCK_REPORT_LIFETIME = Duration.ofMinutes(1);

    public sealed interface Message extends Cast {}

    /// Lets a node claim jobs in the transaction that stores them, which saves each job a round trip.
    @FunctionalInterface
    public interface Claimant {
        /// The claim to add to a transaction, with the process that gets its [Outcome].
        Optional<Map.Entry<Operation.Claim, Pid>> claimWith(List<Operation> transaction);
    }

    record Submit(Operation operation, @Nullable Pid replyTo, boolean alone) implements Message {
        boolean changesRows() {
            return operation instanceof Operation.Commit
                    || operation instanceof Operation.Finish
                    || operation instanceof Operation.Fail;
        }
    }

    private record RetryLocked() implements Notice {}

    private record Flush() implements Message {}

    /// A renewal that has started at the given time.
    record Renewed(EntityStore.Renewal renewal, long startNanos) implements Message {}

    /// Sends a notice to each local shard that has asked for a token.
    public record Notify(Notice notice) implements Message {}

    public sealed interface Outcome extends Notice {}

    public record Succeeded(Result result) implements Outcome {}

    public record Failed(Abort abort) implements Outcome {}

    /// Goes to a shard that this node no longer holds in the database.
    public record ShardLost() implements Notice {}

    @Override
    public State init() {
        // A shutdown then waits for the running transaction. An interrupt would break its connection.
        Self.trapExits(true);
        return new State(database, claimant);
    }

    @Override
    public Step<State> handle(Message message, State state) {
        switch (message) {
            case Submit submit -> state.add(submit);
            case Flush _ -> state.flush();
            case Renewed(EntityStore.Renewal renewal, long startNanos) -> state.renewed(renewal, startNanos);
            case Notify(Notice notice) -> state.shards.values().forEach(shard -> Self.send(shard, notice));
        }
        return Step.noReply(state);
    }

    @Override
    public Step<State> handleInfo(Signal signal, State state) {
        if (signal instanceof Down down && down.target() instanceof Pid pid) {
            state.ended(pid);
        } else if (signal instanceof RetryLocked) {
            state.retryLocked();
        }
        return Step.noReply(state);
    }

    public static final class State {

        private final GroupDatabase database;
        private final Claimant claimant;
        private final ArrayDeque<Submit> queue = new ArrayDeque<>();
        private final ArrayDeque<Submit> loads = new ArrayDeque<>();
        private final ArrayDeque<Submit> locked = new ArrayDeque<>();
        private final Map<Integer, Pid> shards = new TreeMap<>();
        private final Map<Pid, Integer> monitored = new HashMap<>();
        private final Map<Integer, Long> acquiredNanos = new TreeMap<>();
        private boolean flushing;
        private boolean retryingLocked;

        /// Twice the loads that fitted last time, because the database also works for a load that it defers.
        private int loadsMax = BATCH_OPERATIONS_MAX;

        private State(GroupDatabase database, Claimant claimant) {
            this.database = database;
            this.claimant = claimant;
        }

        private void add(Submit submit) {
            if (submit.operation() instanceof Operation.Acquire(int shard, long _) && submit.replyTo() != null) {
                shards.put(shard, submit.replyTo());
                acquiredNanos.remove(shard);
                if (monitored.put(submit.replyTo(), shard) == null) {
                    var _ = Self.monitor(submit.replyTo());
                }
            }
            (submit.operation() instanceof Operation.Load ? loads : queue).add(submit);
            flushLater();
        }

        /// The flush goes to the end of the mailbox, and so takes all operations that wait there.
        private void flushLater() {
            if (!flushing && queued() > 0) {
                flushing = true;
                Self.cast(Self.pid(), new Flush());
            }
        }

        private int queued() {
            return queue.size() + loads.size();
        }

        private void ended(Pid pid) {
            Integer shard = monitored.remove(pid);
            if (shard != null && shards.remove(shard, pid)) {
                acquiredNanos.remove(shard);
                release(shard);
            }
        }

        private void release(int shard) {
            add(new Submit(new Operation.Release(shard), null, false));
        }

        private void renewed(EntityStore.Renewal renewal, long startNanos) {
            if (database.timeline().rewindTo(renewal.stored(), startNanos)) {
                forgetShards();
            } else {
                reconcile(renewal.shards(), startNanos);
            }
            try {
                database.timeline().join(database);
            } catch (StateStoreException e) {
                log.debug("the next renewal or transaction tries again to join: {}", e.getMessage());
            }
        }

        /// Under its next token, each shard reads its entities again.
        private void forgetShards() {
            acquiredNanos.clear();
            shards.values().forEach(shard -> Self.send(shard, new ShardLost()));
        }

        /// Repeats releases that have failed, and notifies shards that another node has taken. A shard with only
        /// in-memory entities would not notice that.
        private void reconcile(Set<Integer> held, long afterNanos) {
            held.stream().filter(shard -> !shards.containsKey(shard)).forEach(this::release);
            acquiredNanos.entrySet().removeIf(acquired -> {
                Pid shard = shards.get(acquired.getKey());
                boolean isLost = acquired.getValue() - afterNanos < 0 && !held.contains(acquired.getKey());
                if (isLost && shard != null) {
                    Self.send(shard, new ShardLost());
                }
                return isLost;
            });
        }

        private void flush() {
            flushing = false;
            // A circuit breaker: an attempt would probably fail too, and put the outcome of its requests in doubt.
            Optional<String> outage = database.lease().outage();
            if (outage.isPresent() && !database.hasCurrentLease()) {
                failQueued(database.unavailable(outage.get()));
                return;
            }
            if (!queue.isEmpty() && queue.getFirst().alone()) {
                run(List.of(queue.remove()), new ArrayList<>());
            } else {
                flushBatch();
            }
            flushLater();
        }

        private void flushBatch() {
            List<Submit> batch = new ArrayList<>();
            long bytes = 0;
            while (!queue.isEmpty()
                    && !queue.getFirst().alone()
                    && batch.size() < BATCH_OPERATIONS_MAX
                    && bytes < BATCH_BYTES_MAX) {
                batch.add(queue.remove());
                bytes += batch.getLast().operation().bytes();
            }
            claimant.claimWith(batch.stream().map(Submit::operation).toList())
                    .ifPresent(claim -> batch.add(new Submit(claim.getKey(), claim.getValue(), false)));
            int loading = Math.min(loads.size(), loadsMax);
            for (int i = 0; i < loading; i++) {
                batch.add(loads.remove());
            }
            database.environment().counters().setQueued(queued());
            List<Submit> deferred = new ArrayList<>();
            run(batch, deferred);
            deferred.reversed().forEach(loads::addFirst);
            loadsMax = Math.clamp(
                    2L * (deferred.isEmpty() ? loadsMax : loading - deferred.size()), 1, BATCH_OPERATIONS_MAX);
        }

        /// Splits a batch that the database refuses, until the operation at fault fails alone.
        private void run(List<Submit> submitted, List<Submit> deferred) {
            List<Submit> batch = fenceStale(submitted);
            if (batch.isEmpty()) {
                return;
            }
            List<Result> results;
            long start = database.environment().nanos();
            try {
                results = database.timeline()
                        .execute(database, batch.stream().map(Submit::operation).toList());
            } catch (StateStoreException e) {
                if (e.isTemporary()) {
                    String cause = database.unavailable(String.valueOf(e.getMessage()));
                    reportFailure(batch, start, e);
                    failInDoubt(batch, cause);
                    failQueued(cause);
                } else if (batch.size() > 1) {
                    runHalves(batch, deferred);
                } else {
                    Operation operation = batch.getFirst().operation();
                    Object subject = operation instanceof Operation.Commit commit
                            ? commit.key()
                            : operation.getClass().getSimpleName();
                    log.error("the database refuses an operation of {}: {}", subject, e.getMessage());
                    answer(
                            batch.getFirst(),
                            new Failed(new Abort.Refused("the database refuses it: " + e.getMessage())));
                }
                return;
            } catch (OutOfMemoryError e) {
                // The driver copies a transaction several times. A restart would fail all entities of the node.
                log.error("a transaction of {} operations does not fit into the heap", batch.size(), e);
                failInDoubt(batch, "its commit does not fit into the heap");
                return;
            }
            switch (results.getFirst()) {
                case Result.Rewound _ -> {
                    forgetShards();
                    var abort = new Abort.NotRun(database.description() + " has gone back in time");
                    fenceStale(batch).forEach(submit -> answer(submit, new Failed(abort)));
                }
                case Result.Locked _ -> isolateLocked(batch, deferred);
                default -> {
                    database.environment()
                            .counters()
                            .committed(database.environment().nanos() - start);
                    database.failures().succeeded(hasCommit(batch));
                    answerAll(batch, results, deferred);
                }
            }
        }

        private static boolean hasCommit(List<Submit> batch) {
            return batch.stream().anyMatch(submit -> submit.operation() instanceof Operation.Commit);
        }

        /// The lease keeper reports an outage, in which all transactions fail.
        private void reportFailure(List<Submit> batch, long startNanos, StateStoreException failure) {
            long now = database.environment().nanos();
            if (database.lease().outage().isEmpty()
                    && database.failures()
                            .failed(startNanos, now, hasCommit(batch), String.valueOf(failure.getMessage()))) {
                database.commitProblem().ifPresent(log::error);
            }
        }

        private void runHalves(List<Submit> batch, List<Submit> deferred) {
            run(batch.subList(0, batch.size() / 2), deferred);
            run(batch.subList(batch.size() / 2, batch.size()), deferred);
        }

        /// Answers the operations from before the database went back in time, and returns the others.
        private List<Submit> fenceStale(List<Submit> batch) {
            List<Submit> current = new ArrayList<>(batch.size());
            for (Submit submit : batch) {
                if (submit.operation() instanceof Operation.Guarded guarded
                        && database.timeline().isStale(guarded.token())) {
                    answer(submit, new Failed(new Abort.Fenced()));
                } else {
                    current.add(submit);
                }
            }
            return current;
        }

        private void isolateLocked(List<Submit> batch, List<Submit> deferred) {
            List<Submit> changes = batch.stream().filter(Submit::changesRows).toList();
            if (changes.size() < batch.size()) {
                run(changes, deferred);
                run(batch.stream().filter(submit -> !submit.changesRows()).toList(), deferred);
            } else if (batch.size() > 1) {
                runHalves(batch, deferred);
            } else {
                locked.add(batch.getFirst());
                retryLockedAfter(LOCK_RETRY_INTERVAL);
            }
        }

        private void retryLockedAfter(Duration delay) {
            if (!retryingLocked && !locked.isEmpty()) {
                retryingLocked = true;
                var _ = Self.sendAfter(delay, new RetryLocked());
            }
        }

        /// Retries one operation, so that any number of locked rows costs the other entities the same.
        private void retryLocked() {
            retryingLocked = false;
            Submit submit = locked.poll();
            if (submit == null) {
                return;
            }
            int others = locked.size();
            run(List.of(submit), new ArrayList<>());
            if (submit.operation() instanceof Operation.Commit commit) {
                reportLock(commit.key(), locked.size() > others);
            }
            retryLockedAfter(Duration.ZERO);
        }

        private void reportLock(Key entity, boolean waits) {
            Problems problems = database.environment().problems();
            String detail = "waits for a row that another session of the database has locked";
            if (!waits) {
                problems.clear(Problems.Type.FAILING, entity);
            } else if (problems.report(Problems.Type.FAILING, entity, detail, LOCK_REPORT_LIFETIME)) {
                log.warn("{} {}. End that session's transaction; pg_stat_activity lists it", entity, detail);
            }
        }

        private void answerAll(List<Submit> batch, List<Result> results, List<Submit> deferred) {
            for (int i = 0; i < batch.size(); i++) {
                Submit submit = batch.get(i);
                if (submit.operation() instanceof Operation.Acquire(int shard, long _)
                        && results.get(i) instanceof Result.Acquired) {
                    acquiredNanos.put(shard, database.environment().nanos());
                }
                if (results.get(i) instanceof Result.Deferred) {
                    deferred.add(submit);
                } else {
                    answer(
                            submit,
                            results.get(i) instanceof Result.Fenced
                                    ? new Failed(new Abort.Fenced())
                                    : new Succeeded(results.get(i)));
                }
            }
        }

        private static void failInDoubt(List<Submit> batch, String cause) {
            for (Submit submit : batch) {
                boolean writes = submit.operation() instanceof Operation.Commit;
                answer(submit, new Failed(writes ? new Abort.InDoubt(cause) : new Abort.NotRun(cause)));
            }
        }

        private void failQueued(String cause) {
            for (ArrayDeque<Submit> waiting : List.of(queue, loads, locked)) {
                waiting.forEach(submit -> answer(submit, new Failed(new Abort.NotRun(cause))));
                waiting.clear();
            }
            database.environment().counters().setQueued(0);
        }

        private static void answer(Submit submit, Outcome outcome) {
            if (submit.replyTo() != null) {
                Self.send(submit.replyTo(), outcome);
            }
        }
    }
}
