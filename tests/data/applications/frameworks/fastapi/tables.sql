create table orders (id varchar(64) primary key, item varchar(64));
