-- The format "jobs 2": rates, pauses, and claims whose cost does not grow with earlier jobs. Releases 0.3 and 0.4
-- ignore it.
--
-- Each class has at most one row in either table, which an advisory lock protects. The key ends with a column that
-- rises with the updates, so a descending read meets the live version first, however many dead ones a snapshot keeps.

-- When a class may start its next job. The class Gate has the design note.
create table if not exists pando_entity_gate (
    cluster    integer not null,
    name       text collate "C" not null,
    paused     boolean not null,
    claimed_at bigint  not null,
    next_slot  bigint  not null,
    spacing    bigint  not null,
    slack      bigint  not null,
    primary key (cluster, name, claimed_at)
);

create index if not exists pando_entity_gate_paused on pando_entity_gate (cluster) where paused;

-- Where a claim starts to read the indexes of a queue. The class QueueCursors has the design note.
create table if not exists pando_entity_cursor (
    cluster      integer not null,
    queue        text collate "C" not null,
    version      bigint  not null,
    -- For new jobs and for retries.
    from_nr      bigint  not null,
    from_wake_at bigint  not null,
    -- The head of the queue at marked_at, to which the cursor moves next.
    mark_nr      bigint  not null,
    mark_wake_at bigint  not null,
    marked_at    bigint  not null,
    -- Includes the numbers of all claimed jobs. Null if the queue has no limit.
    claimed      bigint[],
    primary key (cluster, queue, version)
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000);

-- ---- Gates

create or replace function pando_entity_pause_jobs(in_cluster integer, in_gate text, in_paused boolean)
returns void language plpgsql set lock_timeout = '2s'
as $$
begin
    perform pg_advisory_xact_lock(hashtext(current_schema() || in_cluster), hashtext('gate ' || in_gate));
    update pando_entity_gate set paused = in_paused where cluster = in_cluster and name = in_gate;
    if in_paused and not found then
        insert into pando_entity_gate (cluster, name, paused, claimed_at, next_slot, spacing, slack)
        values (in_cluster, in_gate, true, 0, 0, 0, 0);
    end if;
end
$$;

-- ---- Claims

-- The claimed jobs of a queue.
create or replace function pando_entity_claimed_jobs(
    in_cluster integer, in_holder bigint, in_queue text, in_candidates bigint[]
) returns bigint[] language plpgsql
as $$
begin
    -- Release 0.4 does not list its claims in the cursor. They last for up to 8 seconds after its lease.
    if in_candidates is null or exists (
        select from pando_entity_lease l
        where l.cluster = in_cluster and l.holder <> in_holder and l.build is null
            and l.ends_at > pando_entity_clock() - 8000000)
    then
        return array(
            select i.nr from pando_entity_item i
            where i.cluster = in_cluster and i.queue = in_queue and i.holder is not null and i.dead_since is null);
    end if;
    return array(
        select i.nr from pando_entity_item i
        where i.nr = any(in_candidates) and i.holder is not null and i.dead_since is null);
end
$$;

-- Locks the next jobs of a queue. Retries get their share of the places, and those that new jobs leave.
create or replace function pando_entity_next_jobs(
    in_cursor pando_entity_cursor, in_now bigint, in_places integer, in_retry_share bigint, in_former_shards integer[]
) returns table (nr bigint, bytes integer, is_retry boolean) language plpgsql
as $$
begin
    return query
    with retries as (
        select i.nr, octet_length(i.payload), true from pando_entity_item i
        where i.cluster = in_cursor.cluster and i.queue = in_cursor.queue
            and i.wake_at between in_cursor.from_wake_at and in_now
            and i.type = 2 /* action */ and i.holder is null and i.dead_since is null
            and (i.status = 4 /* job */ or i.shard <> all(in_former_shards))
        order by i.wake_at, i.nr for update skip locked),
    fresh as (
        select i.nr, octet_length(i.payload), false from pando_entity_item i
        where i.cluster = in_cursor.cluster and i.queue = in_cursor.queue
            and i.wake_at is null and i.nr >= in_cursor.from_nr
            and i.type = 2 /* action */ and i.holder is null and i.dead_since is null
            and (i.status = 4 /* job */ or i.shard <> all(in_former_shards))
        order by i.wake_at, i.nr for update skip locked)
    (table retries limit in_retry_share) union all table fresh union all (table retries offset in_retry_share)
    limit in_places;
end
$$;

