-- Has the donations of each source, currency and region in the order of their times. Lists begin in it where a group
-- begins that fits, so they read no others. It also finds the donations that are not counted.
create index donation_group on donation (counted, source, currency, region, donated_at, id);
drop index donation_source_id;
drop index donation_counted;
