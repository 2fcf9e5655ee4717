/*
 * database_login.h - shell functions for the container of a database: `login` as its administrator, and `sql STATEMENT`.
 *
 * After `login` has failed, `login_as_user` tries the account of the application.
 * A script begins with database_head. The passwords stay in the container.
 */
#ifndef FAULT_DATABASE_LOGIN_H
#define FAULT_DATABASE_LOGIN_H

extern const char database_head[], postgres_login[], mysql_login[];

#endif
