-- Who sent a donation or an adjustment, and under which idempotency key. Rows of imports and of release 0.2 have no
-- entry here, and match every client. A table of its own, so that the statements of release 0.2 stay as they are.
create table client_key (
    kind     varchar(10)  not null, -- the table of the row: donation or adjustment
    id       varchar(200) not null,
    client   varchar,               -- null if the service has no tokens
    key_hash varchar(200) not null, -- of the client and the key, the same with and without quotes
    constraint client_key_row primary key (id, kind),
    constraint client_key_once unique (key_hash, kind)
);

-- Who erased a donor, and when. Holds nothing about the donor.
create table erasure (
    author    varchar,
    donations bigint      not null,
    erased_at varchar(30) not null -- ISO 8601, UTC
);

-- The key of the hashes that replace the ids of erased donations. The first erasure creates the only row.
create table erasure_key (
    id     integer     not null primary key,
    secret varchar(64) not null
);
