package dev.pando.entities.internal.job;

import dev.pando.DeadLetter;
import dev.pando.JobOptions;
import dev.pando.core.BackOff;
import dev.pando.core.ProcessBody;
import dev.pando.core.Self;
import dev.pando.core.internal.Pause;
import dev.pando.entities.internal.base.Counters;
import dev.pando.entities.internal.base.DeadLetterNumbers;
import dev.pando.entities.internal.base.Environment;
import dev.pando.entities.internal.base.LogContext;
import dev.pando.entities.internal.base.Origin;
import dev.pando.entities.internal.base.Problems;
import dev.pando.entities.internal.base.SendTracker;
import dev.pando.entities.internal.commit.Committer;
import dev.pando.entities.internal.turn.Attempts;
import dev.pando.entities.internal.turn.Fault;
import dev.pando.entities.internal.turn.Quarantine;
import dev.pando.entities.internal.turn.TurnContext;
import dev.pando.entities.internal.turn.UserProcess;
import dev.pando.entities.internal.turn.UserProcess.Ending;
import dev.pando.entities.internal.turn.UserProcess.Returned;
import dev.pando.entities.internal.turn.UserProcess.Threw;
import dev.pando.entities.internal.upgrade.Handover;
import dev.pando.entities.internal.upgrade.UnreadableException;
import dev.pando.sql.internal.entities.ClaimedJob;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Result;
import dev.pando.sql.internal.entities.Settlement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Supervises one attempt of a claimed job, and stores how it has ended.
final class JobRun implements ProcessBody {

    private static final Logger log = LoggerFactory.getLogger(JobRun.class);

    /// A job is interrupted this long after its node's lease, and so before its claim expires.
    static final Duration LEASE_OVERRUN_MAX = Operation.Claim.GRACE.minusSeconds(2);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final BackOff SENDS_POLL = new BackOff(Duration.ofMillis(2), CHECK_INTERVAL);

    /// One lost node says little about the jobs that it ran, so a suspect runs alone from this attempt on.
    private static final int FIRST_LONE_ATTEMPT = 3;

    /// How often a node may be lost while it only asks a job for the outcome of its failure.
    private static final int GIVE_UP_ATTEMPTS = 15;

    /// The node cannot go on with the job, through no fault of that.
    private static final class Interrupted extends Exception {
        private static final long serialVersionUID = 1;

        Interrupted(String cause) {
            super(cause, null, false, false);
        }
    }

    private final TurnContext context;
    private final Environment environment;
    private final Places places;
    private final ClaimedJob job;
    private final JobCode code;

    private final Counters.Jobs counters;

    /// With the one that has begun here.
    private int attempts;

    private JobOptions options;

    JobRun(TurnContext context, Places places, ClaimedJob job) {
        this.context = context;
        this.environment = context.environment();
        this.places = places;
        this.job = job;
        this.code = new JobCode(context, job);
        this.options = environment.settings().jobs().of(job.queue());
        this.counters = environment.counters().jobs(job.queue());
        this.attempts = job.item().attempts();
    }

    @Override
    public void run() {
        counters.running().increment();
        try (var _ = LogContext.of(job.entity(), job.item().trace())) {
            if (!environment.kinds().jobs().knows(job.queue())) {
                // The attempt reports a failure to read it.
                var _ = supervise(code::read);
                options = environment.settings().jobs().of(code.queue());
            }
            if (job.error().equals(Orphans.UNFINISHED)) {
                runSuspect();
            } else {
                // An action runs at least once to its end, however often it is interrupted.
                attemptUpTo(code.isJob() ? options.attempts() : Integer.MAX_VALUE);
            }
        } catch (UnreadableException e) {
            attempts = job.item().attempts();
            Instant now = environment.now();
            fail(
                    Optional.of(
                            e.outlook() == Handover.Outlook.MOVES
                                    ? now.plus(JobRunner.SURVEY_INTERVAL)
                                    : e.retryAt(now)),
                    attempts > 0 ? job.error() : e.getMessage());
        } catch (Interrupted e) {
            log.warn("{} of {} is interrupted: {}", code, job.entity(), e.getMessage());
            fail(
                    Optional.of(Instant.EPOCH),
                    attempts > job.item().attempts() ? String.valueOf(e.getMessage()) : job.error());
        } finally {
            counters.running().decrement();
        }
    }

    /// See [Attempts] for the problem of suspects.
    private void runSuspect() throws Interrupted {
        int max = code.isJob() ? options.attempts() : Math.max(options.attempts(), FIRST_LONE_ATTEMPT);
        if (attempts - max >= GIVE_UP_ATTEMPTS) {
            becomeDeadLetter(Fault.of(job.error()));
            return;
        }
        try (var _ = awaitPermit(attempts + 1 == max && max >= FIRST_LONE_ATTEMPT)) {
            Instant until = Places.latestEnd(options, environment.now());
            var inAdvance = new Settlement.Failed(job.item().number(), attempts + 1, Optional.of(until), job.error());
            var _ = store(new Operation.Fail(job.claim(), inAdvance, true));
            attemptUpTo(max);
        }
    }

    private Quarantine.Permit awaitPermit(boolean alone) throws Interrupted {
        while (true) {
            Optional<Quarantine.Permit> permit = context.attempts().quarantine().tryEnter(alone);
            if (permit.isPresent()) {
                return permit.get();
            }
            Self.sleep(CHECK_INTERVAL);
            checkpoint();
        }
    }

