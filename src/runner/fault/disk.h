/*
 * disk.h - faults on a node's disk: scripts in a helper container, run in the node's log directory. Private to fault/.
 *
 * Only volumes of the run's own project are changed. Faults of a whole file system (filling it, making it read-only)
 * also need a volume of limited size, which is not the host's file system. The scripts check this again.
 * Threads: any. Fails: with the node in the text.
 */
#ifndef FAULT_DISK_H
#define FAULT_DISK_H

#include "runner/fault/action.h"
#include "runner/fault/undo.h"

enum disk_need {
	DISK_OURS, /* a volume of the run's project, or one that only this container has */
	/* the same for the first directory only, with a limited size, so that it is a separate file system */
	DISK_LIMITED,
};

/* Finds the volume with the node's log. The caller calls node_disk_release(), also after a failure. */
int disk_find(struct cluster *c, const struct node *node, enum disk_need need,
	      struct node_disk *out, struct err *e);

/* A script (sh -e) that runs in the first log directory, and has all of them as its arguments. In it, `limit` is the
 * volume's size, `fail TEXT` ends it with that text as the error, and `need TOOL...` fails without these. It runs as root,
 * with access to all files and the capabilities `caps`. */
struct disk_task {
	const char *name; /* one word or two */
	const char *caps; /* "SYS_ADMIN", or "" */
	const char *vars; /* "leave=5 bytes=7", or "" */
	const char *body;
};

/* Runs the script. Reads the lines "name value" of its output into `said`, which the caller
 * releases, also after a failure. NULL: the output is not needed. */
int disk_script(struct cluster *c, const struct node *node, const struct node_disk *disk,
		const struct disk_task *task, struct params *said, struct err *e);

/* The same for a script that also needs the node's cgroup: see helper_job.with_cgroups. */
int disk_cgroup_script(struct cluster *c, const struct node *node,
		       const struct node_disk *disk, const struct disk_task *task,
		       struct params *said, struct err *e);

/* disk_find() and disk_script() in one. */
int disk_run(struct cluster *c, const struct node *node, enum disk_need need,
	     const struct disk_task *task, struct params *said, struct err *e);

/* For action_row.possible: does `probe` succeed on each node that the action may select? */
int disk_possible(const struct action_ctx *ctx, const struct action_plan *a,
		  enum disk_need need, const struct disk_task *probe, struct err *e);

/* The same with DISK_OURS, for actions that only write files. `check`: a line that tries the action's tools. */
int disk_possible_writable(const struct action_ctx *ctx, const struct action_plan *a,
			   const char *check, struct err *e);

/* The time of the change, as printed by the script: "at" in wall-clock ns. NEVER: not printed. */
int64_t disk_at(const struct params *said);

/* The folder "payments-0" of "payments/0", which is safe in a script. NULL: invalid text. Caller frees. */
char *disk_partition_folder(const char *text);

/* Gives a node that was started the limit of its pending `slow-disk` faults (slow_disk.c). */
int slow_disk_restore(struct cluster *c, struct journal *j, const struct node *node,
		      struct err *e);

#endif
