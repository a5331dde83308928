-- The format "jobs 1", which the script for PostgreSQL explains.

alter table pando_entity_item add column queue text default '';
alter table pando_entity_item add column holder integer;
alter table pando_entity_item add column claim integer;
alter table pando_entity_item add column was_job integer;
alter table pando_entity_lease add column queues text;

create index pando_entity_item_queued on pando_entity_item (cluster, queue, wake_at, nr)
    where type = 2 and holder is null and dead_since is null;
create index pando_entity_item_claimed on pando_entity_item (cluster, queue, nr)
    where holder is not null and dead_since is null;
