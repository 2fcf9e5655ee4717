/*
 * signals.h - handles Ctrl-C and SIGTERM: the first one ends the run in order, the second one ends kchaos at
 * once.
 *
 * SIGINT, SIGTERM and SIGHUP are blocked in every thread, and one thread receives them with sigwait().
 * SIGINT and SIGHUP stay ignored if they were ignored when kchaos started (nohup, background jobs).
 * The first signal sets the flag and calls `wake`. The second prints what is left behind and ends the
 * process at once with exit code 130.
 * A signal that comes again within SIGNAL_ECHO_NS counts once.
 * Owner: the run; signals_begin() before any other thread is created, signals_end() last.
 */
#ifndef RUN_SIGNALS_H
#define RUN_SIGNALS_H

#include "base/clock.h"
#include "base/err.h"

#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>

/* `timeout` signals its child and then its whole group, and wrappers pass on a Ctrl-C that the terminal has delivered,
 * too. Such an echo follows at once. A second press of the key takes longer than this. */
#define SIGNAL_ECHO_NS (100 * NS_PER_MS)

struct signals {
	atomic_int count; /* number of signals received */
	atomic_int last;  /* number of the last signal */
	/* Printed when a second signal ends the process. Borrowed; the run may replace it at any time. */
	_Atomic(const char *) leftover;
	void (*wake)(void *arg);
	void *arg;
	pthread_t thread;
	sigset_t before;
	atomic_bool ending;
	struct clock clock;
	/* Until then, the last signal may have an echo. */
	_Atomic int64_t echo_until_ns;
	/* While the first is set, one Ctrl-C only sets the second, and is not counted. */
	atomic_bool may_end_phase, has_ended_phase;
	/* Likewise for one more Ctrl-C, or SIGTERM: the run cuts its waits short, and still gives a verdict. */
	atomic_bool may_finish, must_finish;
	/* Likewise for one Ctrl-C: the run leaves out its other phases, and verifies what was sent. */
	atomic_bool may_skip_phases, must_skip_phases;
};

int signals_begin(struct signals *s, void (*wake)(void *arg), void *arg, struct err *e);
/* Waits for an echo first, which would end the process afterwards. */
void signals_end(struct signals *s);
bool signals_seen(const struct signals *s);

#endif
