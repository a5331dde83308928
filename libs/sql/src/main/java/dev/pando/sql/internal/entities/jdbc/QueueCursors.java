package dev.pando.sql.internal.entities.jdbc;

import dev.pando.sql.internal.entities.JobSurvey;
import dev.pando.sql.internal.entities.Operation;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/// Where claims on PostgreSQL start to read each queue. `pando_entity_start_jobs` maintains the cursors.
///
/// **Problem.** While another session keeps an old snapshot, the indexes keep the entries of all finished jobs. A claim
/// would step over them to find the next job, and again to count the running ones.
///
/// **Approach.** A cursor follows the head of its queue, and lists the claimed jobs if the queue has a limit. A job
/// can appear behind the cursor, as a retried dead letter does. A survey finds it, and the next claim moves the
/// cursor back.
///
/// **Invariant.** A cursor only delays a job until the next complete survey.
record QueueCursors(Statements sql, int cluster) {

    /// A cursor stays this far behind the head, because concurrent commits become visible out of order.
    static final Duration LAG = Duration.ofMillis(50);

    /// An incomplete survey starts so far before the cursor, for the commits that took longer than the lag.
    private static final JobSurvey.Head OVERLAP = new JobSurvey.Head(1000, Columns.micros(Operation.Claim.GRACE));

    /// Jumps from queue to queue, backwards because the live version of each row is the last one.
    private static final String ALL = """
        with recursive found as (
            (select * from pando_entity_cursor where cluster = ? order by queue desc, version desc limit 1)
            union all
            select c.* from found f, lateral (
                select * from pando_entity_cursor c where c.cluster = f.cluster and c.queue < f.queue
                order by c.queue desc, c.version desc limit 1) c)
        select queue, from_nr, from_wake_at, coalesce(claimed, array[]::bigint[]) from found
        """;

    record Cursor(String queue, JobSurvey.Head from, List<Long> claimed) {}

    List<Cursor> withOverlap() throws SQLException {
        return sql.list(
                ALL,
                row -> new Cursor(
                        row.getString(1),
                        new JobSurvey.Head(row.getLong(2) - OVERLAP.number(), row.getLong(3) - OVERLAP.retryMicros()),
                        List.of((Long[]) row.getArray(4).getArray())),
                cluster);
    }
}