-- Stores a cursor after a claim, and with in_moves moves it to its mark. The caller has the lock of the queue.
create or replace function pando_entity_store_cursor(
    in_cursor pando_entity_cursor, in_moves boolean, in_now bigint, in_last_nr bigint
) returns void language plpgsql
as $$
declare
    moved pando_entity_cursor := in_cursor;
begin
    if in_moves then
        moved.marked_at := in_now;
        moved.mark_nr := coalesce((
            select i.nr from pando_entity_item i
            where i.cluster = moved.cluster and i.queue = moved.queue and i.wake_at is null and i.nr >= moved.from_nr
                and i.type = 2 /* action */ and i.holder is null and i.dead_since is null
            order by i.wake_at, i.nr limit 1), greatest(moved.mark_nr, in_last_nr));
        moved.mark_wake_at := least(in_now, (
            select i.wake_at from pando_entity_item i
            where i.cluster = moved.cluster and i.queue = moved.queue and i.wake_at >= moved.from_wake_at
                and i.type = 2 /* action */ and i.holder is null and i.dead_since is null
            order by i.wake_at, i.nr limit 1));
        moved.from_nr := least(in_cursor.mark_nr, moved.mark_nr);
        moved.from_wake_at := least(in_cursor.mark_wake_at, moved.mark_wake_at);
    end if;

    -- A queue without a limit reads its cursor before it has the lock, so another claim may have replaced it.
    delete from pando_entity_cursor c
    where c.cluster = moved.cluster and c.queue = moved.queue and c.version >= moved.version
    returning c.version + 1 into moved.version;
    moved.version := coalesce(moved.version, 1);
    insert into pando_entity_cursor select moved.*;
end
$$;

-- Replaces pando_entity_claim_jobs, and shares its advisory locks. It never waits: a claim skips a queue whose limit or
-- rate another one is using. "n" is the position of a demand. A row has either a job, or the wait for the next slot.
create or replace function pando_entity_start_jobs(
    in_cluster integer, in_holder bigint, in_claim bigint, in_now bigint, in_bytes_max integer, in_cursor_lag bigint,
    demand_queue text[], demand_gate text[], demand_places integer[], demand_retry_lead integer[],
    demand_concurrency integer[], demand_starts integer[], demand_period bigint[], demand_tolerance bigint[],
    demand_until bigint[], demand_head_nr bigint[], demand_head_wake_at bigint[]
) returns table (
    n integer, wait bigint, nr bigint, shard integer, kind text, id text, job_id text, due_at bigint, attempts integer,
    is_retry boolean, error bytea, payload bytea, trace bytea
) language plpgsql
as $$
declare
    lock_space integer := hashtext(current_schema() || in_cluster);
    -- Release 0.3 runs the actions of its shards without a claim.
    former_shards integer[] := array(
        select unnest(array(select s.shard from pando_entity_shard s where s.cluster = in_cluster and s.holder = l.holder))
        from pando_entity_lease l
        where l.cluster = in_cluster and l.holder <> in_holder and l.queues is null
            and l.ends_at - pando_entity_clock() between 1 and l.duration + 1000000);
    gate    pando_entity_gate;
    cur     pando_entity_cursor;
    places  integer;
    chosen  bigint[];
    retries bigint[];
    moves   boolean;
    rewinds boolean;
    clock   bigint;
    step    bigint;
    slots   bigint;
    relief  bigint;
