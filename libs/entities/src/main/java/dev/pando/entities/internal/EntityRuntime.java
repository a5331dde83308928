package dev.pando.entities.internal;

import dev.pando.DeadLetter;
import dev.pando.Entity;
import dev.pando.cluster.Cluster;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Self;
import dev.pando.core.Supervisable;
import dev.pando.sql.internal.entities.EntityStore;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Settlement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the processes and callers of one node share. Thread-safe.
public final class EntityRuntime {

    private static final Logger log = LoggerFactory.getLogger(EntityRuntime.class);

    /// These processes may be waiting for a database that does not answer.
    private static final Duration POLLER_SHUTDOWN = Duration.ofSeconds(2);

    private final Settings settings;
    private final Kinds kinds;
    private final Cluster cluster;
    private final Node node;
    private final EntityStore store;
    private final Topics topics;
    private final Shards shards;
    private final Lease lease;
    private final Client client;
    private final Optional<Topologies> topologies;
    private final Counters counters = new Counters(this);
    private final Inspector inspector = new Inspector(this);
    private final AtomicLong cachedBytes = new AtomicLong();
    private final AtomicInteger runningTurns = new AtomicInteger();
    private final Set<Class<?>> fastRequests = ConcurrentHashMap.newKeySet();

    EntityRuntime(Settings settings, Kinds kinds, Cluster cluster, EntityStore store, Optional<Topologies> topologies) {
        this.topologies = topologies;
        this.settings = settings;
        this.kinds = kinds;
        this.cluster = cluster;
        this.node = cluster.node();
        this.store = store;
        this.topics = Topics.of(cluster);
        this.shards = new Shards(cluster, settings.shards);
        long holder = node.host().entropy().random().nextLong(1, Long.MAX_VALUE);
        this.lease = new Lease(new EntityStore.Holder(holder, node.name().toString()), nanos());
        this.client = new Client(this, node);
        node.addProtocols(Protocols.of(Shard.class, Maintenance.HasDatabase.class, Census.Count.class));
        node.addProtocols(kinds.protocols());
    }

    /// The processes of the runtime. Each needs those before it.
    List<Supervisable> children() {
        return List.of(
                ChildSpec.of("committer", new Committer(this))
                        .name(Committer.NAME)
                        .shutdown(POLLER_SHUTDOWN),
                ChildSpec.of("lease", new LeaseKeeper(this)).shutdown(POLLER_SHUTDOWN),
                shards.supervisor(),
                ChildSpec.of("members", new StartGate(shards::awaitMembers)),
                ChildSpec.of("actions", new ActionRunner(this)).name(ActionRunner.NAME),
                ChildSpec.of("inboxes", new InboxPoller(this)).shutdown(POLLER_SHUTDOWN),
                ChildSpec.of("maintenance", new Maintenance(this)).name(Maintenance.NAME),
                ChildSpec.of("census", new Census(this)).name(Census.NAME));
    }

    public Settings settings() {
        return settings;
    }

    public Cluster cluster() {
        return cluster;
    }

    public Topics topics() {
        return topics;
    }

    public Client client() {
        return client;
    }

    public Catalog catalog() {
        return new Catalog(this);
    }

    /// How the node finds its peers; empty in the test kit.
    public Optional<Topologies> topologies() {
        return topologies;
    }

    public Counters counters() {
        return counters;
    }

    public Inspector inspector() {
        return inspector;
    }

    public EntityStore store() {
        return store;
    }

    /// The number of the shard that holds an entity.
    ///
    /// @throws IllegalArgumentException if the kind is unknown, or the id is invalid
    public int shardOf(Entity<?, ?> entity) {
        return kinds.keyOf(entity).shard();
    }

    /// How many entities of each kind are in this node's memory.
    public SortedMap<String, Long> activeByKind() {
        SortedMap<String, Long> active = new TreeMap<>();
        kinds.all().forEach(kind -> active.put(kind.name, kind.active.sum()));
        return active;
    }

    Node node() {
        return node;
    }

    Kinds kinds() {
        return kinds;
    }

    Shards shards() {
        return shards;
    }

    Lease lease() {
        return lease;
    }

    /// The heap that idle entities use.
    AtomicLong cachedBytes() {
        return cachedBytes;
    }

    AtomicInteger runningTurns() {
        return runningTurns;
    }

    /// The classes of requests whose handler was fast the last time.
    Set<Class<?>> fastRequests() {
        return fastRequests;
    }

    long nanos() {
        return node.host().clock().nanos();
    }

    Instant now() {
        return node.host().clock().now();
    }

    /// Sleeps in a process or on any other thread.
    ///
    /// @return `false` if that other thread is interrupted
    boolean sleep(Duration time) {
        if (Self.inProcess()) {
            Self.sleep(time);
            return true;
        }
        long deadline = nanos() + time.toNanos();
        while (!Thread.currentThread().isInterrupted()) {
            if (nanos() - deadline >= 0) {
                return true;
            }
            node.host().scheduler().parkUntil(deadline);
        }
        return false;
    }

    /// Logs a failed attempt to handle an item, and decides whether another one follows.
    Settlement failed(Key entity, Item item, Throwable thrown) {
        counters.failed(DeadLetter.Type.valueOf(item.type().name()));
        int attempts = item.attempts() + 1;
        Optional<Instant> retryAt = settings.retryAt(now(), attempts);
        String what = "the " + item.type().name().toLowerCase(Locale.ROOT)
                + (item.type() == Item.Type.MESSAGE ? " from " : " ") + Catalog.nameOf(item) + " of " + entity;
        if (retryAt.isEmpty()) {
            log.error("{} has failed {} times, and is now the dead letter {}", what, attempts, item.number(), thrown);
        } else if (attempts == 1) {
            log.warn("{} has failed, and is retried with a back-off", what, thrown);
        }
        return new Settlement.Failed(item.number(), attempts, retryAt, StoredText.error(thrown.toString()));
    }
}
