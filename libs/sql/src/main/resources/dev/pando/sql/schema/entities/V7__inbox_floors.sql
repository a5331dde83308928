-- Functions that read an inbox from its floor on, see the class InboxFloors. No stored data changes.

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
