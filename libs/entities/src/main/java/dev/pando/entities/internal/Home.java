package dev.pando.entities.internal;

import dev.pando.DeadLetter;
import dev.pando.core.ChildSpec;
import dev.pando.core.Name;
import dev.pando.core.Node;
import dev.pando.core.NodeName;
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
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A set of shards with its store, as one node runs it. The *global* home has the entities without a region, and
/// spans the cluster. A *regional* home has the entities of one region, and spans only the nodes there.
///
/// Homes share no process and no transaction, so one works while the database of another is unavailable.
/// Thread-safe.
final class Home {

    private static final Logger log = LoggerFactory.getLogger(Home.class);

    /// In place of a region. No region has this name.
    static final String GLOBAL = "";

    /// These processes may be waiting for a database that does not answer.
    private static final Duration POLLER_SHUTDOWN = Duration.ofSeconds(2);

    private final EntityRuntime runtime;
    private final String region;
    private final EntityStore store;
    private final Shards shards;
    private final Lease lease;
    private final Name committer;
    private final AtomicInteger runningTurns = new AtomicInteger();

    Home(EntityRuntime runtime, String region, EntityStore store) {
        this.runtime = runtime;
        this.region = region;
        this.store = store;
        this.committer = name("committer");
        this.shards = new Shards(runtime.cluster(), prefix(), region, runtime.settings().shards);
        Node node = runtime.node();
        long holder = node.host().entropy().random().nextLong(1, Long.MAX_VALUE);
        this.lease = new Lease(new EntityStore.Holder(holder, node.name().toString()), nanos());
    }

    /// The processes of the home. Each needs those before it.
    List<Supervisable> children() {
        String id = isRegional() ? "regional-" : "";
        return List.of(
                ChildSpec.of(id + "committer", new Committer(this))
                        .name(committer)
                        .shutdown(POLLER_SHUTDOWN),
                ChildSpec.of(id + "lease", new LeaseKeeper(this)).shutdown(POLLER_SHUTDOWN),
                shards.supervisor(),
                ChildSpec.of(id + "members", new StartGate(() -> shards.awaitMembers(this::peers))),
                ChildSpec.of(id + "actions", new ActionRunner(this)).name(actionRunner()),
                ChildSpec.of(id + "inboxes", new InboxPoller(this)).shutdown(POLLER_SHUTDOWN),
                ChildSpec.of(id + "maintenance", new Maintenance(this)).name(maintenance()));
    }

    private String prefix() {
        return isRegional() ? "entities.regional" : "entities";
    }

    private Name name(String process) {
        return new Name(prefix() + "." + process);
    }

    Name committer() {
        return committer;
    }

    Name actionRunner() {
        return name("actions");
    }

    Name maintenance() {
        return name("maintenance");
    }

    /// The connected nodes that the home may span.
    List<NodeName> peers() {
        return isRegional()
                ? runtime.gateways().nodesIn(region)
                : runtime.cluster().nodes();
    }

    EntityRuntime runtime() {
        return runtime;
    }

    String region() {
        return region;
    }

    boolean isRegional() {
        return !region.equals(GLOBAL);
    }

    EntityStore store() {
        return store;
    }

    Shards shards() {
        return shards;
    }

    Lease lease() {
        return lease;
    }

    AtomicInteger runningTurns() {
        return runningTurns;
    }

    long nanos() {
        return runtime.nanos();
    }

    Instant now() {
        return runtime.now();
    }

    /// Logs a failed attempt to handle an item, and decides whether another one follows.
    Settlement failed(Key entity, Item item, Throwable thrown) {
        runtime.counters().failed(DeadLetter.Type.valueOf(item.type().name()));
        int attempts = item.attempts() + 1;
        Optional<Instant> retryAt = runtime.settings().retryAt(now(), attempts);
        String what = "the " + item.type().name().toLowerCase(Locale.ROOT)
                + (item.type() == Item.Type.MESSAGE ? " from " : " ") + HomeQuery.nameOf(item) + " of " + entity;
        if (retryAt.isEmpty()) {
            long number = Catalog.numberBase(region) + item.number();
            log.error("{} has failed {} times, and is now the dead letter {}", what, attempts, number, thrown);
        } else if (attempts == 1) {
            log.warn("{} has failed, and is retried with a back-off", what, thrown);
        }
        return new Settlement.Failed(item.number(), attempts, retryAt, StoredText.error(thrown.toString()));
    }

    /// Names the home's database in a sentence. A node may have two.
    String describeDatabase() {
        return isRegional() || !runtime.hasRegionalDatabase() ? "the database of " + this : "the shared database";
    }

    /// Names the entities of a home in a sentence.
    static String describe(String region) {
        return region.equals(GLOBAL) ? "the entities" : "the entities of region '" + region + "'";
    }

    @Override
    public String toString() {
        return describe(region);
    }
}
