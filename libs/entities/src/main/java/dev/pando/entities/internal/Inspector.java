package dev.pando.entities.internal;

import dev.pando.DeadLetter;
import dev.pando.core.ExitException;
import dev.pando.core.NodeName;
import dev.pando.core.RemoteName;
import dev.pando.entities.internal.HomeQuery.Figures;
import dev.pando.horde.DistributedSupervisor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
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

    /// The whole cluster at one time, without the regions that are unreachable.
    ///
    /// @param shardsTotal of all homes, also those that no node holds
    /// @param lateness for each type, how long its oldest item has been due. Dead letters do not count
    /// @param shards the number of shards of each node with a lease
    /// @param active for each node that has answered, its entities in memory by kind
    /// @param unknownKinds those that are stored, and that no node knows
    public record Survey(
            int shardsTotal,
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
    private final AtomicInteger surveys = new AtomicInteger();
    private volatile Optional<Survey> latest = Optional.empty();
    private @Nullable Attempt attempt;

    Inspector(EntityRuntime runtime) {
        this.runtime = runtime;
    }

    /// The supervisors of this node's shards: one for its region, and one for the entities without a region.
    public List<DistributedSupervisor> supervisors() {
        return runtime.homes().stream().map(home -> home.shards().supervisor()).toList();
    }

    /// Those of the [#supervisors] that the node needs to be ready.
    public List<DistributedSupervisor> essentialSupervisors() {
        return essentialHomes().map(home -> home.shards().supervisor()).toList();
    }

    private Stream<Home> essentialHomes() {
        return runtime.homes().stream().filter(runtime::isEssential);
    }

    /// The number of shards in each home.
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
        return essentialHomes().mapToLong(home -> home.lease().outages()).max().orElse(0);
    }

    /// For how long the database has not renewed this node's lease; zero while the lease is current.
    public Duration silence() {
        return essentialHomes()
                .map(this::silence)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private Duration silence(Home home) {
        long now = runtime.nanos();
        return home.lease().isCurrent(now) ? Duration.ZERO : home.lease().age(now);
    }

    /// Why the database is unavailable; empty if it is not. With a regional database, this is about that one.
    public Optional<String> databaseProblem() {
        return essentialHomes().flatMap(home -> problem(home).stream()).findFirst();
    }

    /// Why the shared database is unavailable, on a node that has a regional one as well.
    public Optional<String> sharedDatabaseProblem() {
        return runtime.homes().stream()
                .filter(home -> !runtime.isEssential(home))
                .flatMap(home -> problem(home).stream())
                .findFirst()
                .or(this::sharedDiscoveryProblem);
    }

    public boolean hasRegionalDatabase() {
        return runtime.hasRegionalDatabase();
    }

    /// A node whose entities are all regional uses the shared database only to find the other regions.
    private Optional<String> sharedDiscoveryProblem() {
        try {
            return runtime.topologies()
                    .filter(_ -> hasRegionalDatabase())
                    .flatMap(topologies -> topologies.status().getLast().error())
                    .map(error -> "the shared database is unavailable: " + error);
        } catch (ExitException e) {
            log.debug("the discovery does not answer: {}", e.reason());
            return Optional.empty();
        }
    }

    private Optional<String> problem(Home home) {
        Duration silence = silence(home);
        if (silence.compareTo(SILENCE_MAX) < 0) {
            return Optional.empty();
        }
        return Optional.of(home.describeDatabase() + " has been unavailable for " + silence.toSeconds() + " s: "
                + home.lease().outage().orElse("it does not answer"));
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
            latest = read();
        } finally {
            running.ended = true;
        }
    }

    private Optional<Survey> read() {
        List<HomeQuery.Result> results = new ArrayList<>();
        for (Home home : runtime.homes()) {
            boolean isEssential = runtime.isEssential(home);
            if (isEssential || silence(home).isZero()) {
                results.add(new HomeQuery.Survey().runOn(home));
                if (isEssential && results.getLast() instanceof HomeQuery.Failed(String cause)) {
                    log.debug("{} cannot be surveyed: {}", home, cause);
                    return Optional.empty();
                }
            }
        }
        results.addAll(surveyOtherRegions());
        return Optional.of(merge(results.stream()
                .filter(Figures.class::isInstance)
                .map(Figures.class::cast)
                .toList()));
    }

    /// The connected regions whose home this node does not run.
    NavigableSet<String> otherRegions() {
        NavigableSet<String> regions = runtime.gateways().connectedRegions();
        regions.removeIf(
                region -> !runtime.kinds().hasRegional() || runtime.home(region).isPresent());
        return regions;
    }

    private Collection<HomeQuery.Result> surveyOtherRegions() {
        int choice = surveys.incrementAndGet();
        List<RemoteName> gateways = otherRegions().stream()
                .flatMap(region -> runtime.gateways().choose(region, choice).stream())
                .toList();
        return runtime.node()
                .multiCall(gateways, new Gateway.Query(new HomeQuery.Survey()), PEER_TIMEOUT)
                .replies()
                .values();
    }

    private Survey merge(List<Figures> homes) {
        SortedMap<DeadLetter.Type, Duration> lateness = new TreeMap<>();
        for (DeadLetter.Type type : DeadLetter.Type.values()) {
            lateness.put(type, Duration.ZERO);
        }
        SortedMap<String, Integer> shards = new TreeMap<>();
        SortedSet<String> unknown = new TreeSet<>();
        for (Figures home : homes) {
            home.lateness().forEach((type, late) -> lateness.merge(type, late, (a, b) -> a.compareTo(b) > 0 ? a : b));
            home.shardsByNode().forEach((node, count) -> shards.merge(node, count, Integer::sum));
            unknown.addAll(home.kinds());
        }
        SortedMap<NodeName, Map<String, Long>> active = census();
        active.values().forEach(byKind -> unknown.removeAll(byKind.keySet()));
        return new Survey(
                homes.stream().mapToInt(Figures::shards).sum(),
                lateness,
                homes.stream().mapToLong(Figures::deadLetters).sum(),
                shards,
                active,
                unknown);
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
