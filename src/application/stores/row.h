/*
 * row.h - one row of a snapshot: what counts of it in a comparison, and how it is shown. Private to stores/.
 *
 * Pure. Owner: its texts are borrowed; the caller frees each result. Threads: any. Fails: never.
 */
#ifndef STORES_ROW_H
#define STORES_ROW_H

#include "base/base.h"

struct stored_row {
	/* with tabs between them */
	const char *columns, *values;
	/* Of what counts, and of the same without the column `id`, which a store may fill anew when it replaces a row. */
	uint64_t digest, digest_without_id;
};

void stored_row_digest(struct stored_row *r, int64_t now_s);

/* How many of their first columns are equal, and then how many in all. A larger number is a closer pair. */
size_t stored_rows_likeness(const struct stored_row *a, const struct stored_row *b);

/* Its first column, and those that count and differ in `other`; without one, its first few. */
char *stored_row_text(const struct stored_row *r,
		      const struct stored_row *other /* or NULL */);

/* Does a value say that a record was a repetition, as "duplicate" or "already processed" do? */
bool stored_row_tells_of_repeat(const struct stored_row *r);

#endif
