-- The format "jobs 2", which the script for PostgreSQL explains.

create table pando_entity_gate (
    cluster    integer not null,
    name       text    not null,
    paused     integer not null,
    claimed_at integer not null,
    next_slot  integer not null,
    spacing    integer not null,
    slack      integer not null,
    primary key (cluster, name)
) strict;
