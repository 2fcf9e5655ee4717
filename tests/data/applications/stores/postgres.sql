create table invoices (id uuid primary key, note text);
insert into invoices select gen_random_uuid(), repeat(md5(n::text), 31) from generate_series(1, @INVOICES@) n;
create table events (body jsonb);
insert into events select jsonb_build_object('note', repeat(md5(n::text), 31)) from generate_series(1, @EVENTS@) n;
create table documents (body oid);
create table totals as select 0 n;
