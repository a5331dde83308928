-- The script of the same name in db/donations explains the tables.

create table ledger_lock (
    id      integer not null primary key,
    undos   integer not null,
    repairs integer not null
) strict;
insert into ledger_lock (id, undos, repairs) values (1, 0, 0);

create table ledger_import (
    nr         integer not null primary key,
    content    text    not null,
    source     text    not null,
    author     text    not null,
    started_at text    not null,
    state      text    not null,
    rejected   integer not null,
    undone_by  text,
    undone_at  text,
    kept       integer not null
) strict;

create table import_file (
    import_nr   integer not null,
    file_nr     integer not null,
    name        text    not null,
    fingerprint text    not null,
    constraint import_file_key primary key (import_nr, file_nr)
) strict, without rowid;

create table import_sum (
    import_nr integer not null,
    kind      text    not null,
    currency  text    not null,
    entries   integer not null,
    amount    text    not null,
    constraint import_sum_key primary key (import_nr, kind, currency)
) strict, without rowid;

create table import_row (
    id        text    not null,
    kind      text    not null,
    import_nr integer not null,
    file_nr   integer not null,
    line      integer not null,
    constraint import_row_key primary key (id, kind, import_nr)
) strict, without rowid;

create table erased_row (
    source      text    not null,
    id          text    not null,
    amount      text    not null,
    fingerprint text    not null,
    line        integer not null
) strict;

create table donation_slot (
    currency  text    not null,
    region    text    not null,
    source    text    not null,
    slot      integer not null,
    donations integer not null,
    amount    text    not null,
    zakat     text    not null,
    constraint donation_slot_key primary key (currency, region, source, slot)
) strict, without rowid;

create index adjustment_time on adjustment (recorded_at, donation_id, nr);
