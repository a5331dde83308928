package dev.pando.entities.testkit.internal;

import dev.pando.sql.internal.entities.AdminStore;
import dev.pando.sql.internal.entities.Changes;
import dev.pando.sql.internal.entities.ClaimedJob;
import dev.pando.sql.internal.entities.EntitySnapshot;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.JobSurvey;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Operation.Claim.Demand;
import dev.pando.sql.internal.entities.Settlement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The queues and claims of the jobs and actions in the [Inboxes].
final class JobTable {

    private record Claim(Holder holder, long token) {}

    /// What a job has beyond its entry.
    private record Columns(
            String queue,
            boolean isJob,
            String error,
            @Nullable Claim claim) {
        Columns with(String otherError, @Nullable Claim otherClaim) {
            return new Columns(queue, isJob, otherError, otherClaim);
        }
    }

    private record Row(Inboxes.Entry entry, Columns columns) {}

    private final Inboxes inboxes;
    private final SortedMap<Long, Columns> byNumber = new TreeMap<>();

    JobTable(Inboxes inboxes) {
        this.inboxes = inboxes;
    }

    JobTable copy(Inboxes copied) {
        var copy = new JobTable(copied);
        copy.byNumber.putAll(byNumber);
        return copy;
    }

    void add(Key entity, Changes.Action action, Instant now) {
        Inboxes.Entry entry =
                inboxes.newEntry(entity, Item.Type.ACTION, action.id(), now, action.payload(), action.trace());
        inboxes.put(entry);
        byNumber.put(entry.item().number(), new Columns(action.queue(), action.isJob(), "", null));
    }

    void move(long number, String queue) {
        byNumber.computeIfPresent(number, (_, job) -> new Columns(queue, job.isJob(), job.error(), job.claim()));
    }

    /// By number, and without dead letters.
    private Stream<Row> rows(Predicate<Columns> condition) {
        return byNumber.entrySet().stream()
                .filter(job -> condition.test(job.getValue()))
                .flatMap(job -> inboxes.find(job.getKey()).map(entry -> new Row(entry, job.getValue())).stream())
                .filter(row -> row.entry().dead() == null);
    }

    private Stream<Row> rows(String queue, boolean claimed) {
        return rows(job -> job.queue().equals(queue) && claimed == (job.claim() != null));
    }

    List<ClaimedJob> claim(Holder holder, Operation.Claim claim, Instant now) {
        List<ClaimedJob> claimed = new ArrayList<>();
        for (Demand demand : claim.demands()) {
            long free = demand.concurrency().orElse(Integer.MAX_VALUE)
                    - rows(demand.queue(), true).count();
            List<Row> chosen = rows(demand.queue(), false)
                    .filter(row -> !row.entry().waits(now))
                    .sorted(Comparator.comparing(row ->
                            row.entry().isReady() ? Instant.MAX : row.entry().notBefore()))
                    .limit(Math.clamp(free, 0, demand.places()))
                    .toList();
            for (Row row : chosen) {
                Item item = row.entry().item();
                String error = row.columns().error();
                byNumber.put(item.number(), row.columns().with(error, new Claim(holder, claim.token())));
                claimed.add(new ClaimedJob(row.entry().entity(), demand.queue(), item, claim.token(), error));
            }
        }
        return claimed;
    }

    void finish(Operation.Finish finish, Instant now) {
        Item job = finish.job().item();
        if (inboxes.find(job.number())
                .filter(entry -> entry.item().name().equals(job.name()))
                .isPresent()) {
            inboxes.settle(new Settlement.Done(job.number()), now);
            byNumber.remove(job.number());
            finish.outcome()
                    .ifPresent(outcome -> inboxes.add(
                            finish.job().entity(), Item.Type.MESSAGE, finish.sender(), now, outcome, job.trace()));
        }
    }

    void fail(Operation.Fail fail, Instant now) {
        Settlement.Failed failure = fail.failure();
        Columns job = byNumber.get(failure.number());
        if (job != null && job.claim() != null && job.claim().token() == fail.claim()) {
            inboxes.settle(failure, now);
            byNumber.put(failure.number(), job.with(failure.error(), fail.keepsClaim() ? job.claim() : null));
        }
    }

    /// Describes any item.
    EntitySnapshot.Entry describe(Inboxes.Entry entry, Item cutOff) {
        Columns job = byNumber.getOrDefault(cutOff.number(), new Columns("", false, "", null));
        boolean dead = entry.dead() != null;
        Optional<String> runner = Optional.ofNullable(dead ? null : job.claim())
                .map(claim -> claim.holder().node());
        return new EntitySnapshot.Entry(
                cutOff,
                job.queue(),
                job.isJob(),
                entry.isReady() || dead || runner.isPresent() ? Optional.empty() : Optional.of(entry.notBefore()),
                false,
                dead,
                runner,
                entry.error());
    }

    AdminStore.Dead withQueue(AdminStore.Dead dead) {
        Columns job = byNumber.get(dead.item().number());
        return job == null
                ? dead
                : new AdminStore.Dead(dead.entity(), dead.item(), dead.time(), dead.error(), job.queue());
    }

    JobSurvey survey(Instant now, int sizeMax, Predicate<Holder> expired) {
        SortedMap<String, List<Row>> queues = new TreeMap<>();
        List<JobSurvey.Claim> claims = new ArrayList<>();
        rows(_ -> true).forEach(row -> {
            Columns job = row.columns();
            Item item = row.entry().item();
            if (job.claim() instanceof Claim(Holder holder, long token)) {
                claims.add(new JobSurvey.Claim(
                        job.queue(),
                        item.number(),
                        holder.id(),
                        token,
                        item.attempts(),
                        job.error(),
                        expired.test(holder)));
            } else {
                queues.computeIfAbsent(job.queue(), _ -> new ArrayList<>()).add(row);
            }
        });
        return new JobSurvey(
                queues.values().stream()
                        .map(rows -> describe(rows, now, sizeMax))
                        .toList(),
                claims);
    }

    private static JobSurvey.Queue describe(List<Row> rows, Instant now, int sizeMax) {
        Row first = rows.getFirst();
        Optional<Instant> since = rows.stream()
                .map(Row::entry)
                .filter(entry -> !entry.waits(now))
                .findFirst()
                .map(entry -> Collections.max(List.of(entry.item().due(), entry.notBefore())));
        return new JobSurvey.Queue(
                first.columns().queue(),
                first.entry().entity().kind(),
                first.columns().isJob(),
                since,
                Math.min(rows.size(), sizeMax));
    }
}