    private void attemptUpTo(int max) throws Interrupted {
        checkpoint();
        if (attempts >= max) {
            giveUp(Fault.of(job.error()));
            return;
        }
        attempts++;
        long start = environment.nanos();
        Ending<Optional<byte[]>> ending = supervise(code::run);
        long end = environment.nanos();
        counters.nanos().add(end - start);
        environment.counters().recent().add("", job.queue(), Origin.Way.JOB, start, end, ending instanceof Threw);
        switch (ending) {
            case Returned<Optional<byte[]>>(Optional<byte[]> outcome) -> {
                counters.succeeded().increment();
                finish(outcome);
            }
            case Threw<Optional<byte[]>>(Fault fault) -> {
                counters.failed().increment();
                environment.counters().failed(DeadLetter.Type.ACTION);
                if (attempts < options.attempts()) {
                    retry(fault);
                } else {
                    giveUp(fault);
                }
            }
        }
    }

    private void retry(Fault fault) {
        Duration backOff = options.backOff().delay(attempts - 1);
        Duration delay = backOff.plus(Pause.jitter(environment.node(), backOff).dividedBy(4));
        if (attempts == 1) {
            log.warn("{} of {} has failed, and is retried with a back-off", code, job.entity(), fault.cause());
        } else if (attempts >= Attempts.KEEPS_FAILING) {
            // Another node may make the next attempt, and cannot end this report.
            context.attempts().report(job.entity(), "has failed " + attempts + " times to run " + code, delay);
        }
        fail(Optional.of(environment.now().plus(delay)), fault.text());
        if (delay.compareTo(JobRunner.SURVEY_INTERVAL.multipliedBy(2)) < 0) {
            var _ = environment
                    .node()
                    .sendAfter(delay, context.jobRunner(), new TurnContext.JobsAvailable(job.queue()));
        }
    }

    private void giveUp(Fault last) throws Interrupted {
        Ending<Optional<byte[]>> ending = code.isJob() ? supervise(() -> code.failed(last.text())) : new Threw<>(last);
        counters.exhausted().increment();
        if (ending instanceof Returned<Optional<byte[]>>(Optional<byte[]> outcome) && outcome.isPresent()) {
            log.error(
                    "{} of {} has failed {} times, and reports that to its entity",
                    code,
                    job.entity(),
                    attempts,
                    last.cause());
            finish(outcome);
        } else {
            becomeDeadLetter(ending instanceof Threw<Optional<byte[]>>(Fault fault) ? fault : last);
        }
    }

    private void becomeDeadLetter(Fault fault) {
        long number = DeadLetterNumbers.base(context.region()) + job.item().number();
        log.error(
                "{} of {} has failed {} times, and is now the dead letter {}",
                code,
                job.entity(),
                attempts,
                number,
                fault.cause());
        clearProblem();
        fail(Optional.empty(), fault.text());
    }

    /// Runs the user's code, and then waits for its one-way requests.
    ///
    /// @throws UnreadableException if only another build can run the job
    private <T> Ending<T> supervise(Callable<T> userCode) throws Interrupted {
        var sends = new SendTracker();
        Ending<T> ending = awaitEnd(new UserProcess<>(() -> sends.track(userCode)));
        if (ending instanceof Threw<T>(Fault fault) && fault.unreadable().isPresent()) {
            throw fault.unreadable().get();
        }
        for (int polls = 0; ending instanceof Returned && !sends.areAllHandled(); polls++) {
            checkpoint();
            Self.sleep(SENDS_POLL.delay(polls));
        }
        return ending;
    }

    private <T> Ending<T> awaitEnd(UserProcess<T> process) throws Interrupted {
        long deadline = environment.nanos() + options.timeout().toNanos();
        try {
            for (long left = options.timeout().toNanos(); left > 0; left = deadline - environment.nanos()) {
                Optional<Ending<T>> ending = process.await(Math.min(left, CHECK_INTERVAL.toNanos()));
                if (ending.isPresent()) {
                    return ending.get();
                }
                checkpoint();
            }
            return new Threw<>(Fault.of(process.snapshot(
                    "it took longer than its timeout of " + options.timeout().toMillis() + " ms")));
        } finally {
            process.kill();
        }
    }

    /// An action without a limit goes on without the database, because a second run would gain nothing.
    private void checkpoint() throws Interrupted {
        long now = environment.nanos();
        if (places.nanosLeft(now) <= 0) {
            throw new Interrupted("its node has shut down while it ran");
        }
        if ((code.isJob() || options.concurrency().isPresent())
                && (places.mayHaveExpired(job) || context.database().lease().mayHaveEnded(LEASE_OVERRUN_MAX, now))) {
            throw new Interrupted("its node has lost the database while it ran");
        }
    }

    private void finish(Optional<byte[]> outcome) {
        clearProblem();
        Key entity = job.entity();
        long start = environment.nanos();
        List<Key> peeks = outcome.isPresent() && context.waker().isHere(entity) ? List.of(entity) : List.of();
        Result result = store(new Operation.Finish(job, outcome, peeks));
        if (outcome.isPresent()) {
            context.waker().wake(entity, result, start);
        }
    }

    private void clearProblem() {
        if (attempts >= Attempts.KEEPS_FAILING) {
            environment.problems().clear(Problems.Type.FAILING, job.entity());
        }
    }

    /// @param retryAt empty for a dead letter
    private void fail(Optional<Instant> retryAt, String error) {
        var _ = store(new Operation.Fail(
                job.claim(), new Settlement.Failed(job.item().number(), attempts, retryAt, error), false));
    }

    /// Retries through an outage, so that a result is not lost. The operation is idempotent.
    private Result store(Operation operation) {
        while (true) {
            if (context.database().execute(operation) instanceof Committer.Succeeded(Result result)) {
                return result;
            }
            Self.sleep(CHECK_INTERVAL);
        }
    }
}
