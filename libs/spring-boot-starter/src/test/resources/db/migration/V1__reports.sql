create table report (due bigint not null, node varchar(200) not null);
