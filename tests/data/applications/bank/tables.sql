create table outbox (n bigserial primary key, account int, body text, due timestamptz default now(), is_sent bool default false);
create table payments (id text primary key);
create table balances (account int primary key, cents bigint, updated_at timestamptz);
create table audit_log (n bigserial primary key, payment text);
create table last_payments (account int primary key, n bigint, updated_at timestamptz);
create table receipts (id text primary key);
create table statements (id text primary key);
