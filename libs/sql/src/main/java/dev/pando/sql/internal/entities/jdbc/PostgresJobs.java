package dev.pando.sql.internal.entities.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pando.sql.internal.entities.ClaimedJob;
import dev.pando.sql.internal.entities.EntityStore.Holder;
import dev.pando.sql.internal.entities.Item;
import dev.pando.sql.internal.entities.Key;
import dev.pando.sql.internal.entities.Operation;
import dev.pando.sql.internal.entities.Operation.Claim.Demand;
import dev.pando.sql.internal.entities.Settlement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;

/// The operations on jobs and actions in one [PostgresBatch].
final class PostgresJobs {

    private final ArrayArguments finished =
            new ArrayArguments("job", "nr int8", "id text", "sender text", "digest bytea", "outcome bytea");
    private final ArrayArguments failures = new ArrayArguments(
            "failure", "nr int8", "claim int8", "attempts int4", "until int8", "error bytea", "keeps_claim bool");
    private final ArrayArguments demands =
            new ArrayArguments("demand", "queue text", "places int4", "concurrency int4", "until int8");
    private final int cluster;
    private Operation.Claim claim = new Operation.Claim(0, List.of());

    PostgresJobs(int cluster) {
        this.cluster = cluster;
    }

    void add(Operation.Finish finish) {
        ClaimedJob job = finish.job();
        byte[] digest = Columns.nameDigest(Columns.owner(cluster, job.entity()), Item.Type.MESSAGE, finish.sender());
        finished.add(
                job.item().number(),
                job.item().name(),
                finish.sender(),
                digest,
                finish.outcome().orElse(null));
    }

    void add(Operation.Fail fail) {
        Settlement.Failed failure = fail.failure();
        failures.add(
                failure.number(),
                fail.claim(),
                failure.attempts(),
                failure.retryAt().map(Columns::micros).orElse(null),
                failure.error().getBytes(UTF_8),
                fail.keepsClaim());
    }

    void add(Operation.Claim only) {
        claim = only;
        for (Demand demand : only.demands()) {
            Integer concurrency =
                    demand.concurrency().isPresent() ? demand.concurrency().getAsInt() : null;
            demands.add(demand.queue(), demand.places(), concurrency, Columns.micros(demand.until()));
        }
    }

    boolean mayWaitForLock() {
        return !finished.isEmpty() || !failures.isEmpty();
    }

    void addCalls(FunctionCalls calls, Holder holder, long now) {
        calls.addIfUsed("pando_entity_finish_jobs", List.of(now), finished);
        calls.addIfUsed("pando_entity_fail_jobs", List.of(now), failures);
        calls.addIfUsed(
                "pando_entity_claim_jobs",
                List.of(cluster, holder.id(), claim.token(), now, Operation.Load.BYTES_MAX),
                demands);
    }

    /// Reads a row of `pando_entity_claim_jobs`.
    ClaimedJob claimed(ResultSet row) throws SQLException {
        String[] texts = row.getString("name").split("\t", -1);
        return new ClaimedJob(
                new Key(row.getInt("type"), texts[0], texts[1]),
                claim.demands().get(row.getInt("n") - 1).queue(),
                new Item(
                        row.getLong("nr"),
                        Item.Type.ACTION,
                        texts[2],
                        Columns.instant(row.getLong("at")),
                        row.getBytes("content"),
                        row.getInt("attempts"),
                        Columns.text(HexFormat.of().parseHex(texts[3]))),
                claim.token(),
                Columns.text(row.getBytes("header")));
    }
}
