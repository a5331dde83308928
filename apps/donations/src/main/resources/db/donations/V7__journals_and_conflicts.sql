-- Only new tables, so that the statements of release 0.2 stay as they are.

-- Donations from a journal that could not be recorded. Replays and settlements lock ledger_lock first.
create table donation_conflict (
    nr           bigint                      not null primary key,
    reason       varchar(20)                 not null, -- KEY_REUSED or REFUSED
    state        varchar(10)                 not null, -- OPEN, RECORDED or DISMISSED
    client       varchar,
    key_hash     varchar(200)                not null, -- as in client_key
    key_id       varchar(200)                not null, -- the id that release 0.2 derives from the key
    key_other_id varchar(200)                not null, -- the same, for the key with or without quotes
    donor        varchar(1000)               not null,
    amount       decimal(19, 4)              not null,
    currency     varchar(3)                  not null,
    region       varchar(100)                not null,
    source       varchar(100)                not null,
    donated_at   timestamp(6) with time zone not null,
    has_time     boolean                     not null, -- whether the client has sent donated_at
    node         varchar(300)                not null,
    accepted_at  timestamp(6) with time zone not null,
    donation_id  varchar(200),                         -- once it is RECORDED
    settled_by   varchar,
    settled_at   timestamp(6) with time zone
);
create index donation_conflict_key on donation_conflict (key_hash);
create index donation_conflict_state on donation_conflict (state, nr);

-- Keys from a journal whose donation has no row in client_key under their hash, such as a donation of release 0.2.
create table key_alias (
    key_hash    varchar(200) not null primary key,
    donation_id varchar(200) not null
);

-- Keyed hashes of erased names. A replay erases the donations that a journal accepted before erased_at.
create table erased_name (
    name_hash varchar(64)                 not null primary key,
    erased_at timestamp(6) with time zone not null -- by the database's clock
);

-- The ledger's identity, which a backup keeps. The first node with a journal creates the only row.
create table ledger_identity (
    id   integer     not null primary key,
    uuid varchar(36) not null
);

-- Journals that may hold donations. A node deletes its row when it shuts down with an empty journal.
create table open_journal (
    uuid   varchar(36)  not null primary key,
    node   varchar(300) not null,
    folder varchar      not null
);
