package dev.pando.sql.internal.jdbc;

import dev.pando.sql.internal.locks.LockWait;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Reads the waits of several server processes from PostgreSQL. One query serves all, because `pg_locks` and each
/// call of `pg_blocking_pids` briefly stop the server's lock manager.
final class LockQuery {

    /// Each running transaction has a lock of the type `virtualxid`. An idle session can still have advisory
    /// locks, and a prepared transaction has no process: `pg_blocking_pids` calls it 0.
    ///
    /// A lock of the type `tuple` is only the first place in a row's queue. Not every waiter has one, and the
    /// row is then in one of the tables in which its transaction locks rows.
    private static final String WAITS = """
        with recursive watched (waiter) as (
            select unnest(?::int[])
        ), locks as (
            select *, (locktype, database, relation, virtualxid, transactionid, classid, objid, objsubid)::text as id
            from pg_locks
            where pid in (table watched) or pid is null or not granted or locktype in ('virtualxid', 'advisory')
        ), involved (pid) as (
            table watched union select unnest(pg_blocking_pids(pid)) from involved
        ), queues as materialized (
            select pid, pg_blocking_pids(pid) as blockers from involved
        )
        select wait.*, array(select distinct virtualtransaction from locks), waiter from watched, lateral (
            with recursive ahead (pid) as (
                select unnest(blockers) from queues where pid = waiter
                union select unnest(blockers) from queues join ahead using (pid)
            ), wanted as (
                select * from locks where not granted and (pid = waiter or pid in (table ahead))
            )
            select case
                    when locktype in ('tuple', 'transactionid') then concat('a row', ' of ' || coalesce(
                        (select min(relation::regclass::text) from locks where pid = waiter and locktype = 'tuple'),
                        (select string_agg(distinct relation::regclass::text, ' or ') from locks
                            where pid = waiter and mode in ('RowShareLock', 'RowExclusiveLock')
                                and pg_index_has_property(relation, 'index_scan') is null)))
                    when locktype = 'relation' then 'the table ' || relation::regclass
                    when locktype = 'advisory' and objsubid = 1
                        then 'the advisory lock ' || (classid::bigint << 32 | objid::bigint)
                    else 'a lock of the type ' || locktype
                end,
                array(
                    select distinct virtualtransaction from locks
                    where coalesce(pid, 0) in (table ahead except select pid from wanted)
                        and (pid is not null or id in (select id from wanted))
                    order by 1),
                (select count(distinct id) <= 1 from wanted where locktype <> 'tuple'),
                exists (
                    select from locks own join locks other using (id)
                    where own.pid = waiter and own.granted and own.locktype <> 'tuple'
                        and other.pid <> waiter and not other.granted)
            from wanted where pid = waiter and exists (table ahead)
        ) wait
        """;

    private LockQuery() {}

    /// The waits by process id. A process that waits for no lock has none.
    static Map<Integer, LockWait> read(Connection connection, List<Integer> pids) throws SQLException {
        try (var statement = connection.prepareStatement(WAITS)) {
            statement.setArray(1, connection.createArrayOf("int4", pids.toArray()));
            Map<Integer, LockWait> waits = new HashMap<>();
            try (var row = statement.executeQuery()) {
                while (row.next()) {
                    waits.put(row.getInt("waiter"), waitOf(row));
                }
            }
            return waits;
        }
    }

    private static LockWait waitOf(ResultSet row) throws SQLException {
        return new LockWait(
                row.getString(1), texts(row.getArray(2)), row.getBoolean(3), row.getBoolean(4), texts(row.getArray(5)));
    }

    private static List<String> texts(Array array) throws SQLException {
        return List.of((String[]) array.getArray());
    }
}
