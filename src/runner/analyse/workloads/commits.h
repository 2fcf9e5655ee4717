/*
 * commits.h - the commits of a consuming workload that failed, by the events of its clients.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_WORKLOADS_COMMITS_H
#define ANALYSE_WORKLOADS_COMMITS_H

#include "runner/analyse/findings/findings.h"

struct failed_commits {
	uint64_t count;
	int64_t first_ns;
	/* the most frequent one */
	struct error_share error;
	/* The last record that one of them was to commit was received more than once. */
	bool has_redelivered;
};

struct failed_commits failed_commits_find(const struct findings *f, size_t workload,
					  struct span within);

#endif
