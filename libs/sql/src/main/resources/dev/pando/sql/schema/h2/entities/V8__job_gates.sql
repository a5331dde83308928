-- The format "jobs 2", which the script for PostgreSQL explains.

create table if not exists pando_entity_gate (
    cluster    integer not null,
    name       varchar not null,
    paused     boolean not null,
    claimed_at bigint  not null,
    next_slot  bigint  not null,
    spacing    bigint  not null,
    slack      bigint  not null,
    primary key (cluster, name)
);