begin
    for d in 1 .. cardinality(demand_queue) loop
        places := demand_places[d];
        continue when demand_concurrency[d] is not null
            and not pg_try_advisory_xact_lock(lock_space, hashtext(demand_queue[d]));
        continue when demand_starts[d] is not null
            and not pg_try_advisory_xact_lock(lock_space, hashtext('gate ' || demand_gate[d]));

        select * into gate from pando_entity_gate g
        where g.cluster = in_cluster and g.name = demand_gate[d] order by g.claimed_at desc limit 1;
        continue when gate.paused;

        -- As Gate.at and Gate.slots.
        if demand_starts[d] is not null then
            clock := pando_entity_clock();
            if gate.claimed_at is null or gate.claimed_at > clock + demand_period[d] then
                gate.next_slot := 0;
            end if;
            if gate.spacing is distinct from demand_period[d] / demand_starts[d] then
                gate.spacing := demand_period[d] / demand_starts[d];
                gate.next_slot := least(gate.next_slot, gate.claimed_at + gate.spacing);
                gate.slack := 0;
            end if;
            gate.next_slot := greatest(gate.next_slot, clock - demand_tolerance[d]);
            gate.slack := greatest(gate.slack, 2 * demand_tolerance[d]);
            step := (demand_period[d] + gate.slack) / demand_starts[d] + 1;
            slots := case when gate.next_slot > clock then 0 else (clock - gate.next_slot) / step + 1 end;
            places := least(places, slots);
        end if;

        select * into cur from pando_entity_cursor c
        where c.cluster = in_cluster and c.queue = demand_queue[d] order by c.version desc limit 1;
        if not found then
            cur := (in_cluster, demand_queue[d], 0, 0, 0, 0, 0, 0, null);
        end if;
        moves := abs(in_now - cur.marked_at) >= in_cursor_lag;
        rewinds := demand_head_nr[d] < cur.from_nr or demand_head_wake_at[d] < cur.from_wake_at;
        cur.from_nr := least(cur.from_nr, demand_head_nr[d]);
        cur.from_wake_at := least(cur.from_wake_at, demand_head_wake_at[d]);
        if demand_concurrency[d] is not null then
            cur.claimed := pando_entity_claimed_jobs(in_cluster, in_holder, cur.queue, cur.claimed);
            places := least(places, greatest(demand_concurrency[d] - cardinality(cur.claimed), 0));
        end if;

        select coalesce(array_agg(j.nr), '{}'), coalesce(array_agg(j.nr) filter (where j.is_retry), '{}')
        into chosen, retries
        from (
            select j.*, sum(j.bytes) over (rows unbounded preceding) - j.bytes as bytes_before
            from pando_entity_next_jobs(
                cur, in_now, places, greatest((places::bigint - demand_retry_lead[d]) / 2, 0), former_shards) j) j
        where j.bytes_before < in_bytes_max;

        if chosen <> '{}' then
            return query
            update pando_entity_item i
            set holder = in_holder, claim = in_claim, wake_at = demand_until[d],
                status = greatest(i.status, 1 /* waiting */)
            where i.nr = any(chosen)
            returning d, null::bigint, i.nr, i.shard, i.kind, i.id, i.name, i.due_at, i.attempts, i.nr = any(retries),
                i.error, i.payload, i.trace;

            cur.claimed := case when demand_concurrency[d] is not null then cur.claimed || chosen end;
            if (moves or rewinds or cur.claimed is not null)
                and pg_try_advisory_xact_lock(lock_space, hashtext(cur.queue))
            then
                perform pando_entity_store_cursor(cur, moves, in_now, chosen[cardinality(chosen)]);
            end if;

            -- As Gate.after.
            if demand_starts[d] is not null then
                relief := (gate.slack - 2 * demand_tolerance[d]) / demand_starts[d] * cardinality(chosen);
                gate.next_slot := gate.next_slot + step * cardinality(chosen) + relief;
                delete from pando_entity_gate g
                where g.cluster = in_cluster and g.name = demand_gate[d] and g.claimed_at = gate.claimed_at;
                insert into pando_entity_gate (cluster, name, paused, claimed_at, next_slot, spacing, slack)
                values (in_cluster, demand_gate[d], false, clock, gate.next_slot, gate.spacing, gate.slack - relief);
            end if;
        end if;

        if demand_starts[d] is not null and cardinality(chosen) = slots then
            n := d;
            wait := gate.next_slot - clock;
            return next;
        end if;
    end loop;
end
$$;

-- ---- Outcomes

-- Deletes the jobs whose outcomes the commits of this transaction have handled. If a job is gone, or an item of its
-- entity comes first, the later functions skip that commit, which has a guard of its own. Only "part" and "n" are set.
create or replace function pando_entity_consume_jobs(
    in_now bigint, job_guard integer[], job_nr bigint[], job_id text[], job_owner bytea[],
    mark_owner bytea[] default null, mark_nr bigint[] default null
) returns setof pando_entity_result language plpgsql set lock_timeout = '20ms'
as $$
declare
    fenced boolean[] := current_setting('pando.fenced');
    behind bigint[] := array(select i.n from pando_entity_read_items(in_now, 1, 0, job_owner, mark_owner, mark_nr) i);
begin
    for j in 1 .. cardinality(job_nr) loop
        continue when fenced[job_guard[j]];
        delete from pando_entity_item where nr = job_nr[j] and name = job_id[j] and j <> all(behind);
        if not found then
            fenced[job_guard[j]] := true;
            perform set_config('pando.fenced', fenced::text, true);
            return next ('declined', job_guard[j], null, null, null, null, null, null, null)::pando_entity_result;
        end if;
    end loop;
end
$$;
