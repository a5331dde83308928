-- The tables of db/donations at version 5, which explains them.
--
-- Money is text with decimal digits: SQLite's decimal is floating point, and the largest amount does not fit into
-- 64 bits at four decimals. A time is a number of microseconds since the epoch. A boolean is 0 or 1.

create table donation (
    id          text    not null primary key,
    donor       text    not null,
    amount      text    not null,
    currency    text    not null,
    zakat       text    not null,
    region      text    not null,
    donated_at  integer not null,
    source      text    not null,
    node        text    not null,
    worker      text    not null,
    token       text    not null,
    recorded_at integer not null default (cast(unixepoch('subsec') * 1000 as integer) * 1000),
    counted     integer not null default 0
) strict;

create index donation_group on donation (counted, source, currency, region, donated_at, id);

create table token_fence (
    fence_key   text    not null primary key,
    stamp       integer not null,
    node        text    not null,
    incarnation integer not null
) strict, without rowid;

create table adjustment (
    id          text    not null primary key,
    donation_id text    not null,
    nr          integer not null,
    amount      text    not null,
    currency    text    not null,
    region      text    not null,
    source      text    not null,
    reason      text    not null,
    recorded_at integer not null default (cast(unixepoch('subsec') * 1000 as integer) * 1000),
    unique (donation_id, nr)
) strict;

create table donation_total (
    currency  text    not null,
    region    text    not null,
    source    text    not null,
    donations integer not null,
    amount    text    not null,
    zakat     text    not null,
    primary key (currency, region, source)
) strict, without rowid;

create table client_key (
    kind     text not null,
    id       text not null,
    client   text,
    key_hash text not null,
    primary key (id, kind),
    unique (key_hash, kind)
) strict;

create table erasure (
    author    text,
    donations integer not null,
    erased_at text    not null -- ISO 8601, UTC
) strict;

create table erasure_key (
    id     integer not null primary key,
    secret text    not null
) strict;
