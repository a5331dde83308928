-- The tables of db/donations at version 7, which explains them.

create table donation_conflict (
    nr           integer not null primary key,
    reason       text    not null,
    state        text    not null,
    client       text,
    key_hash     text    not null,
    key_id       text    not null,
    key_other_id text    not null,
    donor        text    not null,
    amount       text    not null,
    currency     text    not null,
    region       text    not null,
    source       text    not null,
    donated_at   integer not null,
    has_time     integer not null,
    node         text    not null,
    accepted_at  integer not null,
    donation_id  text,
    settled_by   text,
    settled_at   integer
) strict;
create index donation_conflict_key on donation_conflict (key_hash);
create index donation_conflict_state on donation_conflict (state, nr);

create table key_alias (
    key_hash    text not null primary key,
    donation_id text not null
) strict, without rowid;

create table erased_name (
    name_hash text    not null primary key,
    erased_at integer not null
) strict, without rowid;

create table ledger_identity (
    id   integer not null primary key,
    uuid text    not null
) strict;

create table open_journal (
    uuid   text not null primary key,
    node   text not null,
    folder text not null
) strict, without rowid;
