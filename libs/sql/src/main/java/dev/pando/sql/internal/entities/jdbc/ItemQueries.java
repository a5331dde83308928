package dev.pando.sql.internal.entities.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pando.sql.internal.entities.EntityStore.Dead;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// What operators read about the items of a cluster.
record ItemQueries(Statements sql, int cluster) {

    List<Dead> deadLetters(long after, int max) throws SQLException {
        return sql.list(
                "select " + ItemTable.ITEM + ", i.shard, i.kind, i.id, i.dead_since, i.error from "
                        + sql.product().items("i", "dead")
                        + " where (i.cluster, i.nr) > (?, ?) and i.cluster <= ? and i.status = 3"
                        + " order by i.cluster, i.nr limit ?",
                row -> new Dead(
                        new Key(row.getInt("shard"), row.getString("kind"), row.getString("id")),
                        ItemTable.item(row),
                        Columns.instant(row.getLong("dead_since")),
                        new String(row.getBytes("error"), UTF_8)),
                cluster,
                after,
                cluster,
                max);
    }

    long countDeadLetters() throws SQLException {
        return sql.first(
                        "select count(*) from " + sql.product().items("i", "dead")
                                + " where i.cluster = ? and i.status = 3",
                        row -> row.getLong(1),
                        cluster)
                .orElseThrow();
    }

    /// Jumps from kind to kind in an index.
    SortedSet<String> kinds() throws SQLException {
        SortedSet<String> kinds = new TreeSet<>();
        String last = "";
        while (true) {
            Optional<String> next = sql.first(
                    "select i.kind from " + sql.product().items("i", "age")
                            + " where i.cluster = ? and i.kind > ? order by i.cluster, i.kind limit 1",
                    row -> row.getString(1),
                    cluster,
                    last);
            if (next.isEmpty()) {
                return kinds;
            }
            last = next.get();
            kinds.add(last);
        }
    }

    /// For each type, the earliest due time of an item that is due and no dead letter.
    SortedMap<Item.Type, Instant> oldest(long now) throws SQLException {
        SortedMap<Item.Type, Instant> oldest = new TreeMap<>();
        for (String kind : kinds()) {
            for (Item.Type type : Item.Type.values()) {
                sql.first(
                                "select i.due_at from " + sql.product().items("i", "age")
                                        + " where i.cluster = ? and i.kind = ? and i.type = ?"
                                        + " and i.dead_since is null and i.due_at <= ?"
                                        + " order by i.cluster, i.kind, i.type, i.dead_since, i.due_at limit 1",
                                row -> Columns.instant(row.getLong(1)),
                                cluster,
                                kind,
                                Columns.code(type),
                                type == Item.Type.TIMER ? now : Long.MAX_VALUE)
                        .ifPresent(due -> oldest.merge(type, due, (a, b) -> Collections.min(List.of(a, b))));
            }
        }
        return oldest;
    }
}
