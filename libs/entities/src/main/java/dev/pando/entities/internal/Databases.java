package dev.pando.entities.internal;

import dev.pando.core.LeaseStore;
import dev.pando.core.Node;
import dev.pando.sql.DatabaseCluster;
import dev.pando.sql.SqlEntityStore;
import dev.pando.sql.SqlLeaseStore;
import dev.pando.sql.internal.entities.EntityStore;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;

/// Opens what a starting node needs of its shared and its regional database.
///
/// A node with a regional database starts without the shared one, which may be on the other side of a partition. It
/// then opens the shared stores once that answers.
final class Databases {

    /// A register in the regional database's table of leases, which no singleton uses.
    private static final String ID_REGISTER = "database id";

    private final Settings settings;
    private final DataSource shared;
    private final List<EntityStore> opened = new ArrayList<>();
    private Optional<DataSource> regional = Optional.empty();
    private Optional<Supplier<String>> regionalId = Optional.empty();
    private boolean sharedAnswers = true;

    Databases(Settings settings, DataSource shared) {
        this.settings = settings;
        this.shared = shared;
    }

    /// Makes the node's cluster. Call it first.
    DatabaseCluster join(Node node) {
        regional = settings.regionalDatabase.map(Supplier::get);
        if (regional.isEmpty()) {
            return DatabaseCluster.of(node, shared, settings.name, settings.cluster);
        }
        DatabaseCluster cluster =
                DatabaseCluster.regional(node, shared, regional.get(), settings.name, settings.cluster);
        sharedAnswers = cluster.reachedSharedDatabase();
        LeaseStore registers = SqlLeaseStore.of(regional.get());
        regionalId = Optional.of(new Late<>(() -> identify(node, registers))::get);
        return cluster;
    }

    /// The first node of a database writes a random id.
    private static String identify(Node node, LeaseStore registers) {
        String proposed =
                HexFormat.of().toHexDigits(node.host().entropy().random().nextLong());
        var first = new LeaseStore.Row(1, 0, Optional.of(proposed), LeaseStore.DEFAULT_LEASE);
        var _ = registers.compareAndSet("", ID_REGISTER, first);
        return registers.read("", ID_REGISTER).flatMap(LeaseStore.Row::holder).orElseThrow();
    }

    /// A region has the tables of a cluster of its own, also in the shared database. That name is a stored format.
    Stores stores() {
        Supplier<EntityStore> global = () -> open(shared, settings.name);
        return new Stores(
                () -> track(sharedAnswers ? global.get() : new LateEntityStore(new Late<>(global))),
                region -> track(open(regional.orElse(shared), settings.name + "/" + StoredText.escape(region))),
                regionalId);
    }

    private EntityStore open(DataSource database, String cluster) {
        EntityStore store = SqlEntityStore.open(database, cluster);
        try {
            return requireShards(settings, store);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private EntityStore track(EntityStore store) {
        opened.add(store);
        return store;
    }

    LeaseStore leases() {
        if (sharedAnswers) {
            return SqlLeaseStore.of(shared);
        }
        Late<LeaseStore> late = new Late<>(() -> SqlLeaseStore.of(shared));
        return new LeaseStore() {
            @Override
            public Optional<Row> read(String cluster, String name) {
                return late.get().read(cluster, name);
            }

            @Override
            public boolean compareAndSet(String cluster, String name, Row next) {
                return late.get().compareAndSet(cluster, name, next);
            }
        };
    }

    /// For a start that has failed.
    void closeStores() {
        opened.forEach(EntityStore::close);
    }

    static EntityStore requireShards(Settings settings, EntityStore store) {
        int stored = store.shards(settings.shards);
        if (stored != settings.shards) {
            throw new IllegalStateException("the cluster '" + settings.name + "' was created with " + stored
                    + " shards, and this node has " + settings.shards + ". The number cannot change: set shards("
                    + stored + ")");
        }
        return store;
    }
}
