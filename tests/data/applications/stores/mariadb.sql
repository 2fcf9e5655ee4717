set names utf8mb4;
create table отправки (id binary(16) primary key, note text);
insert into отправки select unhex(rpad(lpad(hex(seq * 4000), 8, '0'), 32, '0')), repeat(md5(seq), 31) from seq_1_to_@SHIPMENTS@;
create table letters (body text);
insert into letters select repeat(md5(seq), 31) from seq_1_to_@LETTERS@;
