package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.internal.entities.Checkpoint;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.jdbc.Product;
import java.sql.SQLException;
import java.util.Optional;

/// The row of a cluster, and the counters by which its holders notice a restore.
record ClusterTable(Statements sql, int cluster) {

    static Optional<Integer> find(Statements sql, String name) throws SQLException {
        return sql.first("select cluster from pando_entity_cluster where name = ?", row -> row.getInt(1), name);
    }

    /// Creates the row unless another node has, and returns the cluster's number.
    static int register(Statements sql, String name) throws SQLException {
        var _ = sql.update(
                sql.product() == Product.H2
                        ? "merge into pando_entity_cluster (name) key (name) values (?)"
                        : "insert into pando_entity_cluster (name) values (?) on conflict do nothing",
                name);
        return find(sql, name).orElseThrow();
    }

    Optional<Integer> shardCount() throws SQLException {
        return sql.first(
                "select shards from pando_entity_cluster where cluster = ? and shards is not null",
                row -> row.getInt(1),
                cluster);
    }

    /// Locks the cluster's row, creates the shards if they are missing, and returns their number. New shards end
    /// the epoch, because their tokens start again.
    int createShards(int proposed) throws SQLException {
        var _ = sql.update(
                "update pando_entity_cluster set shards = coalesce(shards, ?) where cluster = ?", proposed, cluster);
        int count = shardCount().orElseThrow();
        if (!sql.exists("select 1 from pando_entity_shard where cluster = ? and shard = 0", cluster)) {
            var _ = sql.update("""
                insert into pando_entity_shard (cluster, shard, holder, token, since)
                with recursive numbers (n) as (select 0 union all select n + 1 from numbers where n + 1 < %s)
                select %s, n, 0, 0, 0 from numbers
                """.formatted(count, cluster));
            setEpoch(Checkpoint.NO_EPOCH);
        }
        return count;
    }

    Checkpoint checkpoint(Holder holder) throws SQLException {
        String query = """
            select c.epoch, (select max(h.counter) from pando_entity_counter h where h.cluster = ? and h.holder = ?)
            from pando_entity_cluster c
            where c.cluster = ? and exists (select 1 from pando_entity_shard s where s.cluster = ? and s.shard = 0)
            """;
        return sql.first(
                        query,
                        row -> new Checkpoint(row.getLong(1), row.getLong(2)),
                        cluster,
                        holder.id(),
                        cluster,
                        cluster)
                .orElse(Checkpoint.NONE);
    }

    void setEpoch(long epoch) throws SQLException {
        var _ = sql.update("update pando_entity_cluster set epoch = ? where cluster = ?", epoch, cluster);
    }

    /// Only for a database with one writer at a time.
    void setCounter(Holder holder, long counter) throws SQLException {
        var _ = sql.update(
                sql.replaceInto() + " pando_entity_counter (cluster, holder, counter) values (?, ?, ?)",
                cluster,
                holder.id(),
                counter);
    }

    /// Deletes the counters of all lanes of holders that have neither a shard nor a lease, not even an ended one.
    boolean purgeCounters(int max) throws SQLException {
        String orphaned = """
            cluster = ?
                and not exists (select 1 from pando_entity_lease l
                    where l.cluster = ? and pando_entity_counter.holder - l.holder between 0 and %1$s)
                and not exists (select 1 from pando_entity_shard s
                    where s.cluster = ? and s.holder <> 0 and pando_entity_counter.holder - s.holder between 0 and %1$s)
            """.formatted(Holder.LANE_MAX);
        return sql.deleteSome("pando_entity_counter", orphaned, "holder", max, cluster, cluster, cluster);
    }
}
