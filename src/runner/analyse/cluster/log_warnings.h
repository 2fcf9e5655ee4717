/*
 * log_warnings.h - the warnings and errors that nodes logged during the phases, and that log_patterns.c does not explain.
 *
 * No number and no verdict depends on them, so they are only read for a report that shows them.
 * Owner: the caller. Threads: any. Fails: never.
 */
#ifndef ANALYSE_CLUSTER_LOG_WARNINGS_H
#define ANALYSE_CLUSTER_LOG_WARNINGS_H

#include "runner/analyse/findings/findings.h"

/* All lines of one shape. */
struct log_warning {
	uint64_t shape, count;
	int64_t first_ns, last_ns;
	struct text_list nodes;
	/* The first line, without its time and with its exception; harmless on a terminal. */
	char *text;
	/* No node logged it before the first fault. */
	bool is_new;
};

struct log_warnings {
	/* the new ones first; then the rarest, then the earliest */
	struct log_warning *at;
	size_t len;
};

struct log_warnings log_warnings_find(const struct findings *f);
void log_warnings_release(struct log_warnings *all);

/* log_patterns.c */
bool log_line_is_explained(const char *line);

#endif
