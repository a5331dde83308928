package dev.pando.entities.internal.job;

import dev.pando.core.ChildSpec;
import dev.pando.core.Pid;
import dev.pando.entities.internal.base.Environment;
import dev.pando.entities.internal.commit.Committer;
import dev.pando.entities.internal.turn.TurnContext;
import dev.pando.sql.internal.entities.JobSurvey;
import dev.pando.sql.internal.entities.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/*
 * Problem.   Outside work is slow, fails, and must respect limits of the whole cluster. Its node can die at any time,
 *            and its entity can move.
 * Approach.  Jobs wait in the database, in one queue for each class, and belong to no shard. A node claims only what it
 *            can start at once. A claim lives by the node's lease, and the node interrupts a job before that claim
 *            expires. Any node then counts the attempt as failed, which frees its place.
 * Invariant. Each running job has a claim, unless its JVM has paused. The outcome does not depend on that: the first
 *            one that deletes the job is the only one that is stored.
 */

/// The jobs of one shard group on one node, across the restarts of their [JobRunner]. Thread-safe.
public final class Jobs implements Committer.Claimant {

    /// In a rolling upgrade, a class can be without a node for a moment.
    private static final Duration UNKNOWN_CLASS_TOLERANCE = Duration.ofSeconds(5);

    private record Runner(Pid pid, Places places) {}

    final TurnContext context;
    final Queues classes;
    private final Environment environment;
    private final Predicate<String> knownToPeer;
    private volatile Optional<Runner> runner = Optional.empty();
    private volatile List<JobSurvey.Queue> queues = List.of();

    /// @param knownToPeer whether another node runs a queue
    public Jobs(TurnContext context, Predicate<String> knownToPeer) {
        this.context = context;
        this.classes = new Queues(context.environment(), context.reader().builds());
        this.environment = context.environment();
        this.knownToPeer = knownToPeer;
    }

    public ChildSpec childSpec(String id) {
        Duration shutdown =
                environment.settings().jobs().shutdownTimeout().plus(JobRunner.RELEASE_TIMEOUT.multipliedBy(2));
        return ChildSpec.of(id, new JobRunner(this)).name(context.jobRunner()).shutdown(shutdown);
    }

    void started(Pid pid, Places places) {
        runner = Optional.of(new Runner(pid, places));
    }

    @Override
    public Optional<Map.Entry<Operation.Claim, Pid>> claimWith(List<Operation> transaction) {
        return runner.flatMap(current -> {
            for (Operation operation : transaction) {
                if (operation instanceof Operation.Commit commit) {
                    commit.changes().actions().forEach(job -> current.places().available(job.queue()));
                }
            }
            return nextClaim(current.places()).map(claim -> Map.entry(claim, current.pid()));
        });
    }

    Optional<Operation.Claim> nextClaim(Places places) {
        return context.database().lease().mayHaveEnded(JobRun.LEASE_OVERRUN_MAX.dividedBy(2), environment.nanos())
                ? Optional.empty()
                : places.nextClaim(environment.now());
    }

    /// Begins a graceful shutdown. Idempotent.
    public void stopClaiming() {
        runner.ifPresent(current -> current.places().close(environment.nanos()));
    }

    /// Whether this node should claim from a queue. An action whose class no node knows may have a migration, and
    /// otherwise becomes a dead letter.
    boolean runs(JobSurvey.Queue queue) {
        return classes.current(queue.name()).isPresent()
                || classes.isMigrated(queue.name())
                || (!queue.isJob()
                        && !knownToPeer.test(queue.name())
                        && environment.kinds().named(queue.kind()) != null);
    }

    void surveyed(JobSurvey survey) {
        queues = survey.queues();
    }

    /// For how long a job of a class has been waiting for a place.
    public Duration lateness(String queue) {
        return queues.stream()
                .filter(surveyed -> surveyed.name().equals(queue))
                .flatMap(surveyed -> surveyed.availableSince().stream())
                .map(since -> Duration.between(since, environment.now()))
                .filter(Duration::isPositive)
                .findFirst()
                .orElse(Duration.ZERO);
    }

    /// The classes whose jobs wait because no node knows them.
    public List<String> unknownClasses() {
        return queues.stream()
                .filter(queue -> queue.isJob() && !runs(queue) && !knownToPeer.test(queue.name()))
                .map(JobSurvey.Queue::name)
                .filter(queue -> !classes.isRetired(queue))
                .filter(queue -> lateness(queue).compareTo(UNKNOWN_CLASS_TOLERANCE) > 0)
                .toList();
    }
}
