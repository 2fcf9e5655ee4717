/*
 * table_script.h - the shell script that reads tables of PostgreSQL, MySQL or MariaDB, in the container of their service.
 *
 * Its arguments are one of these, a database or "", a table, and the three members of a table_filter:
 *   rows    prints a line for each row (table_row.h); of a large table only those that the filter finds
 *   all     does so for all tables, each after a line of TABLE_MARK, its database, a tab and its name
 *   passing as `all`, again and again for about a second, but only a few rows of the tables whose rows are deleted; not in Redis
 *   hold    keeps the table's writers waiting for TABLE_HOLD_NS, then prints an empty line and their addresses
 *   writes  prints database, name and a value that changes with each write, with tabs, of each table that was written to
 * It changes nothing.
 *
 * A collection of MongoDB and a family of keys of Redis are tables, too. They have no lock that ends with its client, so `hold`
 * prints NO_LOCK_MARK and the addresses of all clients. If rows vanish by design, a word says why: expires, evicts, capped or
 * removes. `rows` prints it after TRANSIENT_MARK, and `writes` as a fourth column. If only some key of the server was
 * deleted, the word of `rows` is deletes.
 */
#ifndef ARRIVAL_TABLE_SCRIPT_H
#define ARRIVAL_TABLE_SCRIPT_H

#include "model/plan/assigned_ids.h"

/* No row begins with one, because both clients double a backslash. */
#define TABLE_MARK     "\\T"
#define TRANSIENT_MARK "\\E"
#define NO_LOCK_MARK   "\\U"
#define TABLE_HOLD_NS  (700 * NS_PER_MS)

/* Caller frees. */
char *table_script(void);
char *store_script(void);

struct table_filter {
	/* "text", "uuid" or "number"; "": there are no keys */
	const char *form;
	/* The end of a condition on a column that has only the id. The caller frees it. */
	char *keys;
	/* Hexadecimal digits that every id has; "": there are none. */
	char part[9];
};

/* `assigned` may be NULL. */
struct table_filter table_filter_make(const struct id_series *series,
				      const struct assigned_ids *assigned);

#endif
