package dev.pando.spring.internal.schedule;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.pando.Ask;
import dev.pando.EntityException;
import dev.pando.Pando;
import dev.pando.spring.ClusterScheduled;
import dev.pando.spring.internal.schedule.PandoSchedule.Claim;
import dev.pando.spring.internal.schedule.PandoSchedule.Run;
import dev.pando.spring.internal.schedule.PandoSchedule.State;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One instance's loop for one job: waits for a due time, claims it, and runs the job if the claim is granted.
final class JobRunner implements Runnable {

    private static final Logger log = LoggerFactory.getLogger(ClusterScheduled.class);

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RENEW_INTERVAL = PandoSchedule.LEASE.dividedBy(5);

    /// Also bounds each wait for a due time, because the wall clock can be set meanwhile.
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Duration SKEW_TOLERANCE = Duration.ofMinutes(1);

    private final Pando pando;
    private final Job job;
    private final InstantSource clock;
    private final PandoSchedule schedule;
    private final UUID claimant = UUID.randomUUID();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private boolean unreachable;

    JobRunner(Pando pando, Job job, InstantSource clock) {
        this.pando = pando;
        this.job = job;
        this.clock = clock;
        this.schedule = new PandoSchedule(job.name());
    }

    /// Makes [#run] return, after the job if that is running. Interrupt its thread to interrupt the job.
    void stop() {
        stopping.countDown();
    }

    @Override
    public void run() {
        try {
            Optional<State> state =
                    insist(new PandoSchedule.Register(job.timetable().text(), clock.instant()));
            while (state.isPresent() && stopping.getCount() > 0) {
                state = Optional.of(step(state.get()));
            }
        } catch (InterruptedException e) {
            log.debug("schedule '{}' was interrupted", job.name(), e);
        }
    }

    private State step(State known) throws InterruptedException {
        Instant now = clock.instant();
        Optional<Instant> due = job.timetable().latest(known.claimedUntil(), now);
        if (due.isEmpty()) {
            Instant limit = now.plus(POLL_INTERVAL);
            pause(Duration.between(
                    now, job.timetable().next(now).filter(limit::isAfter).orElse(limit)));
            return known;
        }
        Claim claim = new Claim(due.get(), pando.node().name().toString(), claimant);
        State state = claim(claim).orElse(known);
        Optional<Run> granted = state.runOf(claim);
        if (granted.isPresent()) {
            warnOfSkipped(granted.get());
            return insist(new PandoSchedule.Finish(claim, execute(claim))).orElse(state);
        }
        if (state.claimedUntil().isBefore(claim.due())) {
            // The previous run goes on, or the entity is unavailable.
            pause(POLL_INTERVAL);
        }
        skew(state).ifPresent(problem -> log.warn("schedule '{}': {}", job.name(), problem));
        return state;
    }

    /// A claim that may have committed is repeated as it is, or its run would be lost.
    private Optional<State> claim(Claim claim) throws InterruptedException {
        try {
            return Optional.of(call(claim));
        } catch (EntityException e) {
            return e.reason() == EntityException.Reason.UNKNOWN_OUTCOME ? insist(claim) : Optional.empty();
        }
    }

    private void warnOfSkipped(Run run) {
        job.timetable()
                .next(run.after())
                .filter(run.claim().due()::isAfter)
                .ifPresent(first -> log.warn(
                        "schedule '{}' skips its runs from {} on, and continues with that of {}: no instance could run"
                                + " them in time",
                        job.name(),
                        first,
                        run.claim().due()));
    }

    /// Runs the job on another thread, while this one renews the lease. Returns the job's error.
    private Optional<String> execute(Claim claim) throws InterruptedException {
        FutureTask<?> task = new FutureTask<>(() -> job.work().accept(claim.due()), true);
        Thread.ofVirtual().name("pando-job-" + job.name()).start(task);
        try {
            while (!awaitEnd(task)) {
                attempt(claim);
            }
            return Optional.empty();
        } catch (ExecutionException e) {
            log.error(
                    "schedule '{}': the run of {} has failed, and is not repeated",
                    job.name(),
                    claim.due(),
                    e.getCause());
            return Optional.of(String.valueOf(e.getCause()));
        } catch (InterruptedException e) {
            log.error(
                    "schedule '{}': the shutdown interrupts the run of {}, which is not repeated",
                    job.name(),
                    claim.due());
            task.cancel(true);
            throw e;
        }
    }

    private static boolean awaitEnd(FutureTask<?> task) throws ExecutionException, InterruptedException {
        try {
            task.get(RENEW_INTERVAL.toNanos(), NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    /// Repeats a request until it is answered; empty if the runner stops first.
    private Optional<State> insist(Ask<PandoSchedule, State> request) throws InterruptedException {
        Optional<State> answer = attempt(request);
        while (answer.isEmpty() && pause(POLL_INTERVAL)) {
            answer = attempt(request);
        }
        return answer;
    }

    private Optional<State> attempt(Ask<PandoSchedule, State> request) {
        try {
            return Optional.of(call(request));
        } catch (EntityException e) {
            return Optional.empty();
        }
    }

    /// Logs the first failure of an outage.
    private State call(Ask<PandoSchedule, State> request) {
        try {
            State state = pando.call(schedule, request, CALL_TIMEOUT);
            unreachable = false;
            return state;
        } catch (EntityException e) {
            if (!unreachable) {
                log.warn("schedule '{}' cannot reach its record, and keeps trying: {}", job.name(), e.getMessage());
            }
            unreachable = true;
            throw e;
        }
    }

    /// Returns whether the runner goes on.
    private boolean pause(Duration time) throws InterruptedException {
        return !stopping.await(time.toNanos(), NANOSECONDS);
    }

    /// The health check of the job. May be called from any thread.
    Optional<String> problem() {
        State state = pando.call(schedule, new PandoSchedule.Look(), CALL_TIMEOUT);
        return skew(state).or(() -> state.last().flatMap(PandoSchedule::problem));
    }

    private Optional<String> skew(State state) {
        return state.claimedUntil().isAfter(clock.instant().plus(SKEW_TOLERANCE))
                ? Optional.of("nothing is due before " + state.claimedUntil()
                        + ", because the clock of an instance is or was ahead of this one's. Fix the clocks; to run"
                        + " earlier, rename the schedule")
                : Optional.empty();
    }
}
