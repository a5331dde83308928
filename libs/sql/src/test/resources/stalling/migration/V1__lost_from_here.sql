-- Flyway binds this script's name in the middle of a round trip, where StallingSockets partitions it.
update stock set n = n + 1;
