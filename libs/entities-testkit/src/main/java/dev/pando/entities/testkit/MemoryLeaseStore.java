package dev.pando.entities.testkit;

import dev.pando.core.LeaseStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The leases of the singletons of one [InMemoryPando].
final class MemoryLeaseStore implements LeaseStore {

    private final Map<String, Row> rows = new HashMap<>();

    @Override
    public synchronized Optional<Row> read(String cluster, String name) {
        return Optional.ofNullable(rows.get(name));
    }

    @Override
    public synchronized boolean compareAndSet(String cluster, String name, Row next) {
        boolean follows =
                next.version() == read(cluster, name).map(Row::version).orElse(0L) + 1;
        if (follows) {
            rows.put(name, next);
        }
        return follows;
    }
}
