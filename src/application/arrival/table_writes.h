/*
 * table_writes.h - which tables of one service were written to, by the listings of `writes` (stores/script.h).
 *
 * Pure. Owner: table_writes_release(). Threads: one at a time. Fails: never.
 */
#ifndef ARRIVAL_TABLE_WRITES_H
#define ARRIVAL_TABLE_WRITES_H

#include "base/lists.h"

struct table_writes {
	/* the last listing */
	struct text_list lines;
	/* The latest line of each table that has changed. It stays when the server forgets the table. */
	struct text_list written;
	/* The last attempt at a listing has succeeded. */
	bool is_listed;
};

/* Takes the listing. */
void table_writes_update(struct table_writes *w, struct text_list now);
/* Forgets the writes so far, except to tables whose rows vanish: a later listing may not show those. */
void table_writes_begin(struct table_writes *w);
void table_writes_release(struct table_writes *w);

#endif
