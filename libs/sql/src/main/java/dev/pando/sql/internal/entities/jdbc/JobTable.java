package dev.pando.sql.internal.entities.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pando.sql.internal.entities.ClaimedJob;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.JobSurvey;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Operation.Claim.Demand;
import dev.pando.sql.internal.entities.Settlement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// The jobs and actions among the items. PostgreSQL changes them through the functions of a [PostgresBatch].
///
/// **Problem.** Waiting and running must cost no writes, a dead node's jobs must resume soon, and release 0.3 must run
/// the actions but never see a job.
///
/// **Approach.** Each class has a queue in one index. A claim marks a row with its holder, and lives by that holder's
/// lease, so the renewal of the lease renews all claims. An action keeps the statuses that release 0.3 knows, and looks
/// postponed while it is claimed. A job has a status that no query of that release selects.
///
/// **Invariant.** An outcome is inserted only by the transaction that deletes its job.
record JobTable(Statements sql, int cluster) {

    private static final String UNCLAIMED = """
         from {items i by queued}
        where i.cluster = ? and i.type = {ACTION} and i.holder is null and i.dead_since is null
        """;
    private static final String IN_ORDER = " order by i.cluster, i.queue, i.wake_at, i.nr limit ";
    private static final String CLAIMED = """
         from {items i by claimed}
        where i.cluster = ? and i.holder is not null and i.dead_since is null
        """;

    /// Release 0.3 runs the actions of its shards without a claim.
    private static final String CLAIMABLE = """
         and (i.status = {JOB} or not exists (
            select 1 from pando_entity_shard s, pando_entity_lease l
            where s.cluster = i.cluster and s.shard = i.shard and l.cluster = s.cluster and l.holder = s.holder
                and l.holder <> ? and l.queues is null and %s))
        """.formatted(ShardTable.LEASED);

    private static final String CLAIMS = """
        select i.queue, i.nr, i.holder, i.claim, i.attempts, i.error,
            (select l.ends_at - {CLOCK} between ? and l.duration + 1000000 from pando_entity_lease l
            where l.cluster = i.cluster and l.holder = i.holder)
        %s and i.queue >= ''
        """.formatted(CLAIMED);

