package dev.pando.entities.testkit;

import dev.pando.contract.EntityStoreContract;
import dev.pando.entities.testkit.internal.MemoryEntityStore;
import dev.pando.sql.internal.entities.EntityStore;
import java.util.HashMap;
import java.util.Map;

final class MemoryEntityStoreTest extends EntityStoreContract {

    private final Map<String, EntityStore> clusters = new HashMap<>();
    private long nanos;

    @Override
    protected EntityStore open(String clusterName) {
        return clusters.computeIfAbsent(clusterName, _ -> new MemoryEntityStore(() -> nanos));
    }

    @Override
    protected void endLeases() {
        nanos += EntityStore.LEASE.toNanos();
    }
}
