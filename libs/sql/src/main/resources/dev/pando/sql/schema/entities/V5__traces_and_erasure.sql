-- The format "entities 3": traces of items, and erasure. Release 0.3 ignores the column and the table.

-- The context of the trace in which the item was stored, see the class StoredTrace. Null if there was none.
alter table pando_entity_item add column if not exists trace bytea;

-- Where the pass over all rows of entities has got to, see the class HeaderSweep.
create table if not exists pando_entity_sweep (
    cluster  integer primary key,
    kind     text not null,
    id       text not null,
    -- Null during a pass.
    ended_at bigint
);

-- Deletes the outcomes of erased jobs, and overwrites the answers of their entities. It follows the deletion of the
-- jobs, so it sees an outcome that was stored while that deletion waited.
create or replace function pando_entity_erase(
    erase_guard integer[], erase_owner bytea[], erase_blank bytea[],
    outcome_sender text[] = null, answer_key text[] = null
) returns setof pando_entity_result language plpgsql set lock_timeout = '20ms'
as $$
declare
    fenced  boolean[] := current_setting('pando.fenced');
    erasure record;
    key     text;
begin
    for erasure in
        select * from unnest(erase_guard, erase_owner, erase_blank) e (guard, owner, blank) where not fenced[e.guard]
    loop
        delete from pando_entity_item
        where owner = erasure.owner and type = 0 /* message */ and name = any(outcome_sender);
        -- A single statement may get a plan that reads all keys of the entity.
        foreach key in array coalesce(answer_key, '{}') loop
            update pando_entity_answer set content = erasure.blank
            where owner = erasure.owner and idempotency_key = key collate "C" and content <> erasure.blank;
        end loop;
    end loop;
end
$$;

-- ---- The functions of V4 that read or insert items, now with their traces. A trace is returned as "header".

create or replace function pando_entity_read_inboxes(
    in_now bigint, in_items_max integer, in_bytes_max integer, inbox_owner bytea[]
) returns setof pando_entity_result language plpgsql stable
as $$
begin
    return query
    with available as (
        select inbox.n, i.nr, i.due_at, i.type, i.attempts, i.name, i.payload, i.trace,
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
        case when a.fits then a.payload end, a.trace
    from available a;
end
$$;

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
        case when i.is_new then i.payload end, i.trace
    from unnest(peek_owner) with ordinality p (owner, n),
        lateral (
            select i.nr, i.due_at, i.wake_at, i.type, i.attempts, i.name, i.payload, i.trace,
                i.type = 0 /* message */ and i.status = 0 /* ready */ and octet_length(i.payload) <= in_bytes_max
                    as is_new
            from pando_entity_item i where i.owner = p.owner limit in_items_max) i;
end
$$;

drop function if exists pando_entity_add_items(
    integer, integer[], integer[], text[], text[], bytea[], integer[], integer[], text[], bytea[], text[], bigint[],
    bytea[]);

create or replace function pando_entity_add_items(
    in_cluster integer, item_guard integer[], item_shard integer[], item_kind text[], item_id text[],
    item_owner bytea[], item_type integer[], item_status integer[], item_name text[], item_digest bytea[],
    item_queue text[], item_due bigint[], item_payload bytea[], item_trace bytea[]
) returns setof pando_entity_result language plpgsql set lock_timeout = '20ms'
as $$
declare
    fenced boolean[] := current_setting('pando.fenced');
begin
    insert into pando_entity_item
        (due_at, wake_at, cluster, shard, type, status, attempts, kind, id, owner, name, name_digest, queue, payload,
            trace)
    select i.due, case when i.type = 1 /* timer */ then i.due end, in_cluster, i.shard, i.type, i.status, 0, i.kind,
        i.id, i.owner, i.name, i.digest, i.queue, i.payload, i.trace
    from unnest(
            item_guard, item_shard, item_kind, item_id, item_owner, item_type, item_status, item_name, item_digest,
            item_queue, item_due, item_payload, item_trace)
        with ordinality i (guard, shard, kind, id, owner, type, status, name, digest, queue, due, payload, trace, n)
    where not fenced[i.guard]
    order by i.n;
end
$$;

-- An outcome has the trace of its job.
create or replace function pando_entity_finish_jobs(
    in_now bigint, job_nr bigint[], job_id text[], job_sender text[], job_digest bytea[], job_outcome bytea[]
) returns setof pando_entity_result language plpgsql set lock_timeout = '20ms'
as $$
begin
    with finished as (
        delete from pando_entity_item
        where nr = any(job_nr) and array_position(job_id, name) > 0
        returning array_position(job_id, name) as n, cluster, shard, kind, id, owner, trace)
    insert into pando_entity_item
        (due_at, cluster, shard, type, status, attempts, kind, id, owner, name, name_digest, payload, trace)
    select in_now, f.cluster, f.shard, 0 /* message */, 0 /* ready */, 0, f.kind, f.id, f.owner, job_sender[f.n],
        job_digest[f.n], job_outcome[f.n], f.trace
    from finished f
    where job_outcome[f.n] is not null;
end
$$;

-- The trace is the last of the texts in "name", in hexadecimal digits.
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
            concat_ws(e'\t', kind, id, name, coalesce(encode(trace, 'hex'), '')) collate "default", payload, error;
    end loop;
end
$$;
