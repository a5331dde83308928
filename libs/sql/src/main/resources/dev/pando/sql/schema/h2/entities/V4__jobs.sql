-- The format "jobs 1", which the script for PostgreSQL explains.

alter table pando_entity_item add column if not exists queue varchar default '';
alter table pando_entity_item add column if not exists holder bigint;
alter table pando_entity_item add column if not exists claim bigint;
alter table pando_entity_item add column if not exists was_job boolean;
alter table pando_entity_lease add column if not exists queues varchar;

create index if not exists pando_entity_item_queued on pando_entity_item (cluster, queue, wake_at, nr);
create index if not exists pando_entity_item_claimed on pando_entity_item (cluster, queue, holder);
