-- The format "entities 3", which the script for PostgreSQL explains.

alter table pando_entity_item add column if not exists trace varbinary;

create table if not exists pando_entity_sweep (
    cluster  integer primary key,
    kind     varchar not null,
    id       varchar not null,
    ended_at bigint
);
