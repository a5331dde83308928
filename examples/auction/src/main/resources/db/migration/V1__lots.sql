create table lots (
    id text primary key,
    words text not null, -- the title and the seller, in lower case
    status text not null,
    deadline bigint not null, -- epoch milliseconds
    version bigint not null,
    lot text not null -- JSON
);
create index lots_by_deadline on lots (deadline desc, id);
