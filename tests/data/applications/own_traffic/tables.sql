create table archive (value text primary key);
