/* table_filter.h - what the server of a large table is asked for, so that it prints only the rows with ids. Pure. */
#ifndef ARRIVAL_TABLE_FILTER_H
#define ARRIVAL_TABLE_FILTER_H

#include "model/plan/assigned_ids.h"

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
