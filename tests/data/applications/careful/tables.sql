create table invoices (id text primary key);
