/*
 * run.h - runs one scenario: starts the cluster, runs the phases, reverts all faults and removes the cluster.
 *
 * The cluster is opened, but not started, by the caller, who also closes it. run_scenario() is called by the
 * main thread. It returns when the cluster is removed (or kept) and the run directory is complete. The
 * analysis comes afterwards and reads only this directory. However the run ends (last phase, error, signal,
 * full disk, unavailable Docker daemon), the same steps follow: stop the load, revert the faults, read the
 * records back if that is still useful, remove the cluster, close the record.
 */
#ifndef RUN_RUN_H
#define RUN_RUN_H

#include "base/err.h"
#include "model/cluster/topology.h"
#include "model/plan/plan.h"
#include "model/run/event.h"
#include "model/run/program_status.h"
#include "model/run/view.h"

struct cluster;
struct compose;
struct review;
struct watchdog;

/* A workload as the live display shows it. */
struct workload_status {
	const char *name;
	enum operation operation;
	/* acknowledged or received records, or answered requests, so far */
	int64_t good;
	int64_t bad; /* records or requests that failed or have no known outcome */
	int64_t bad_in_warmup; /* of these, those before the first phase, which no report counts */
	double per_s;          /* successful ones during the last second */
	int64_t silent_ns; /* time since the last successful one */
	int64_t waiting_ns; /* age of the oldest record without a response, since its due time; 0: none */
	bool out; /* no response for longer than late_after although records are due */
	bool is_failing; /* its last outcome was a failure, or one of the last second */
	bool is_stopped; /* all its clients are stopped or paused, or have not been started */
	int64_t failed_ns; /* when `bad` last grew */
};

struct run_status {
	const struct plan *plan;
	const struct topology *topology;
	const struct view *view;
	int64_t now_ns;
	int phase; /* NO_PHASE: before the first or after the last */
	int64_t phase_begin_ns;
	int64_t phase_end_ns; /* planned end; NEVER: the phase ends with a condition */
	bool is_over; /* the last phase has ended, so no client is expected to succeed any more */
	const char
		*stage; /* outside the phases: "starting", "verifying the records" ... */
	const struct workload_status *workloads; /* in the order of the plan */
	size_t n_workloads;
	const struct program_status
		*programs; /* without the services of the Compose file */
	size_t n_programs;
};

/* Functions that receive the progress of a run. Called by the main thread; any member may be NULL. */
struct run_watch {
	void *arg;
	/* a line for each step */
	void (*stage)(void *arg, int64_t now_ns, const char *text);
	void (*event)(void *arg, const struct event *ev); /* events of run and phases */
	void (*tick)(void *arg, const struct run_status *s); /* several times a second */
};

struct run_opts {
	const char *dir; /* run directory, to be created */
	bool keep;       /* leave the cluster running */
	bool rehearses;  /* end with the phase that waits for `clients: started` */
	/* No phase begins after an `until` has timed out that later ones assume. The records are still verified. */
	bool ends_at_timeout;
	/* From the first fault on, one Ctrl-C only leaves out the other phases. It counts for `out_signalled`. */
	bool verifies_if_interrupted;
	struct watchdog *watchdog; /* cleans up if kchaos is killed; NULL: no watchdog */
	struct run_watch watch;
	/* The Compose file of the cluster, and its review; both NULL: it has none. */
	const struct compose *compose;
	const struct review *review;
	/* Another port of the host stands in for one that was taken. */
	bool has_moved_ports;
	/* With --step: the line that asks the user to go on, and whether they have; `is_new` at the first call of a wait. Else NULL. */
	char *(*prompt)(const void *compose);
	bool (*may_go_on)(bool is_new);
	/* of an external cluster, for the watchdog */
	struct credentials_place credentials;
	const char *language; /* for the header; or NULL */
	int repeats;          /* number of attempts before this one */
	/* Set if a signal came, also if it was too late to end the run early; may be NULL. */
	bool *out_signalled;
	/* The run whose cluster this one takes over; NULL: it starts one. */
	const char *earlier_dir;
	/* Set if the cluster was left to the next run; NULL: it is removed. */
	bool *out_left_cluster;
};

/*
 * Returns 0 if the run was recorded to its end. Also 0 if others removed the cluster, or if the load was not
 * served before the first fault: then the verdict is inconclusive. -1: `e` says why the run ended early
 * (ERR_INTERRUPTED after a signal). If *out_recorded is true, the recorded data can still be analysed.
 * `plan` gets what only the running cluster tells: partitions of existing topics, bootstrap nodes.
 */
int run_scenario(struct plan *plan, struct cluster *cluster, const struct run_opts *opts,
		 bool *out_recorded, struct err *e);

#endif
