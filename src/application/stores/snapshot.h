/*
 * snapshot.h - all rows of a store at one moment, and how its tables differ between two such moments.
 *
 * Times and columns for bookkeeping, such as updated_at, version and attempts, make no difference. Rules: docs/reference/check.md.
 * The names of changed tables and columns are exempted from masking.
 * Owner: snapshot_release(), table_changes_release(); zeroed is empty. Threads: one at a time. Fails: never.
 */
#ifndef STORES_SNAPSHOT_H
#define STORES_SNAPSHOT_H

#include "base/lists.h"
#include "base/strbuf.h"

struct store_snapshot {
	/* What `dump` has printed (script.h). The caller fills it before store_snapshot_parse(), which cuts it into lines. */
	struct strbuf text;
	struct snapshot_table *tables;
	size_t n_tables;
	/* The names of those that were too large to be read. */
	struct text_list large;
};

/* `now_s`: seconds since 1970. Numbers near them are times. */
void store_snapshot_parse(struct store_snapshot *s, int64_t now_s);
void store_snapshot_release(struct store_snapshot *s);

struct table_change {
	char *database, *table;
	size_t rows;
	/* It has only got rows that tell of the repeated records, or pass them on. */
	bool is_bookkeeping;
	/* One of the rows, by its first column and those that differ: "account=a1, balance=10". "": there is no such row. */
	char *before, *after;
};

struct table_changes {
	struct table_change *at;
	size_t len;
};

/* Adds one for each table that differs. */
void store_snapshot_compare(const struct store_snapshot *before,
			    const struct store_snapshot *after,
			    struct table_changes *out);
void table_changes_release(struct table_changes *c);

#endif
