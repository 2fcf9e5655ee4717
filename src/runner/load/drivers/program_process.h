/*
 * program_process.h - a command of the user that keeps running: /bin/sh -c in a session of its own, with its
 * output line by line.
 *
 * A second shell, the guard, waits on a pipe from kchaos. If kchaos dies, the pipe closes and the guard kills its processes.
 *
 * Owner: the caller; program_process_free(). Threads: one at a time.
 */
#ifndef LOAD_DRIVERS_PROGRAM_PROCESS_H
#define LOAD_DRIVERS_PROGRAM_PROCESS_H

#include "base/err.h"

/* Longer lines are cut. */
enum { PROGRAM_LINE_BYTES = 16 * 1024 };

typedef void program_line_fn(void *arg, const char *line);

struct program_spec {
	const char *command;
	const char *dir;
	char *const *env;

	/* gets the lines of both its outputs */
	program_line_fn *on_line;
	void *arg;
	/* Its outputs are a terminal instead of a pipe, if the system has one to give. */
	bool has_terminal;
	/* Its standard input is a pipe, for program_process_write(). */
	bool has_input;
};

struct program_process;
struct program_process *program_process_start(const struct program_spec *spec,
					      struct err *e);

/* Reports output, and waits up to `timeout_ms` for some. False: the command has ended. */
bool program_process_poll(struct program_process *p, int timeout_ms);

/* A short text, whole or not at all. Never waits, and may be called during a poll. */
bool program_process_write(const struct program_process *p, const char *text);

/* After that: have the processes that it started ended, too? */
bool program_process_is_gone(struct program_process *p);

int program_process_session(const struct program_process *p);

/* To all its processes. */
void program_process_signal(struct program_process *p, int signal);

/* Kills what still runs, reports the last output, and returns the exit code. */
int program_process_free(struct program_process *p);

#endif
