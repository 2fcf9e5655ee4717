/*
 * script.h - the shell scripts that run in the container of a store. Each store has a file, which follows common.sh.
 *
 * The arguments of store_reading_script() are one of these functions, a database or "", a table, the three members of a
 * table_filter, and the seconds within which a TTL counts. It changes nothing.
 *   rows    prints a line for each row (arrival/table_row.h); of a large table only those that the filter finds
 *   all     does so for all tables, each after a line of TABLE_MARK, its database, a tab and its name
 *   passing as `all`, again and again for about a second, but only a few rows of the tables whose rows are deleted; not in Redis
 *   dump    as `all`, with all rows. A line of COLUMNS_MARK names the columns of those below it. A table of STORE_DUMPED_MIB
 *           or more has LARGE_MARK instead of TABLE_MARK, and no rows. Those whose rows expire are left out.
 *   hold    keeps the table's writers waiting for TABLE_HOLD_NS, then prints an empty line and their addresses
 *   writes  prints database, name and a value that changes with each write, with tabs, of each table that was written to
 *
 * A collection of MongoDB and a family of keys of Redis are tables, too. They have no lock that ends with its client, so `hold`
 * prints NO_LOCK_MARK and the addresses of all clients. If rows vanish by design, a word says why: expires, evicts, capped or
 * removes. `rows` prints it after TRANSIENT_MARK, and `writes` as a fourth column. If only some key of the server was
 * deleted, the word of `rows` is deletes.
 *
 * A store that can refuse writes has these functions, too, which print only numbers:
 *   look     prints "refuses=0 saved=N"; `restore` gets N as `saved`
 *   refuse, restore
 *   confirm  succeeds if writes are refused
 *   count    prints "written=N", which grows with each transaction that writes; only with `may_be_bypassed`
 *
 * Pure. Owner: the caller frees each script. Threads: any. Fails: never.
 */
#ifndef STORES_SCRIPT_H
#define STORES_SCRIPT_H

#include "model/cluster/store.h"

/* No row begins with one, because the clients double a backslash, or the script puts a blank first. */
#define TABLE_MARK     "\\T"
#define LARGE_MARK     "\\L"
#define COLUMNS_MARK   "\\C"
#define TRANSIENT_MARK "\\E"
#define NO_LOCK_MARK   "\\U"
#define TABLE_HOLD_NS  (700 * NS_PER_MS)

enum { STORE_DUMPED_MIB = 32 };

/* For whichever store has its client in the container. */
char *store_reading_script(void);

/* Calls one function as the administrator, without arguments. */
char *store_refusal_script(const struct store *s, const char *function, int64_t saved);

#endif
