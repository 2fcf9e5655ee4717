/*
 * watchdog.h - a second process that cleans up if kchaos is killed with SIGKILL or crashes.
 *
 * It is forked before any thread is created, and reads from a pipe what kchaos does. If the pipe closes without a final
 * message, kchaos is dead, and the watchdog calls its function (cli/process/crash_recovery.c). It has its own session, ignores
 * SIGINT, SIGTERM and SIGHUP, and keeps no file open except standard error.
 *
 *     struct watchdog *w = watchdog_start(crash_recovery_run, &e);
 *     watchdog_follow(w, "kc-1", "runs/x");   there may be an undo journal
 *     watchdog_begin(w);                      there may be containers
 *     watchdog_end(w);                        kchaos has cleaned up: the watchdog ends without output
 *
 * Owner: cli/. Threads: the main one. Fails: if process or pipe cannot be created. The run then has no watchdog, and
 * every function accepts NULL for it.
 */
#ifndef RUN_WATCHDOG_H
#define RUN_WATCHDOG_H

#include "base/err.h"

/* What kchaos had written to the pipe before it died. Borrowed for the call. */
struct watched_run {
	const char *project;
	const char *dir; /* the run directory; "": the cluster is not of a run */
	bool begun;      /* the start of the cluster had begun */
	bool keep;       /* the cluster was up, and is to be kept (--keep) */
	bool adopted; /* the cluster is adopted: its original state is to be restored */
	FILE *log;    /* DIR/watchdog.log; NULL: not begun, or it cannot be written */
};

/* Runs in the process of the watchdog, which ends when the function returns. */
typedef void watchdog_fn(const struct watched_run *w);

/* Writes a line to standard error and the log, with its code at the end. CODE_NONE: a successful step. */
void watched_run_log(const struct watched_run *w, enum code code, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

struct watchdog;
struct watchdog *watchdog_start(watchdog_fn *fn, struct err *e);
void watchdog_follow(struct watchdog *w, const char *project, const char *dir);
void watchdog_begin(struct watchdog *w);
void watchdog_keep(struct watchdog *w);
void watchdog_adopted(struct watchdog *w);
/* The run has cleaned up. The watchdog stays for the next one, because no other can be forked once there are threads. */
void watchdog_forget(struct watchdog *w);
/* Lets the watchdog call its function, as if kchaos had died, and does not wait for it. */
void watchdog_hand_over(struct watchdog *w);
void watchdog_end(struct watchdog *w); /* waits until the process has ended */

#endif
