package dev.pando.entities.internal.commit;

import dev.pando.core.Cast;
import dev.pando.core.GenServer;
import dev.pando.core.Pid;
import dev.pando.core.Self;
import dev.pando.core.StateStoreException;
import dev.pando.core.Step;
import dev.pando.entities.internal.base.Problems;
import dev.pando.entities.internal.commit.Committer.Failed;
import dev.pando.entities.internal.commit.Committer.Outcome;
import dev.pando.entities.internal.commit.Committer.Succeeded;
import dev.pando.entities.internal.commit.WriteQueues.Batch;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Result.WriteFailed;
import dev.pando.sql.internal.entities.Write;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the commits that have SQL of the application, beside the [Committer]. Each transaction has a process, so this
/// one never blocks. [WriteQueues] has the design note.
record Writer(GroupDatabase database) implements GenServer<Writer.Message, WriteQueues> {

    private static final Logger log = LoggerFactory.getLogger(Writer.class);

    /// Health ignores a shorter wait for a lock.
    private static final Duration LOCK_TOLERANCE = Duration.ofSeconds(2);

    private static final Duration REPORT_LIFETIME = Duration.ofSeconds(15);

    sealed interface Message extends Cast {}

    record Submit(Operation.Commit operation, List<Write> sql, Pid replyTo, long sinceNanos) implements Message {

        Key key() {
            return operation.key();
        }

        boolean isShareable() {
            return sql.stream()
                    .allMatch(write -> write instanceof Write.Statement statement && statement.isShareable());
        }
    }

    private record Ended(Batch batch, Outcome outcome) implements Message {}

    @Override
    public WriteQueues init() {
        return new WriteQueues();
    }

    @Override
    public Step<WriteQueues> handle(Message message, WriteQueues queues) {
        switch (message) {
            case Submit submit -> queues.add(submit);
            case Ended(Batch batch, Outcome outcome) -> {
                queues.ended(batch);
                if (!(outcome instanceof Succeeded(Result result))) {
                    batch.commits().forEach(commit -> answer(commit, outcome));
                } else if (!queues.retry(batch, result)) {
                    batch.commits().forEach(commit -> answer(commit, outcomeOf(result)));
                }
            }
        }
        Pid writer = Self.pid();
        for (Batch batch : queues.start()) {
            var _ = Self.spawnLink(() -> Self.cast(writer, new Ended(batch, transact(batch))));
        }
        return Step.noReply(queues);
    }

    private Outcome transact(Batch batch) {
        if (batch.commits().stream().map(Submit::replyTo).noneMatch(Self.node()::isAlive)) {
            return new Failed(new Abort.Fenced());
        }
        Optional<String> outage = database.lease().outage();
        if (outage.isPresent() && !database.hasCurrentLease()) {
            return new Failed(new Abort.NotRun(database.unavailable(outage.get())));
        }
        List<Operation.Commit> commits =
                batch.commits().stream().map(Submit::operation).toList();
        long start = database.environment().nanos();
        Result result;
        try {
            result = database.timeline().executeInLane(database, batch.lane(), commits, batch.writes());
        } catch (StateStoreException e) {
            return new Failed(new Abort.InDoubt(database.unavailable(String.valueOf(e.getMessage()))));
        } catch (RuntimeException | VirtualMachineError | AssertionError | LinkageError e) {
            // The driver calls methods of the application's parameters. A restart would fail all entities of the node.
            log.error(
                    "a transaction with the writes of {} has failed",
                    commits.getFirst().key(),
                    e);
            return new Failed(new Abort.InDoubt("its write has thrown " + e));
        }
        Operation.Check check = new Operation.Check(
                commits.getFirst().shard(), commits.getFirst().token());
        switch (result) {
            case Result.Done _ ->
                database.environment()
                        .counters()
                        .committed(database.environment().nanos() - start);
            // The committer meets the same result, and makes the node forget its cache.
            case Result.Rewound _ -> {
                var _ = database.execute(check);
            }
            case Result.Locked _ when batch.stage() == WriteQueues.Stage.BLOCKED -> pause(batch);
            default -> {}
        }
        return new Succeeded(result);
    }

    /// Leaves the connection to others, because an exhausted pool may have only this one for writes.
    private void pause(Batch blocked) {
        Submit commit = blocked.commits().getFirst();
        if (hasWaited(commit)) {
            report(commit, "has a write that waits for a lock of another session of the database");
        }
        Self.sleep(blocked.writes().lockTimeout());
    }

    private boolean hasWaited(Submit commit) {
        return database.environment().nanos() - commit.sinceNanos() > LOCK_TOLERANCE.toNanos();
    }

    private Outcome outcomeOf(Result result) {
        return switch (result) {
            case Result.Done _ -> new Succeeded(result);
            case Result.Fenced _, Result.Rewound _ -> new Failed(new Abort.Fenced());
            case WriteFailed(WriteFailed.Reason reason, String error) ->
                new Failed(
                        switch (reason) {
                            case REFUSED -> new Abort.WriteRefused(error);
                            case TIMED_OUT ->
                                new Abort.WriteRefused("it was cancelled, and may take at most "
                                        + Write.TIMEOUT_MAX.toSeconds() + " s" + (error.isEmpty() ? "" : ": " + error));
                            case UNAVAILABLE -> new Abort.NotRun(database.unavailable(error));
                        });
            default -> throw new IllegalStateException("a commit with writes gave " + result);
        };
    }

    /// The lease keeper reports an outage, and a turn reports a refusal.
    private void answer(Submit commit, Outcome outcome) {
        if (outcome instanceof Failed(Abort abort)
                && (abort instanceof Abort.NotRun || abort instanceof Abort.InDoubt)) {
            if (database.lease().outage().isEmpty()) {
                report(commit, "cannot commit its write: " + abort.cause());
            }
        } else if (hasWaited(commit)) {
            database.environment().problems().clear(Problems.Type.FAILING, commit.key());
        }
        Self.send(commit.replyTo(), outcome);
    }

    private void report(Submit commit, String detail) {
        if (database.environment().problems().report(Problems.Type.FAILING, commit.key(), detail, REPORT_LIFETIME)) {
            log.warn("{} {}. It is retried", commit.key(), detail);
        }
    }
}
