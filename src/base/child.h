/*
 * child.h - runs another program to its end. All such programs have the same rules:
 *
 * - It has ended when its process has, also if a process that it started still holds its output.
 * - At its time limit, or when the caller cancels it, its group gets SIGTERM, and SIGKILL at most half a second later.
 * - Output beyond a limit is read and dropped, so that the program never waits for us.
 *
 * It starts as spawn.h says. Owner: the caller. Threads: any. Fails: never; see enum child_ending.
 */
#ifndef BASE_CHILD_H
#define BASE_CHILD_H

#include "base/spawn.h"
#include "base/strbuf.h"

/* Where one of its outputs goes. Zeroed: nowhere. */
struct child_output {
	/* Gets at most `most` bytes: the first ones, or with `keeps_end` the last. */
	struct strbuf *text;
	size_t most;
	bool keeps_end;
	/* Instead of `text`, this gets all of it. */
	void (*take)(void *arg, const char *bytes, size_t n);
	/* Instead of both, it is our standard error. */
	bool is_shown;
};

struct child_job {
	/* Both end with NULL. The program is looked up in PATH if it has no slash. `env` NULL: ours. */
	char *const *argv, *const *env;
	/* Instead of `argv`: /bin/sh -c SCRIPT. */
	const char *script;
	/* NULL: it gets /dev/null. */
	const struct strbuf *input;
	struct child_output out, err;
	/* Its standard error goes where `out` does, in the order of writing. */
	bool joins_outputs;
	/* 0: it has none. */
	int64_t timeout_ns;
	/* Without our terminal, so that it cannot ask there. */
	bool own_session;
	/* Processes that it leaves behind are killed when it ends by itself, too. */
	bool leaves_nothing;
	/* If it is cancelled, it goes on by itself. */
	bool is_never_killed;
	/* Each may be NULL. `is_cancelled` is called at least 50 times a second. */
	void (*on_start)(void *arg, pid_t pid);
	bool (*is_cancelled)(void *arg);
	void *arg;
};

struct child_result {
	enum child_ending {
		CHILD_EXITED,
		CHILD_TIMED_OUT,
		CHILD_CANCELLED,
		CHILD_NOT_STARTED
	} ending;
	/* As a shell reports it: 128 and the number of the signal that ended the process. */
	int exit_code;
	/* Why it was not started, as errno. */
	int error;
	/* How long it took to end it, after its ending was known. */
	int64_t cleanup_ns;
};

struct child_result child_run(const struct child_job *job);

#endif
