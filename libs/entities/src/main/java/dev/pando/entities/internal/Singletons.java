package dev.pando.entities.internal;

import dev.pando.cluster.Cluster;
import dev.pando.cluster.Singleton;
import dev.pando.core.ChildSpec;
import dev.pando.core.GenServer;
import dev.pando.core.LeaseStore;
import dev.pando.core.Protocols;
import dev.pando.core.wire.TypeArguments;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The singletons of a node's builder.
public final class Singletons {

    private final Map<String, Singleton> byName = new LinkedHashMap<>();

    /// @param leases called only if there is a singleton, because it may create a table
    Singletons(Cluster cluster, List<ChildSpec> specs, Supplier<LeaseStore> leases) {
        if (specs.isEmpty()) {
            return;
        }
        LeaseStore store = leases.get();
        for (ChildSpec spec : specs) {
            // Only its messages are serialized, so the behaviour itself may hold services.
            if (spec.behaviour() instanceof GenServer<?, ?> server) {
                TypeArguments.classOf(server.getClass(), GenServer.class, 0)
                        .filter(type -> type.isSealed() || type.isRecord() || type.isEnum())
                        .ifPresent(type -> cluster.node().addProtocols(Protocols.of(type)));
            }
            byName.put(spec.id(), Singleton.of(cluster, spec, store));
        }
    }

    public Singleton named(String name) {
        Singleton singleton = byName.get(name);
        if (singleton == null) {
            throw new IllegalArgumentException("this node has no singleton '" + name + "', only " + byName.keySet()
                    + "; add it with Pando.builder(…).singleton(…)");
        }
        return singleton;
    }

    Collection<Singleton> all() {
        return byName.values();
    }
}
