/*
 * shared_cluster.h - the cluster that the runs of a series hand on to each other.
 *
 * The series has the struct. The process of a run changes its copy, and sends that back when it ends; it fits into a pipe.
 * Owner: plain data, but for the watchdog; shared_cluster_end(). Threads: main. Fails: never.
 */
#ifndef CLI_PROCESS_SHARED_CLUSTER_H
#define CLI_PROCESS_SHARED_CLUSTER_H

#include "cli/open/open.h"
#include "runner/run/run.h"

struct shared_cluster {
	/* It removes the cluster if the series is killed between two runs. NULL: there is none. */
	struct watchdog *watchdog;
	/* makes the name of the project unique */
	char suffix[16];
	/* For the next run: it takes over no cluster; it leaves none. */
	bool needs_fresh, is_last;

	/* What the last run has left. "": nothing. */
	char project[256], dir[2048];
	/* of reuse.h; 0: it can only be removed */
	uint64_t key;
};

/* In the series, before it has any thread. */
void shared_cluster_begin(struct shared_cluster *s);
void shared_cluster_end(struct shared_cluster *s);

/* In the run. Takes the cluster over, or removes it if it does not fit. `has_left` is for the run to set. */
void shared_cluster_enter(struct shared_cluster *s, const struct opened *o,
			  struct run_opts *opts, bool *has_left);
/* While the run's own watchdog still follows the project. */
void shared_cluster_leave(struct shared_cluster *s, const struct opened *o,
			  const char *dir, bool has_left);

#endif
