package dev.pando.sql.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/// A semaphore of all nodes for their lock waits behind a pooler, made of advisory locks.
///
/// The size of a node's pool says nothing about the pooler's connections to the server, which all nodes share. A
/// slot belongs to a transaction, so the server frees it even if its node crashes.
final class PoolerSlots {

    /// With a node's guaranteed wait, that is half of PgBouncer's `default_pool_size`.
    static final int DEFAULT_COUNT = 9;

    /// "pndw" in ASCII. Nodes of all releases must agree on it.
    private static final int KEY = 0x706e6477;

    private PoolerSlots() {}

    static boolean tryAcquire(Connection connection, int count) throws SQLException {
        String query = "select slot from generate_series(1, %s) slot where pg_try_advisory_xact_lock(%s, slot) limit 1"
                .formatted(count, KEY);
        return !Sql.texts(connection, query).isEmpty();
    }
}
