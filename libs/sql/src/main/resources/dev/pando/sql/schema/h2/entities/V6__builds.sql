-- The format "builds 1", which the script for PostgreSQL explains.

create table if not exists pando_entity_build (
    cluster  integer not null,
    nr       integer not null,
    build    varchar not null,
    manifest blob,
    primary key (cluster, nr)
);

alter table pando_entity_lease add column if not exists build varchar;
