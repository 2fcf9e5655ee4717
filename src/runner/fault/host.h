/*
 * host.h - runs a command of the user on the machine of kchaos: /bin/sh -c, in its own process group.
 *
 * Its input is empty. The last 64 KiB of its output are kept. At the end of the time limit, or when `cancel` becomes
 * true, the whole group is ended as base/child.h says. Background processes of a command that ends by itself keep running.
 * Owner: the caller. Threads: any. Fails: if the command could not be started, took too long, or was interrupted. Its
 * exit code is no failure here.
 */
#ifndef FAULT_HOST_H
#define FAULT_HOST_H

#include "base/err.h"
#include "base/strbuf.h"
#include "model/cluster/topology.h"

#include <stdatomic.h>
#include <sys/types.h>

struct host_job {
	const char *script;
	int64_t timeout_ns;
	const atomic_bool *cancel; /* NULL: never */
	/* For the environment of the command: KCHAOS_PROJECT, KCHAOS_NODES, KCHAOS_CONTAINERS (names, with
	 * blanks between), KCHAOS_BOOTSTRAP. NULL: there is no cluster. */
	const struct topology *topology;
	/* Of an external cluster, for KCHAOS_NODE_ID and KCHAOS_NODE_HOST; or NULL. */
	const struct node *node;
	/* More variables; or NULL. */
	const struct pair_list *variables;
	/* Gets its process. NULL: none. */
	void (*on_start)(void *arg, pid_t pid);
	/* Called several times a second while the command runs. NULL: none. */
	void (*on_wait)(void *arg);
	/* Gets the standard output, of any length; then only the standard error is kept. NULL: none. */
	void (*on_stdout)(void *arg, const char *bytes, size_t n);
	void *arg;
};

/* Returns 0, the exit code (128 + signal if a signal ended it) and the output, appended to `out`. */
int host_run(const struct host_job *job, int *out_exit_code, struct strbuf *out,
	     struct err *e);

/* The same for a maintenance, which is never killed: it writes to our standard error, has no time limit, and gets SIGINT
 * when `interrupt` (or NULL) becomes true. After `cancel` it goes on by itself. */
int host_run_maintenance(const struct host_job *job, const atomic_bool *interrupt,
			 int *out_exit_code, struct err *e);

/* Appends the end of a command's output, on one line. */
void host_tail(struct strbuf *to, const char *output);

/* The last ten lines of a command's output, without secrets and control characters. Caller frees. */
char *host_last_lines(const char *output);

#endif
