package dev.pando.entities.internal.commit;

import dev.pando.core.Self;
import dev.pando.entities.internal.base.Problems;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Result.WriteFailed;
import dev.pando.sql.internal.entities.Write;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports the fate of operations to their processes, to health checks and to the log.
record Outcomes(GroupDatabase database) {

    private static final Logger log = LoggerFactory.getLogger(Outcomes.class);

    /// A shorter wait for a lock is ordinary.
    private static final Duration LOCK_TOLERANCE = Duration.ofSeconds(2);

    private static final Duration FAILURE_REPORT_LIFETIME = Duration.ofSeconds(15);

    /// Longer than a round of retries. The outcome ends the report.
    private static final Duration LOCK_REPORT_LIFETIME = Duration.ofMinutes(1);

    /// Sends the final result of an operation.
    void answer(Submission submission, Result result) {
        switch (result) {
            case Result.Rewound _
            when !(submission.operation instanceof Operation.Guarded) ->
                fail(submission, new Abort.NotRun(database.description() + " has gone back in time"));
            case Result.Declined _ -> fail(submission, new Abort.Declined());
            case Result.Fenced _, Result.Rewound _ -> fail(submission, new Abort.Fenced());
            case WriteFailed failed
            when submission.sql.isEmpty() -> {
                log.error("the database refuses an operation of {}: {}", submission, failed.error());
                fail(submission, new Abort.Refused("the database refuses it: " + failed.error()));
            }
            case WriteFailed failed -> fail(submission, abortOf(failed));
            default -> send(submission, new Committer.Succeeded(result));
        }
    }

    private Abort abortOf(WriteFailed failed) {
        String error = failed.error();
        return switch (failed.reason()) {
            case REFUSED, CONFLICT -> new Abort.WriteRefused(error);
            case TIMED_OUT ->
                new Abort.WriteRefused("it was cancelled, and may take at most " + Write.TIMEOUT_MAX.toSeconds() + " s"
                        + (error.isEmpty() ? "" : ": " + error));
            case UNAVAILABLE -> new Abort.NotRun(database.unavailable(error));
        };
    }

    /// The lease keeper reports an outage, and a turn reports a refusal.
    void fail(Submission submission, Abort abort) {
        if (!submission.sql.isEmpty()
                && (abort instanceof Abort.NotRun || abort instanceof Abort.InDoubt)
                && database.lease().outage().isEmpty()) {
            submission.blocked = false;
            report(submission, "cannot commit its write: " + abort.cause(), FAILURE_REPORT_LIFETIME);
        }
        send(submission, new Committer.Failed(abort));
    }

    /// Notes that an operation has met a lock in a transaction of its own.
    void metLock(Submission submission) {
        if (database.environment().nanos() - submission.sinceNanos > LOCK_TOLERANCE.toNanos()) {
            if (!submission.blocked) {
                submission.blocked = true;
                submission.onBlocked.run();
            }
            String detail = submission.sql.isEmpty()
                    ? "waits for a row that another session of the database has locked"
                    : "has a write that waits for a lock of another session of the database";
            report(submission, detail, LOCK_REPORT_LIFETIME);
        }
    }

    private void report(Submission submission, String detail, Duration lifetime) {
        submission.entity().ifPresent(entity -> {
            if (database.environment().problems().report(Problems.Type.FAILING, entity, detail, lifetime)) {
                log.warn(
                        "{} {}. It is retried{}",
                        entity,
                        detail,
                        submission.blocked ? "; pg_stat_activity lists that session" : "");
            }
        });
    }

    private void send(Submission submission, Committer.Outcome outcome) {
        if (submission.blocked) {
            submission
                    .entity()
                    .ifPresent(entity -> database.environment().problems().clear(Problems.Type.FAILING, entity));
        }
        if (submission.replyTo != null) {
            Self.send(submission.replyTo, outcome);
        }
    }
}
