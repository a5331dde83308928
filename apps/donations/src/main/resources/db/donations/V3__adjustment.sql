-- What was taken back of donations. Those of one donation are numbered without a gap, so that two that are recorded at
-- the same time cannot both count on what is left. Currency, region and source are the donation's.
create table adjustment (
    id          varchar(200)                not null,
    donation_id varchar(200)                not null,
    nr          integer                     not null,
    amount      decimal(19, 4)              not null,
    currency    varchar(3)                  not null,
    region      varchar(100)                not null,
    source      varchar(100)                not null,
    reason      varchar(1000)               not null,
    recorded_at timestamp(6) with time zone default current_timestamp not null,
    constraint adjustment_id primary key (id),
    constraint adjustment_nr unique (donation_id, nr)
);

-- Finds the next page of a source.
create index donation_source_id on donation (source, id);
drop index donation_source;

-- The sums of the donations that are marked as counted. A node of the first release knows neither the mark nor the
-- sums, so its donations stay uncounted, and whoever wants the totals adds them.
alter table donation add column counted boolean default true not null;
alter table donation alter column counted set default false;
create table donation_total (
    currency  varchar(3)     not null,
    region    varchar(100)   not null,
    source    varchar(100)   not null,
    donations bigint         not null,
    amount    decimal(38, 4) not null,
    zakat     decimal(38, 4) not null,
    constraint donation_total_group primary key (currency, region, source)
);
insert into donation_total (currency, region, source, donations, amount, zakat)
    select currency, region, source, count(*), sum(amount), sum(zakat) from donation group by currency, region, source;
create index donation_counted on donation (counted);
