-- Only new tables and an index, so that the statements of release 0.2 stay as they are.

-- Imports, undos and erasures lock the only row, so their transactions run one at a time.
create table ledger_lock (
    id      integer not null primary key,
    undos   bigint  not null, -- transactions of undos; an import stops if one comes between two of its own
    repairs bigint  not null  -- changes that make a computed repair of donation_slot invalid
);
insert into ledger_lock (id, undos, repairs) values (1, 0, 0);

create table ledger_import (
    nr         bigint       not null primary key,
    content    varchar(32)  not null, -- a hash of the source and the rows, to resume the import
    source     varchar(100) not null,
    author     varchar      not null,
    started_at varchar(30)  not null, -- ISO 8601, UTC
    state      varchar(10)  not null, -- RECORDING, DONE, UNDOING or UNDONE
    rejected   bigint       not null,
    undone_by  varchar,
    undone_at  varchar(30),
    kept       bigint       not null  -- donations that the undo has left to other imports
);

create table import_file (
    import_nr   bigint      not null,
    file_nr     integer     not null,
    name        varchar     not null,
    fingerprint varchar(32) not null, -- a hash of the cells, whatever the options
    constraint import_file_key primary key (import_nr, file_nr)
);

-- What an import has recorded, and what its undo has removed.
create table import_sum (
    import_nr bigint      not null,
    kind      varchar(20) not null,
    currency  varchar(3)  not null,
    entries   bigint      not null,
    amount    varchar(50) not null,
    constraint import_sum_key primary key (import_nr, kind, currency)
);

-- The imports whose files have a donation or a refund. An undo removes a row with the last of them.
create table import_row (
    id        varchar(200) not null,
    kind      varchar(10)  not null, -- DONATION or REFUND
    import_nr bigint       not null,
    file_nr   integer      not null,
    line      bigint       not null, -- 0 if the import has found the row in the ledger
    constraint import_row_key primary key (id, kind, import_nr)
);

-- Donations with an erased donor that an undo has removed. If they are imported again, they stay erased.
create table erased_row (
    source      varchar(100) not null,
    id          varchar(200) not null,
    amount      varchar(50)  not null,
    fingerprint varchar(32)  not null,
    line        bigint       not null
);

-- donation_total, split by time. A cache: a reader fills in what it lacks, such as the donations of release 0.2.
create table donation_slot (
    currency  varchar(3)     not null,
    region    varchar(100)   not null,
    source    varchar(100)   not null,
    slot      bigint         not null, -- its start in seconds since the epoch
    donations bigint         not null,
    amount    decimal(38, 4) not null,
    zakat     decimal(38, 4) not null,
    constraint donation_slot_key primary key (currency, region, source, slot)
);

-- recorded_at is the time of a refund: the one that its file or client has given, else the time of the insert.
create index adjustment_time on adjustment (recorded_at, donation_id, nr);
