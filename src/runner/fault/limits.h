/* limits.h - the journal entries of the actions cpu and memory. Private to limits.c and its tests. */
#ifndef FAULT_LIMITS_H
#define FAULT_LIMITS_H

#include "runner/cluster/cluster.h"

/* The detail of a journal entry. */
struct limit_detail {
	int64_t want;
	struct node_limits original; /* before the first of the pending limits */
};

void limit_write(const struct limit_detail *l, bool ran, struct strbuf *out);
void limit_read(const char *detail, struct limit_detail *out);

/* CPUs of a container in billionths; 0: no limit. */
int64_t limit_cpus(const struct node_limits *l);

#endif
