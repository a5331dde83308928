-- Functions that read an inbox from its floor on (see the class InboxFloors), and that set a message aside. No stored
-- data changes.

-- The lowest number that an available message of this entity can have.
create or replace function pando_entity_floor(in_owner bytea, mark_owner bytea[], mark_nr bigint[])
returns table (nr bigint) language sql stable
as $$
    select coalesce(
        min(m.nr) filter (
            where (select i.status from pando_entity_item i where i.nr = m.nr) is distinct from 3 /* dead */),
        max(m.nr), 0)
    from unnest(mark_owner, mark_nr) m (owner, nr) where m.owner = in_owner
$$;

-- The new marks of each inbox. No open transaction has inserted an item with a number below in_horizon.
create or replace function pando_entity_raise_floors(
    in_horizon bigint, in_marks_max integer, inbox_owner bytea[],
    mark_owner bytea[] default null, mark_nr bigint[] default null
) returns table (n bigint, marks bigint[]) language plpgsql stable
set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off set jit = off
as $$
begin
    return query
    select inbox.n, (array(
        select i.nr from pando_entity_item i
        where i.owner = inbox.owner and i.status = 3 /* dead */ and i.type = 0 /* message */
            and i.wake_at is null and i.nr < raised.nr
        order by i.wake_at, i.nr limit in_marks_max) || raised.nr)[:in_marks_max]
    from unnest(inbox_owner) with ordinality inbox (owner, n),
        pando_entity_floor(inbox.owner, mark_owner, mark_nr) f,
        least(
            in_horizon,
            (select i.nr from pando_entity_item i
            where i.owner = inbox.owner and i.status = 0 /* ready */ and i.type = 0 /* message */
                and i.wake_at is null and i.nr >= f.nr
            order by i.wake_at, i.nr limit 1),
            -- The sum keeps the planner off the primary key.
            (select min(i.nr + 0) from pando_entity_item i
            where i.owner = inbox.owner and i.status = 1 /* waiting */ and i.type = 0 /* message */)) raised (nr);
end
$$;

-- Succeeds pando_entity_read_inboxes, which release 0.4 calls.
create or replace function pando_entity_read_items(
    in_now bigint, in_items_max integer, in_bytes_max integer, inbox_owner bytea[],
    mark_owner bytea[] default null, mark_nr bigint[] default null
) returns setof pando_entity_result language plpgsql stable
as $$
begin
    return query
    with available as (
        select inbox.n, i.nr, i.due_at, i.type, i.attempts, i.name, i.payload, i.trace,
            coalesce(sum(octet_length(i.payload)) over earlier, 0) < in_bytes_max as fits
        from unnest(inbox_owner) with ordinality inbox (owner, n),
            pando_entity_floor(inbox.owner, mark_owner, mark_nr) f,
            (values (0 /* message */), (1 /* timer */)) t (type),
            lateral (
                (select i.* from pando_entity_item i
                where i.owner = inbox.owner and i.status = 0 /* ready */ and i.type = t.type
                    and i.wake_at is null and i.nr >= case when t.type = 0 /* message */ then f.nr else 0 end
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

-- Succeeds pando_entity_peek, which release 0.4 calls.
create or replace function pando_entity_peek_items(
    in_now bigint, in_items_max integer, in_bytes_max integer, peek_owner bytea[],
    mark_owner bytea[] default null, mark_nr bigint[] default null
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
        pando_entity_floor(p.owner, mark_owner, mark_nr) f,
        lateral (
            select i.nr, i.due_at, i.wake_at, i.type, i.attempts, i.name, i.payload, i.trace,
                i.type = 0 /* message */ and i.status = 0 /* ready */ and octet_length(i.payload) <= in_bytes_max
                    as is_new
            from (
                (select i.* from pando_entity_item i
                where i.owner = p.owner and i.status = 0 /* ready */ and i.type = 0 /* message */
                    and i.wake_at is null and i.nr >= f.nr
                order by i.wake_at, i.nr)
                union all
                select i.* from pando_entity_item i
                where i.owner = p.owner and i.status = 0 /* ready */ and i.type = 1 /* timer */
                union all
                select i.* from pando_entity_item i
                where i.owner = p.owner and i.status between 1 /* waiting */ and 3 /* dead */) i
            limit in_items_max) i;
end
$$;

-- The same transaction then deletes the original.
create or replace function pando_entity_copy_as_dead(
    in_cluster integer, in_now bigint, dead_guard integer[], dead_nr bigint[], dead_name text[], dead_digest bytea[],
    dead_attempts integer[], dead_error bytea[]
) returns setof pando_entity_result language plpgsql set lock_timeout = '20ms'
as $$
declare
    fenced boolean[] := current_setting('pando.fenced');
begin
    insert into pando_entity_item
        (name, name_digest, attempts, error, dead_since, status,
        due_at, cluster, shard, type, kind, id, owner, payload, trace)
    select d.name, d.digest, d.attempts, d.error, in_now, 3 /* dead */,
        i.due_at, i.cluster, i.shard, i.type, i.kind, i.id, i.owner, i.payload, i.trace
    from unnest(dead_guard, dead_nr, dead_name, dead_digest, dead_attempts, dead_error)
            d (guard, nr, name, digest, attempts, error),
        lateral (select * from pando_entity_item i where i.nr = d.nr limit 1) i
    where i.cluster = in_cluster and not fenced[d.guard];
end
$$;
