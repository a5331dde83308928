package dev.pando.entities.testkit;

import dev.pando.Pando;
import dev.pando.cluster.Cluster;
import dev.pando.core.ChildSpec;
import dev.pando.core.Node;
import dev.pando.entities.internal.Launcher;
import dev.pando.entities.internal.Stores;
import dev.pando.entities.testkit.internal.MemoryEntityStore;
import dev.pando.entities.testkit.internal.SingleMemberEngine;
import dev.pando.sql.internal.entities.EntityStore;
import java.util.Optional;
import java.util.function.Supplier;

/// Starts one node in real time, with an empty store on the heap and without a socket. Use it to test the code that
/// calls your entities, such as a web controller.
///
/// ```java
/// try (Pando pando = InMemoryPando.start(Counter.class)) {
///     assertThat(pando.call(new Counter("ada"), new Counter.Add(1))).isEqualTo(1);
/// }
/// ```
///
/// Requests and states are serialized as in production. All data is lost when the node closes. The node runs the
/// regional entities of all regions. It has no SQL database, so it skips `effects().write`.
public final class InMemoryPando {

    /// Starts a node that stores its entities in memory.
    ///
    /// @param types as for [Pando#builder]
    public static Pando start(Class<?>... types) {
        return start(Pando.builder(types));
    }

    /// Starts a node with the builder's resources and settings. Its names and cluster settings have no effect.
    public static Pando start(Pando.Builder builder) {
        Node node = Node.start("test");
        try {
            Cluster cluster = Cluster.of(node, SingleMemberEngine::new);
            ChildSpec membership = cluster.childSpec();
            node.start(membership.behaviour(), membership.name().orElseThrow());
            Supplier<EntityStore> store =
                    () -> new MemoryEntityStore(node.host().clock()::now);
            var stores = new Stores(store, _ -> store.get(), Optional.empty());
            return builder.start(new Launcher.Attachment(cluster, stores, MemoryLeaseStore::new, true));
        } catch (RuntimeException | Error e) {
            node.close();
            throw e;
        }
    }

    private InMemoryPando() {}
}