    JobSurvey survey(long now, int sizeMax) throws SQLException {
        List<JobSurvey.Queue> queues = new ArrayList<>();
        for (Optional<Head> head = head(">=", "");
                head.isPresent();
                head = head(">", head.get().queue())) {
            String name = head.get().queue();
            queues.add(new JobSurvey.Queue(
                    name, head.get().kind(), head.get().isJob(), availableSince(name, now), size(name, sizeMax)));
        }
        List<JobSurvey.Claim> claims = sql.list(
                CLAIMS,
                row -> new JobSurvey.Claim(
                        row.getString(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getLong(4),
                        row.getInt(5),
                        Columns.text(row.getBytes(6)),
                        !row.getBoolean(7)),
                -Columns.micros(Operation.Claim.GRACE),
                cluster);
        return new JobSurvey(queues, claims);
    }

    private record Head(String queue, String kind, boolean isJob) {}

    /// Jumps to the next queue in the index.
    private Optional<Head> head(String comparison, String queue) throws SQLException {
        return sql.first(
                "select i.queue, i.kind, i.status" + UNCLAIMED + "and i.queue " + comparison + " ?" + IN_ORDER + 1,
                row -> new Head(row.getString(1), row.getString(2), row.getInt(3) == Status.JOB.code),
                cluster,
                queue);
    }

    private Optional<Instant> availableSince(String queue, long now) throws SQLException {
        String query = "select i.due_at, i.wake_at" + UNCLAIMED + "and i.queue = ? and i.wake_at ";
        Statements.Reader<Instant> since = row -> Columns.instant(Math.max(row.getLong(1), row.getLong(2)));
        Optional<Instant> fresh = sql.first(query + "is null" + IN_ORDER + 1, since, cluster, queue);
        return fresh.isPresent() ? fresh : sql.first(query + "<= ?" + IN_ORDER + 1, since, cluster, queue, now);
    }

    private int size(String queue, int max) throws SQLException {
        String query = "select count(*) from (select 1" + UNCLAIMED + "and i.queue = ? limit ?) counted";
        return max == 0
                ? 0
                : sql.first(query, row -> row.getInt(1), cluster, queue, max).orElseThrow();
    }

    List<ClaimedJob> claim(Holder holder, Operation.Claim claim, long now) throws SQLException {
        String mark = """
            update pando_entity_item
            set holder = ?, claim = ?, wake_at = ?, status = case status when {JOB} then {JOB} else {WAITING} end
            where nr = ?
            """;
        List<ClaimedJob> claimed = new ArrayList<>();
        for (Demand demand : claim.demands()) {
            for (ClaimedJob job : available(holder, claim.token(), demand, now)) {
                var _ = sql.update(
                        mark,
                        holder.id(),
                        claim.token(),
                        Columns.micros(demand.until()),
                        job.item().number());
                claimed.add(job);
            }
        }
        return claimed;
    }

    private List<ClaimedJob> available(Holder holder, long token, Demand demand, long now) throws SQLException {
        int places = places(demand);
        String query = "select " + ItemTable.ITEM + ", i.shard, i.kind, i.id, i.error" + UNCLAIMED + CLAIMABLE;
        ToIntFunction<ClaimedJob> bytes = job -> job.item().payload().length;
        Statements.Reader<ClaimedJob> reader = row -> new ClaimedJob(
                new Key(row.getInt("shard"), row.getString("kind"), row.getString("id")),
                demand.queue(),
                ItemTable.item(row),
                token,
                Columns.text(row.getBytes("error")));
        List<ClaimedJob> jobs = new ArrayList<>();
        for (String due : List.of("<= " + now, "is null")) {
            if (jobs.size() < places) {
                jobs.addAll(sql.listUpTo(
                        Operation.Load.BYTES_MAX - jobs.stream().mapToInt(bytes).sum(),
                        bytes,
                        query + "and i.queue = ? and i.wake_at " + due + IN_ORDER + "?",
                        reader,
                        cluster,
                        holder.id(),
                        demand.queue(),
                        places - jobs.size()));
            }
        }
        return jobs;
    }

    private int places(Demand demand) throws SQLException {
        if (demand.concurrency().isEmpty()) {
            return demand.places();
        }
        String query = "select count(*)" + CLAIMED + "and i.queue = ?";
        int running =
                sql.first(query, row -> row.getInt(1), cluster, demand.queue()).orElseThrow();
        return Math.min(demand.places(), demand.concurrency().getAsInt() - running);
    }

    /// The id is part of the condition, because a restored database issues numbers again.
    void finish(Operation.Finish finish, long now) throws SQLException {
        Item job = finish.job().item();
        if (sql.update("delete from pando_entity_item where nr = ? and name = ?", job.number(), job.name()) == 1
                && finish.outcome().isPresent()) {
            var outcome = NewItem.of(
                    cluster,
                    finish.job().entity(),
                    Item.Type.MESSAGE,
                    finish.sender(),
                    now,
                    finish.outcome().get(),
                    job.trace());
            new ItemTable(sql, cluster).insert(ItemTable.NAME, outcome);
        }
    }

    void fail(Operation.Fail fail, long now) throws SQLException {
        Settlement.Failed failure = fail.failure();
        String update = """
            update pando_entity_item
            set status = case when ? then {DEAD} else status end, dead_since = ?, wake_at = ?, attempts = ?,
                error = ?, holder = case when ? then holder end, claim = case when ? then claim end,
                was_job = (was_job or status = {JOB})
            where nr = ? and claim = ? and status <> {DEAD}
            """;
        boolean dead = failure.retryAt().isEmpty();
        var _ = sql.update(
                update,
                dead,
                dead ? now : null,
                failure.retryAt().map(Columns::micros).orElse(null),
                failure.attempts(),
                failure.error().getBytes(UTF_8),
                fail.keepsClaim(),
                fail.keepsClaim(),
                failure.number(),
                fail.claim());
    }
}
