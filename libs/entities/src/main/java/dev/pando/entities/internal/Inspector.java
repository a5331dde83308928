package dev.pando.entities.internal;

import dev.pando.DeadLetter;
import dev.pando.core.NodeName;
import dev.pando.core.RemoteName;
import dev.pando.core.StateStoreException;
import dev.pando.horde.DistributedSupervisor;
import dev.pando.sql.internal.entities.EntityStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Describes a node and its cluster for health checks, meters and the console. It reads the database only while
/// somebody asks, and never makes a reader wait long. Thread-safe.
public final class Inspector {

    private static final Logger log = LoggerFactory.getLogger(Inspector.class);

    private static final Duration SURVEY_LIFETIME = Duration.ofSeconds(2);

    /// A health check has 800 ms.
    private static final Duration SURVEY_WAIT = Duration.ofMillis(400);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);

    /// A renewal can be this late because of a pause of the JVM, or one lost connection.
    private static final Duration SILENCE_MAX = Duration.ofSeconds(2);

    /// The whole cluster at one time.
    ///
    /// @param lateness for each type, how long its oldest item has been due. Dead letters do not count
    /// @param shards the number of shards of each node with a lease
    /// @param active for each node that has answered, its entities in memory by kind
    /// @param unknownKinds those that are stored, and that no node knows
    public record Survey(
            SortedMap<DeadLetter.Type, Duration> lateness,
            long deadLetters,
            SortedMap<String, Integer> shards,
            SortedMap<NodeName, Map<String, Long>> active,
            SortedSet<String> unknownKinds) {}

    /// A survey that has begun.
    private static final class Attempt {
        final long startNanos;
        volatile boolean ended;

        Attempt(long startNanos) {
            this.startNanos = startNanos;
        }
    }

    private final EntityRuntime runtime;
    private volatile Optional<Survey> latest = Optional.empty();
    private @Nullable Attempt attempt;

    Inspector(EntityRuntime runtime) {
        this.runtime = runtime;
    }

    /// The supervisor of the shards.
    public DistributedSupervisor supervisor() {
        return runtime.shards().supervisor();
    }

    public int shards() {
        return runtime.settings().shards;
    }

    /// The estimated heap of idle entities.
    public long cachedBytes() {
        return runtime.cachedBytes().get();
    }

    /// How many entities of each kind this node has started.
    public SortedMap<String, Long> activationsByKind() {
        SortedMap<String, Long> activations = new TreeMap<>();
        runtime.kinds().all().forEach(kind -> activations.put(kind.name, kind.activations.sum()));
        return activations;
    }

    /// How often the database became unavailable.
    public long outages() {
        return runtime.lease().outages();
    }

    /// For how long the database has not renewed this node's lease; zero while the lease is current.
    public Duration silence() {
        long now = runtime.nanos();
        return runtime.lease().isCurrent(now) ? Duration.ZERO : runtime.lease().age(now);
    }

    /// Why the database is unavailable; empty if it is not.
    public Optional<String> databaseProblem() {
        Duration silence = silence();
        if (silence.compareTo(SILENCE_MAX) < 0) {
            return Optional.empty();
        }
        return Optional.of("the database of the entities has been unavailable for " + silence.toSeconds() + " s: "
                + runtime.lease().outage().orElse("it does not answer"));
    }

    /// The latest survey. It is about 2 seconds old at most, unless the database or a peer is slow.
    ///
    /// @return empty while the database is unavailable
    public Optional<Survey> survey() {
        Attempt current = currentAttempt();
        while (!current.ended
                && runtime.nanos() - current.startNanos < SURVEY_WAIT.toNanos()
                && runtime.sleep(POLL_INTERVAL)) {
            log.trace("a reader waits for the survey");
        }
        return databaseProblem().isPresent() ? Optional.empty() : latest;
    }

    /// Makes the next reader see a change that an operator has made.
    public synchronized void expireSurvey() {
        attempt = null;
    }

    private synchronized Attempt currentAttempt() {
        long now = runtime.nanos();
        if (attempt == null || (attempt.ended && now - attempt.startNanos >= SURVEY_LIFETIME.toNanos())) {
            var next = new Attempt(now);
            var _ = runtime.node().host().scheduler().start("survey of entities", () -> run(next));
            attempt = next;
        }
        return attempt;
    }

    private void run(Attempt running) {
        try {
            latest = Optional.of(read());
        } catch (StateStoreException e) {
            log.debug("the entities cannot be surveyed: {}", e.getMessage());
            latest = Optional.empty();
        } finally {
            running.ended = true;
        }
    }

    private Survey read() {
        Instant now = runtime.now();
        EntityStore.Backlog backlog = runtime.store().backlog(now);
        SortedMap<DeadLetter.Type, Duration> lateness = new TreeMap<>();
        for (DeadLetter.Type type : DeadLetter.Type.values()) {
            lateness.put(type, Duration.ZERO);
        }
        backlog.oldest().forEach((type, due) -> {
            // The sender's clock may be ahead.
            if (due.isBefore(now)) {
                lateness.put(DeadLetter.Type.valueOf(type.name()), Duration.between(due, now));
            }
        });
        SortedSet<String> unknown = new TreeSet<>(runtime.store().kinds());
        SortedMap<NodeName, Map<String, Long>> active = census();
        active.values().forEach(byKind -> unknown.removeAll(byKind.keySet()));
        return new Survey(lateness, backlog.deadLetters(), backlog.shards(), active, unknown);
    }

    private SortedMap<NodeName, Map<String, Long>> census() {
        List<RemoteName> peers =
                runtime.cluster().nodes().stream().map(Census.NAME::on).toList();
        SortedMap<NodeName, Map<String, Long>> active = new TreeMap<>();
        active.put(runtime.node().name(), runtime.activeByKind());
        runtime.node()
                .multiCall(peers, new Census.Count(), PEER_TIMEOUT)
                .replies()
                .forEach((peer, counted) -> active.put(((RemoteName) peer).node(), counted.activeByKind()));
        return active;
    }
}
