-- The format "jobs 1". The class JobTable has the design note. A job is an item of the type "action" with the status
-- 4, which release 0.3 never reads.

alter table pando_entity_item
    -- The class of a job or an action. Empty for other items, and for the actions that release 0.3 stores.
    add column if not exists queue text collate "C" default '',
    -- The holder that runs it, and the token of that claim.
    add column if not exists holder bigint,
    add column if not exists claim bigint,
    -- Set by a job's failure. A dead letter has lost the job's status, which its retry must give back.
    add column if not exists was_job boolean;

-- The classes of jobs and actions that a holder knows, separated by slashes.
alter table pando_entity_lease add column if not exists queues text;

create index if not exists pando_entity_item_queued on pando_entity_item (cluster, queue, wake_at, nr)
    where queue is not null and type = 2 and holder is null and dead_since is null;
create index if not exists pando_entity_item_claimed on pando_entity_item (cluster, queue, nr)
    where queue is not null and holder is not null and dead_since is null;

-- ---- Inboxes

-- As the inboxes of pando_entity_read, without actions. Stable, so that it shares that function's snapshot.
create or replace function pando_entity_read_inboxes(
    in_now bigint, in_items_max integer, in_bytes_max integer, inbox_owner bytea[]
) returns setof pando_entity_result language plpgsql stable
as $$
begin
    return query
    with available as (
        select inbox.n, i.nr, i.due_at, i.type, i.attempts, i.name, i.payload,
            coalesce(sum(octet_length(i.payload)) over earlier, 0) < in_bytes_max as fits
        from unnest(inbox_owner) with ordinality inbox (owner, n),
            (values (0 /* message */), (1 /* timer */)) t (type),
            lateral (
                (select i.* from pando_entity_item i
                where i.owner = inbox.owner and i.status = 0 /* ready */ and i.type = t.type
                    and (select true from pando_entity_item b
                        where b.name_digest = i.name_digest and (b.name_digest, b.nr) < (i.name_digest, i.nr)
                            and b.type = 0 /* message */ and b.status > 0 /* ready */ limit 1) is null
                order by i.wake_at, i.nr limit in_items_max)
                union all
                (select i.* from pando_entity_item i
                where i.owner = inbox.owner and i.status = 1 /* waiting */ and i.type = t.type and i.wake_at <= in_now
                    and (select true from pando_entity_item b
                        where b.name_digest = i.name_digest and (b.name_digest, b.nr) < (i.name_digest, i.nr)
                            and b.type = 0 /* message */ and b.status > 0 /* ready */ limit 1) is null
                order by i.wake_at, i.nr limit in_items_max)) i
        window earlier as (
            partition by i.type order by inbox.n, i.status, i.wake_at, i.nr
            rows between unbounded preceding and 1 preceding))
    select case when a.fits then 'item' else 'item omitted' end, a.n, a.nr, a.due_at, a.type, a.attempts, a.name,
        case when a.fits then a.payload end, null::bytea
    from available a;
end
$$;

-- Returns the first items of each entity, for the class Peek. Volatile, so that it sees the transaction's own.
create or replace function pando_entity_peek(
    in_now bigint, in_items_max integer, in_bytes_max integer, peek_owner bytea[]
) returns setof pando_entity_result language plpgsql
as $$
begin
    return query
    select
        case when i.type = 2 /* action */ or (i.type = 1 /* timer */ and i.wake_at > in_now) then 'peeked unrelated'
            when i.is_new then 'peeked message' else 'peeked obstacle' end,
        p.n, i.nr, i.due_at, i.type, i.attempts, case when i.is_new then i.name end,
        case when i.is_new then i.payload end, null::bytea
    from unnest(peek_owner) with ordinality p (owner, n),
        lateral (
            select i.nr, i.due_at, i.wake_at, i.type, i.attempts, i.name, i.payload,
                i.type = 0 /* message */ and i.status = 0 /* ready */ and octet_length(i.payload) <= in_bytes_max
                    as is_new
            from pando_entity_item i where i.owner = p.owner limit in_items_max) i;
end
$$;

-- As pando_entity_write_items, with a status and a queue.
create or replace function pando_entity_add_items(
    in_cluster integer, item_guard integer[], item_shard integer[], item_kind text[], item_id text[],
    item_owner bytea[], item_type integer[], item_status integer[], item_name text[], item_digest bytea[],
    item_queue text[], item_due bigint[], item_payload bytea[]
) returns setof pando_entity_result language plpgsql set lock_timeout = '20ms'
as $$
declare
    fenced boolean[] := current_setting('pando.fenced');
begin
    insert into pando_entity_item
        (due_at, wake_at, cluster, shard, type, status, attempts, kind, id, owner, name, name_digest, queue, payload)
    select i.due, case when i.type = 1 /* timer */ then i.due end, in_cluster, i.shard, i.type, i.status, 0, i.kind,
        i.id, i.owner, i.name, i.digest, i.queue, i.payload
    from unnest(
            item_guard, item_shard, item_kind, item_id, item_owner, item_type, item_status, item_name, item_digest,
            item_queue, item_due, item_payload)
        with ordinality i (guard, shard, kind, id, owner, type, status, name, digest, queue, due, payload, n)
    where not fenced[i.guard]
    order by i.n;
