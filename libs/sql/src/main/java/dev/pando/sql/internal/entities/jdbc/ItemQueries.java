package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.internal.entities.EntityStore.Dead;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/// What operators read about the items of a cluster.
record ItemQueries(Statements sql, int cluster) {

    private static final String DEAD_LETTERS = """
        select %s, i.shard, i.kind, i.id, i.dead_since, i.error, i.queue from {items i by dead}
        where (i.cluster, i.nr) > (?, ?) and i.cluster <= ? and i.status = {DEAD}
        order by i.cluster, i.nr limit ?
        """.formatted(ItemTable.ITEM);

    private static final String OLDEST = """
        select i.due_at from {items i by age}
        where i.cluster = ? and i.kind = ? and i.type = ? and i.dead_since is null and i.due_at <= ?
        order by i.cluster, i.kind, i.type, i.dead_since, i.due_at limit 1
        """;

    List<Dead> deadLetters(long after, int max) throws SQLException {
        return sql.list(
                DEAD_LETTERS,
                row -> new Dead(
                        new Key(row.getInt("shard"), row.getString("kind"), row.getString("id")),
                        ItemTable.item(row),
                        Columns.instant(row.getLong("dead_since")),
                        Columns.error(row.getBytes("error")),
                        row.getString("queue")),
                cluster,
                after,
                cluster,
                max);
    }

    long countDeadLetters() throws SQLException {
        String query = "select count(*) from {items i by dead} where i.cluster = ? and i.status = {DEAD}";
        return sql.first(query, row -> row.getLong(1), cluster).orElseThrow();
    }

    /// Jumps from kind to kind in an index.
    SortedSet<String> kinds() throws SQLException {
        return sql.distinct("""
            select i.kind from {items i by age} where i.cluster = ? and i.kind > ?
            order by i.cluster, i.kind limit 1
            """, cluster);
    }

    /// For each type, the earliest due time of an item that is due and no dead letter.
    SortedMap<Item.Type, Instant> oldest(long now) throws SQLException {
        SortedMap<Item.Type, Instant> oldest = new TreeMap<>();
        for (String kind : kinds()) {
            for (Item.Type type : Item.Type.values()) {
                long until = type == Item.Type.TIMER ? now : Long.MAX_VALUE;
                sql.first(OLDEST, row -> Columns.instant(row.getLong(1)), cluster, kind, Columns.code(type), until)
                        .ifPresent(due -> oldest.merge(type, due, (a, b) -> Collections.min(List.of(a, b))));
            }
        }
        return oldest;
    }
}
