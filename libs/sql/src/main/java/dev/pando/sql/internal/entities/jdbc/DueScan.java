package dev.pando.sql.internal.entities.jdbc;

import dev.pando.core.TimerStore.Position;
import dev.pando.sql.internal.entities.EntityStore.DuePage;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Key;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/// Finds entities with available items. It merges the ready items and those whose wait is over by time, so that
/// neither can starve the other.
record DueScan(Statements sql, int cluster, InboxFloors floors) {

    /// Bounds the work for one page.
    private static final int PAGE_ITEMS_MAX = 1000;

    private static final String READY = query("{items i by ready}", "{READY}", "i.due_at");
    private static final String WAITING = query("{items i by waiting}", "{WAITING}", "i.wake_at");

    /// @param blocked the messages to park, see [ItemTable]
    record Found(DuePage page, List<Long> blocked) {}

    private record Candidate(long time, long number, Key key, boolean blocked) {}

    Found page(Holder holder, long now, Optional<Position> after, int max) throws SQLException {
        List<Candidate> candidates = new ArrayList<>(candidates(READY, after, Long.MAX_VALUE));
        candidates.forEach(ready -> floors.met(ready.key(), ready.number()));
        candidates.addAll(candidates(WAITING, after, now));
        candidates.sort(Comparator.comparingLong(Candidate::time).thenComparingLong(Candidate::number));
        Set<Integer> foreign = candidates.isEmpty() ? Set.of() : new ShardTable(sql, cluster).leasedToOthers(holder);

        SequencedSet<Key> entities = new LinkedHashSet<>();
        List<Long> blocked = new ArrayList<>();
        int seen = 0;
        while (seen < Math.min(candidates.size(), PAGE_ITEMS_MAX) && entities.size() < max) {
            Candidate candidate = candidates.get(seen++);
            if (foreign.contains(candidate.key().shard())) {
                continue;
            }
            if (candidate.blocked()) {
                blocked.add(candidate.number());
            } else {
                entities.add(candidate.key());
            }
        }
        Optional<Position> next = Optional.empty();
        if (seen < candidates.size()) {
            Candidate last = candidates.get(seen - 1);
            next = Optional.of(new Position(Columns.instant(last.time()), last.number()));
        }
        Optional<Instant> first = candidates.stream().findFirst().map(candidate -> Columns.instant(candidate.time()));
        return new Found(new DuePage(List.copyOf(entities), next, first), blocked);
    }

    /// Reads one more than a page uses, to learn whether it is the last.
    private static String query(String items, String status, String time) {
        return """
            select %3$s, i.nr, i.shard, i.kind, i.id, case when i.type = {MESSAGE} then (%4$s) end from %1$s
            where i.cluster = ? and i.status = %2$s and (%3$s, i.nr) > (?, ?) and %3$s <= ?
                    and i.type <> {ACTION}
            order by %3$s, i.nr limit %5$s
            """.formatted(items, status, time, ItemTable.BLOCKER, PAGE_ITEMS_MAX + 1);
    }

    private List<Candidate> candidates(String query, Optional<Position> after, long until) throws SQLException {
        return sql.list(
                query,
                row -> new Candidate(
                        row.getLong(1),
                        row.getLong(2),
                        new Key(row.getInt(3), row.getString(4), row.getString(5)),
                        row.getInt(6) == 1),
                cluster,
                after.map(position -> Columns.micros(position.time())).orElse(Long.MIN_VALUE),
                after.map(Position::number).orElse(0L),
                until);
    }
}
