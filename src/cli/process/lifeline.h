/*
 * lifeline.h - a process that ends when the one that forked it dies, also by SIGKILL.
 *
 * It reads from a pipe that only its parent can write to, and ends at once when the pipe closes. So a run ends as if it had been
 * killed itself, and its watchdog cleans up. Threads: main.
 */
#ifndef CLI_PROCESS_LIFELINE_H
#define CLI_PROCESS_LIFELINE_H

#include "base/err.h"

#include <sys/types.h>

/* As fork(). */
pid_t lifeline_fork(void);

/* In such a child; elsewhere it does nothing. It starts a thread, so the child forks its watchdog first. A parent that has died
 * until then counts, too. */
int lifeline_follow(struct err *e);

#endif
