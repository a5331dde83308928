package dev.pando.entities.internal;

import dev.pando.Entity;
import dev.pando.cluster.Cluster;
import dev.pando.cluster.discovery.Topologies;
import dev.pando.cluster.topics.Topics;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.core.Protocols;
import dev.pando.core.Self;
import dev.pando.core.Supervisable;
import dev.pando.sql.DatabaseCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// What the processes and callers of one node share. Thread-safe.
public final class EntityRuntime {

    private final Settings settings;
    private final Kinds kinds;
    private final Cluster cluster;
    private final Node node;
    private final Topics topics;
    private final Gateways gateways;
    private final Stores stores;

    /// The regional one first.
    private final List<Home> homes = new ArrayList<>();

    private final Client client;
    private final Optional<DatabaseCluster> discovery;
    private final Counters counters = new Counters(this);
    private final Inspector inspector = new Inspector(this);
    private final AtomicLong cachedBytes = new AtomicLong();
    private final Set<Class<?>> fastRequests = ConcurrentHashMap.newKeySet();

    EntityRuntime(Settings settings, Kinds kinds, Cluster cluster, Stores stores, Optional<DatabaseCluster> discovery) {
        this.discovery = discovery;
        this.settings = settings;
        this.kinds = kinds;
        this.cluster = cluster;
        this.node = cluster.node();
        this.topics = Topics.of(cluster);
        this.gateways = new Gateways(cluster);
        this.stores = stores;
        cluster.location()
                .region()
                .filter(_ -> kinds.hasRegional())
                .map(Settings::regionName)
                .ifPresent(region ->
                        homes.add(new Home(this, region, stores.regional().apply(region))));
        if (homes.isEmpty() || kinds.hasGlobal()) {
            homes.add(new Home(this, Home.GLOBAL, stores.global().get()));
        }
        this.client = new Client(this, node);
        node.addProtocols(
                Protocols.of(Shard.class, Maintenance.HasDatabase.class, Census.Count.class, Gateway.Message.class));
        node.addProtocols(kinds.protocols());
    }

    /// The processes of the runtime. Each needs those before it.
    List<Supervisable> children() {
        List<Supervisable> children = new ArrayList<>();
        for (Home home : homes) {
            if (home.isRegional()) {
                children.add(ChildSpec.of("regional-database", new StartGate(() -> checkDatabase(home))));
                children.addAll(home.children());
                children.add(ChildSpec.of("gateway", new Gateway(home)).name(Gateway.NAME));
            } else {
                children.addAll(home.children());
            }
        }
        children.add(ChildSpec.of("census", new Census(this)).name(Census.NAME));
        return children;
    }

    /// The running nodes come first, so that a node which they contradict registers nothing.
    private boolean checkDatabase(Home home) {
        Gateway.checkDatabase(home);
        stores.checkRegion().accept(home.region());
        return true;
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
        return discovery.map(DatabaseCluster::topologies);
    }

    /// Those of the [#topologies] that the node needs to be ready.
    public Optional<Topologies> essentialTopologies() {
        return discovery.map(DatabaseCluster::essentialTopologies);
    }

    public Counters counters() {
        return counters;
    }

    public Inspector inspector() {
        return inspector;
    }

    /// The number of the shard that holds an entity.
    ///
    /// @throws IllegalArgumentException if the kind is unknown, or the id is invalid
    public int shardOf(Entity<?, ?> entity) {
        return kinds.addressOf(entity).key().shard();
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

    List<Home> homes() {
        return homes;
    }

    /// The home of a region, or the global one, if this node runs it.
    Optional<Home> home(String region) {
        for (Home home : homes) {
            if (home.region().equals(region)) {
                return Optional.of(home);
            }
        }
        return Optional.empty();
    }

    /// Whether the node is of no use without this home. A region with a database of its own needs no other.
    boolean isEssential(Home home) {
        return home.isRegional() || stores.regionalDatabaseId().isEmpty() || homes.size() == 1;
    }

    boolean hasRegionalDatabase() {
        return stores.regionalDatabaseId().isPresent();
    }

    /// The first call reads the database.
    Optional<String> regionalDatabaseId() {
        return stores.regionalDatabaseId().map(Supplier::get);
    }

    Gateways gateways() {
        return gateways;
    }

    /// The heap that idle entities use.
    AtomicLong cachedBytes() {
        return cachedBytes;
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

    void closeStores() {
        homes.forEach(home -> home.store().close());
    }
}
