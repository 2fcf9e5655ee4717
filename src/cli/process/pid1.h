/*
 * pid1.h - kchaos as the first process of a container.
 *
 * A container ends with its first process. If this were kchaos and it was killed, the watchdog would end,
 * too, before it could remove the cluster. So the first process only waits: kchaos is its child, signals are
 * passed on to it, and the first process ends with kchaos's exit code when no process is left. (The kernel
 * sends Ctrl-C of a terminal to kchaos directly.) If Docker kills the whole container, no process in it can
 * clean up: run `kchaos heal` and `kchaos down`.
 *
 * Threads: none may run yet. Fails: if no process can be created, kchaos runs in the first one.
 */
#ifndef CLI_PROCESS_PID1_H
#define CLI_PROCESS_PID1_H

/* Returns in what is to be kchaos: at once, or in a child when this is a container's first process. */
void pid1_start(void);

/* The same for any process id, for tests: a subreaper receives orphaned processes, too. */
void pid1_stand_by(void);

/* Does such a first process wait for this one and its children? */
bool pid1_is_standing_by(void);

#endif