end
$$;

-- ---- Jobs and actions

-- Deletes jobs, and inserts the outcomes of those that were still there.
create or replace function pando_entity_finish_jobs(
    in_now bigint, job_nr bigint[], job_id text[], job_sender text[], job_digest bytea[], job_outcome bytea[]
) returns setof pando_entity_result language plpgsql set lock_timeout = '20ms'
as $$
begin
    with finished as (
        delete from pando_entity_item
        where nr = any(job_nr) and array_position(job_id, name) > 0
        returning array_position(job_id, name) as n, cluster, shard, kind, id, owner)
    insert into pando_entity_item
        (due_at, cluster, shard, type, status, attempts, kind, id, owner, name, name_digest, payload)
    select in_now, f.cluster, f.shard, 0 /* message */, 0 /* ready */, 0, f.kind, f.id, f.owner, job_sender[f.n],
        job_digest[f.n], job_outcome[f.n]
    from finished f
    where job_outcome[f.n] is not null;
end
$$;

-- Records failed attempts whose claims are current. A failure without a time makes a dead letter.
create or replace function pando_entity_fail_jobs(
    in_now bigint, failure_nr bigint[], failure_claim bigint[], failure_attempts integer[], failure_until bigint[],
    failure_error bytea[], failure_keeps_claim boolean[]
) returns setof pando_entity_result language plpgsql set lock_timeout = '20ms'
as $$
declare
    failure record;
begin
    for failure in
        select *
        from unnest(failure_nr, failure_claim, failure_attempts, failure_until, failure_error, failure_keeps_claim)
            f (nr, claim, attempts, until, error, keeps_claim)
    loop
        update pando_entity_item
        set status = case when failure.until is null then 3 /* dead */ else status end,
            was_job = was_job or status = 4 /* job */,
            dead_since = case when failure.until is null then in_now end,
            wake_at = failure.until, attempts = failure.attempts, error = failure.error,
            holder = case when failure.keeps_claim then holder end,
            claim = case when failure.keeps_claim then claim end
        where nr = failure.nr and claim = failure.claim and status <> 3 /* dead */;
    end loop;
end
$$;

-- Claims the retries that are due, and then new jobs. It never waits: the advisory lock of a limited queue makes
-- concurrent claims skip that queue. The shard, the error, and the kind, id and name with tabs between them are
-- returned as "type", "header" and "name".
create or replace function pando_entity_claim_jobs(
    in_cluster integer, in_holder bigint, in_claim bigint, in_now bigint, in_bytes_max integer,
    demand_queue text[], demand_places integer[], demand_concurrency integer[], demand_until bigint[]
) returns setof pando_entity_result language plpgsql
as $$
declare
    demand record;
    places integer;
    -- Release 0.3 runs the actions of its shards without a claim.
    former_shards integer[] := array(
        select unnest(array(select s.shard from pando_entity_shard s where s.cluster = in_cluster and s.holder = l.holder))
        from pando_entity_lease l
        where l.cluster = in_cluster and l.holder <> in_holder and l.queues is null
            and l.ends_at - pando_entity_clock() between 1 and l.duration + 1000000);
begin
    for demand in
        select * from unnest(demand_queue, demand_places, demand_concurrency, demand_until)
            with ordinality d (queue, places, concurrency, until, n)
    loop
        places := demand.places;
        if demand.concurrency is not null then
            continue when not pg_try_advisory_xact_lock(
                hashtext(current_schema() || in_cluster), hashtext(demand.queue));
            places := least(places, demand.concurrency - (
                select count(*) from pando_entity_item i
                where i.cluster = in_cluster and i.queue = demand.queue and i.holder is not null
                    and i.dead_since is null));
            continue when places <= 0;
        end if;

        return query
        with retried as (
            select i.nr, octet_length(i.payload) as bytes from pando_entity_item i
            where i.cluster = in_cluster and i.queue = demand.queue and i.wake_at <= in_now
                and i.type = 2 /* action */ and i.holder is null and i.dead_since is null
                and (i.status = 4 /* job */ or i.shard <> all(former_shards))
            order by i.wake_at, i.nr for update skip locked),
        fresh as (
            select i.nr, octet_length(i.payload) as bytes from pando_entity_item i
            where i.cluster = in_cluster and i.queue = demand.queue and i.wake_at is null
                and i.type = 2 /* action */ and i.holder is null and i.dead_since is null
                and (i.status = 4 /* job */ or i.shard <> all(former_shards))
            order by i.wake_at, i.nr for update skip locked),
        chosen as (
            select c.nr, sum(c.bytes) over (rows unbounded preceding) - c.bytes as bytes_before
            from (table retried union all table fresh limit places) c)
        update pando_entity_item
        set holder = in_holder, claim = in_claim, wake_at = demand.until, status = greatest(status, 1 /* waiting */)
        where nr = any(array(select c.nr from chosen c where c.bytes_before < in_bytes_max))
        returning 'claimed', demand.n, nr, due_at, shard, attempts,
            concat_ws(e'\t', kind, id, name) collate "default", payload, error;
    end loop;
end
$$;
