package dev.pando.entities.internal;

import dev.pando.Pando;
import dev.pando.cluster.Cluster;
import dev.pando.core.ChildSpec;
import dev.pando.core.LeaseStore;
import dev.pando.core.Node;
import dev.pando.core.Resources;
import dev.pando.core.Strategy;
import dev.pando.core.Supervisable;
import dev.pando.core.Supervisor;
import dev.pando.sql.DatabaseCluster;
import dev.pando.sql.SqlEntityStore;
import dev.pando.sql.SqlLeaseStore;
import dev.pando.sql.SqliteDatabase;
import dev.pando.sql.internal.entities.EntityStore;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;

/// Assembles a node: its store, its cluster and its supervision tree.
public final class Launcher {

    private static final String DATABASE_FILE = "pando.db";
    private static final Duration PEERS_TIMEOUT = Duration.ofSeconds(15);

    /// A running cluster and a store that a test provides. Closing the [Pando] closes the node and the store.
    public record Attachment(Cluster cluster, EntityStore store, Supplier<LeaseStore> leases) {}

    public static Pando start(Settings settings, Path folder, Function<Lifecycle, Pando> facade) {
        Kinds kinds = new Kinds(settings);
        return start(settings, kinds, SqliteDatabase.at(folder.resolve(DATABASE_FILE)), facade);
    }

    public static Pando start(Settings settings, DataSource database, Function<Lifecycle, Pando> facade) {
        return start(settings, new Kinds(settings), database, facade);
    }

    public static Pando start(Settings settings, Attachment attachment, Function<Lifecycle, Pando> facade) {
        Kinds kinds = new Kinds(settings);
        requireShards(settings, attachment.store());
        var lifecycle = new Lifecycle(
                new EntityRuntime(settings, kinds, attachment.cluster(), attachment.store(), Optional.empty()),
                attachment.leases());
        return startTree(lifecycle, List.of(), facade);
    }

    private static Pando start(Settings settings, Kinds kinds, DataSource database, Function<Lifecycle, Pando> facade) {
        // The node comes first, so that a type that is not serializable is reported before anything is created.
        Node node = Node.start(settings.nodeName.orElseGet(Launcher::randomName), kinds.protocols());
        EntityStore store = null;
        try {
            store = SqlEntityStore.open(database, settings.name);
            requireShards(settings, store);
            DatabaseCluster discovery = DatabaseCluster.of(node, database, settings.name, settings.cluster);
            var lifecycle = new Lifecycle(
                    new EntityRuntime(settings, kinds, discovery.cluster(), store, Optional.of(discovery.topologies())),
                    () -> SqlLeaseStore.of(database));
            // A node that believed itself alone would place all shards on itself, and the database would refuse it.
            ChildSpec peers = ChildSpec.of("peers", new StartGate(() -> discovery.awaitPeers(PEERS_TIMEOUT)));
            List<Supervisable> base = List.of(discovery.cluster(), discovery, peers);
            Pando pando = startTree(lifecycle, base, facade);
            if (settings.shutdownHook) {
                lifecycle.closeWithJvm();
            }
            return pando;
        } catch (RuntimeException | Error e) {
            node.close();
            if (store != null) {
                store.close();
            }
            throw e;
        }
    }

    private static String randomName() {
        return "node-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    }

    private static void requireShards(Settings settings, EntityStore store) {
        int stored = store.shards(settings.shards);
        if (stored != settings.shards) {
            throw new IllegalStateException("the cluster '" + settings.name + "' was created with " + stored
                    + " shards, and this node has " + settings.shards + ". The number cannot change: set shards("
                    + stored + ")");
        }
    }

    private static Pando startTree(Lifecycle lifecycle, List<Supervisable> base, Function<Lifecycle, Pando> facade) {
        EntityRuntime runtime = lifecycle.runtime();
        Settings settings = runtime.settings();
        Pando pando = facade.apply(lifecycle);
        runtime.node().addResources(Resources.of(pando, runtime));
        settings.resources.forEach(runtime.node()::addResources);

        List<Supervisable> tree = new ArrayList<>(runtime.children());
        Supervisable[] own = Stream.concat(
                        settings.children.stream().map(child -> child.apply(pando)),
                        lifecycle.singletons().all().stream())
                .toArray(Supervisable[]::new);
        tree.add(ChildSpec.of("application", Supervisor.of(Strategy.ONE_FOR_ONE, own)));
        lifecycle.defer(tree);

        // Topics work while the entities are deferred. A supervisor of their own restarts them without the entities.
        List<Supervisable> first = new ArrayList<>(base);
        first.add(ChildSpec.of("topics", Supervisor.of(Strategy.ONE_FOR_ONE, runtime.topics())));
        lifecycle.start(Supervisor.of(Strategy.REST_FOR_ONE, first.toArray(Supervisable[]::new)));
        if (!settings.entitiesDeferred) {
            lifecycle.startDeferred();
        }
        return pando;
    }

    private Launcher() {}
}
