package dev.pando.entities.internal.job;

import dev.pando.JobOptions;
import dev.pando.sql.internal.entities.ClaimedJob;
import dev.pando.sql.internal.entities.JobSurvey;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Operation.Claim.Demand;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Counts the jobs that one runner has, and decides what it claims next. One claim is open at a time. It does no I/O.
/// Thread-safe.
final class Places {

    /// For a class without a limit.
    private static final int DEFAULT_PLACES = 256;

    private static final long QUEUE_BYTES_MAX = 32 << 20;

    private static final class Queue {
        int running;
        long bytes;
        boolean mayHaveJobs;
    }

    private record Attempt(long number, long claim) {}

    private final Function<String, JobOptions> optionsOf;
    private final Duration shutdownTimeout;
    private final SortedMap<String, Queue> queues = new TreeMap<>();
    private final Set<Attempt> running = new HashSet<>();
    private final long firstToken;
    private long nextToken;
    private long firstValidToken;
    private Optional<Operation.Claim> open = Optional.empty();
    private OptionalLong closedNanos = OptionalLong.empty();

    /// @param firstToken random, so that the claims of two runners differ
    Places(Function<String, JobOptions> optionsOf, Duration shutdownTimeout, long firstToken) {
        this.optionsOf = optionsOf;
        this.shutdownTimeout = shutdownTimeout;
        this.firstToken = firstToken;
        this.nextToken = firstToken;
    }

    synchronized void available(String name) {
        queue(name).mayHaveJobs = true;
    }

    /// Opens a claim for the free places of the queues that may have jobs.
    synchronized Optional<Operation.Claim> nextClaim(Instant now) {
        if (open.isPresent() || closedNanos.isPresent()) {
            return Optional.empty();
        }
        List<Demand> demands = new ArrayList<>();
        queues.forEach((name, queue) -> {
            JobOptions options = optionsOf.apply(name);
            int free = options.concurrency().orElse(DEFAULT_PLACES) - queue.running;
            if (queue.mayHaveJobs && free > 0 && queue.bytes < QUEUE_BYTES_MAX) {
                queue.mayHaveJobs = false;
                demands.add(new Demand(name, free, options.concurrency(), latestEnd(options, now)));
            }
        });
        if (!demands.isEmpty()) {
            open = Optional.of(new Operation.Claim(nextToken++, demands));
        }
        return open;
    }

    /// See [Demand#until].
    static Instant latestEnd(JobOptions options, Instant start) {
        return start.plus(options.timeout()).plus(Operation.Claim.GRACE);
    }

    /// Ends the open claim.
    synchronized void claimed(List<ClaimedJob> jobs) {
        for (Demand demand : open.orElseThrow().demands()) {
            IntSummaryStatistics sizes = jobs.stream()
                    .filter(job -> job.queue().equals(demand.queue()))
                    .mapToInt(job -> job.item().payload().length)
                    .summaryStatistics();
            Queue queue = queue(demand.queue());
            queue.running += (int) sizes.getCount();
            queue.bytes += sizes.getSum();
            queue.mayHaveJobs |= sizes.getCount() == demand.places() || sizes.getSum() >= Operation.Load.BYTES_MAX;
        }
        jobs.forEach(job -> running.add(new Attempt(job.item().number(), job.claim())));
        open = Optional.empty();
    }

    synchronized void ended(ClaimedJob job) {
        running.remove(new Attempt(job.item().number(), job.claim()));
        Queue queue = queue(job.queue());
        queue.running--;
        queue.bytes -= job.item().payload().length;
        // The last claim may have met the limit.
        queue.mayHaveJobs |= optionsOf.apply(job.queue()).concurrency().isPresent();
    }

    /// Whether the job runs under this claim, or may be about to.
    synchronized boolean uses(JobSurvey.Claim claim) {
        return running.contains(new Attempt(claim.number(), claim.token()))
                || open.filter(own -> own.token() == claim.token()).isPresent();
    }

    synchronized boolean hasIssued(JobSurvey.Claim claim) {
        return claim.token() >= firstToken && claim.token() < nextToken;
    }

    /// Notes that other nodes may take all claims so far. A later renewal of the lease does not bring those back.
    synchronized void leaseLapsed() {
        firstValidToken = nextToken;
    }

    synchronized boolean mayHaveExpired(ClaimedJob job) {
        return job.claim() < firstValidToken;
    }

    synchronized boolean isIdle() {
        return running.isEmpty() && open.isEmpty();
    }

    /// Opens no further claim.
    synchronized void close(long nowNanos) {
        closedNanos = OptionalLong.of(closedNanos.orElse(nowNanos));
    }

    /// The time that a shutdown leaves the running jobs; negative once it is over.
    synchronized long nanosLeft(long nowNanos) {
        return closedNanos.isEmpty()
                ? Long.MAX_VALUE
                : shutdownTimeout.toNanos() - (nowNanos - closedNanos.getAsLong());
    }

    private Queue queue(String name) {
        return queues.computeIfAbsent(name, _ -> new Queue());
    }
}
