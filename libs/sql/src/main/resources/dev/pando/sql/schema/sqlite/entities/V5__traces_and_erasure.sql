-- The format "entities 3", which the script for PostgreSQL explains.

alter table pando_entity_item add column trace blob;

create table pando_entity_sweep (
    cluster  integer primary key,
    kind     text not null,
    id       text not null,
    ended_at integer
) strict;
