-- The format "builds 1", which the script for PostgreSQL explains.

create table pando_entity_build (
    cluster  integer not null,
    nr       integer not null,
    build    text    not null,
    manifest blob,
    primary key (cluster, nr)
) strict;

alter table pando_entity_lease add column build text;
