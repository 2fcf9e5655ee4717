/*
 * table.h - the expectations a scenario can state: one row per family.
 *
 * Rows only: what may be written and where. scenario/ reads files by it; verdict.c has
 * the functions that evaluate them. Values arrive in expect_plan.params under the fields' names, as their
 * canonical numbers (ns, ppm, thousandths per second).
 * Threads: const. Fails: never.
 */
#ifndef EXPECT_TABLE_H
#define EXPECT_TABLE_H

#include "base/field.h"

enum { EXPECT_IN_PHASE = 1 << 0, EXPECT_IN_RUN = 1 << 1 };

/* What a failure means for the user, worst first. A weak design explains the outages below it. */
enum harm {
	HARM_LOSS,
	HARM_DESIGN,
	HARM_INTEGRITY,
	HARM_NO_RECOVERY,
	HARM_CRASH,
	HARM_RECORDS,
	HARM_OUTAGE,
	HARM_ERRORS,
	HARM_CLUSTER_STATE,
	HARM_SLOW,
	HARM_CHURN,
	HARM_COUNT,
};

/* How a failure states the limit. BOUND_STATE: in the words of the expectation. BOUND_NONE: not at all. */
enum bound_form { BOUND_STATE, BOUND_NONE, BOUND_COUNT, BOUND_TIME, BOUND_SHARE };

struct expect_row {
	const char *name; /* first member: str_nearest() walks these */
	enum harm harm;
	enum bound_form bound;
	const char *help;
	unsigned scope;
	const struct field *fields;
	const char *shorthand; /* the field that `- lost: 0` fills; NULL: takes none */
	const char *one_of;    /* exactly one of these must be there; NULL: free */
	const char *some_of;   /* at least one of these; NULL: free */
	const char *example;   /* one that is valid, for the reference */
};
extern const struct expect_row expect_rows[]; /* ends with name NULL */
size_t expect_row_count(void);
const struct expect_row *expect_row_find(const char *name); /* or NULL */

#endif
