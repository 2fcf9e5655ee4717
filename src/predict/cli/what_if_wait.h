/*
 * what_if_wait.h - `kchaos what-if --wait`: asks again and again until the answer is "safe".
 *
 * Owner: everything is borrowed. Threads: the main one.
 * Fails: -1 at once if asking again cannot help, and at the end if the last query failed.
 */
#ifndef PREDICT_CLI_WHAT_IF_WAIT_H
#define PREDICT_CLI_WHAT_IF_WAIT_H

#include "base/clock.h"
#include "base/err.h"
#include "base/strbuf.h"

/* Reads and judges the cluster. 1: safe. 0: not, and `awaited` says what it lacks. -1: no
 * answer. */
typedef int wait_query_fn(void *arg, struct strbuf *awaited, struct err *e);

struct what_if_wait {
	/* at 0 when the wait begins */
	const struct clock *clock;
	int64_t limit_ns;
	/* "safe" counts only from a query that begins then or later */
	int64_t earliest_ns;
	wait_query_fn *query;
	void *arg;
	/* gets a line whenever there is something else to wait for; NULL: none */
	FILE *progress;
};

/* Returns what the last query has returned. */
int what_if_wait(const struct what_if_wait *w, struct err *e);

#endif
