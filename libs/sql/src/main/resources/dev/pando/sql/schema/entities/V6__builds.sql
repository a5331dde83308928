-- The format "builds 1": the types of each build of the application. Releases 0.3 and 0.4 ignore it.

-- The order in which builds have run, see the class Deployment. Rows are never changed.
create table if not exists pando_entity_build (
    cluster  integer not null,
    nr       integer not null,
    build    text    not null,
    -- In UTF-8. Only the first row of a build has it.
    manifest bytea,
    primary key (cluster, nr)
);

-- Null for a node of release 0.3 or 0.4.
alter table pando_entity_lease add column if not exists build text;
