/*
 * running.h - the running workloads of a plan, for the files that implement load.h. Private to load/.
 *
 * Owner: load_start() to load_stop(). Threads: those of the callers of load.h. The threads of the workloads
 * report through flags, marks and counters.
 */
#ifndef LOAD_RUNNING_H
#define LOAD_RUNNING_H

#include "runner/load/client.h"

/* For a partition: the offset that the consumers should reach, and since when. */
struct read_watch {
	int64_t want, since_ns;
};

/* The last state for served.c. Main thread only. */
struct served_watch {
	int64_t since_ns;         /* since then, everything was served */
	int64_t failures;         /* of all clients; -1: not counted yet */
	struct read_watch *reads; /* consumers: per partition */
};

/* A workload of the plan, running. */
struct running_workload {
	const struct workload_plan *plan;
	struct client_team team;
	/* with room for one for each partition, because actions may add members to a group */
	struct client **clients;
	atomic_size_t n_clients;
	/* number of clients at the start */
	int n_first;
	struct served_watch served;
};

struct load {
	struct control control;
	struct running_workload *running; /* in the order of the plan's workloads */
	size_t len;
	/* the user's programs on this machine; they follow the `len` others in `running` */
	size_t n_programs;
	pthread_mutex_t clients_lock; /* one change of clients at a time */
};

/* load_start() with other drivers than those of driver_table.h. */
typedef struct driver driver_fn(const struct workload_plan *w);
struct load *load_start_drivers(const struct plan *plan, const struct topology *topology,
				const struct clock *clock, struct record *record,
				uint32_t run_id, driver_fn *find_driver, struct err *e);

/* Starts one more client of workload `i`. */
int load_add_member(struct load *l, size_t i, struct err *e);

/* The offset after the last record that the workload's group has received. */
int64_t load_received(const struct load *l, const struct running_workload *r,
		      int partition);

/* Have the consumers received all acknowledged records; with `only_first`, one from each partition with
 * records? */
bool load_has_everything(const struct load *l, const struct running_workload *r,
			 bool only_first);

static inline bool workload_consumes(const struct running_workload *r)
{
	return r->plan->kind == WORKLOAD_CONSUME;
}

bool load_is_interrupted(const struct load *l);
void load_pause(const struct load *l); /* waits some milliseconds */

#endif
