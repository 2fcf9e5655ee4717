#include "runner/run/signals.h"

#include <errno.h>
#include <unistd.h>

/* sigwait() also receives blocked signals that are set to be ignored, as by nohup and for background jobs. */
static bool signal_is_ignored(int number)
{
	struct sigaction now;

	return sigaction(number, NULL, &now) == 0 && now.sa_handler == SIG_IGN;
}

static void signals_fill_set(sigset_t *set)
{
	(void)sigemptyset(set);
	(void)sigaddset(set, SIGTERM); /* always, because signals_end() sends it */
	if (!signal_is_ignored(SIGINT))
		(void)sigaddset(set, SIGINT);
	if (!signal_is_ignored(SIGHUP))
		(void)sigaddset(set, SIGHUP);
}

static void signals_exit_now(const struct signals *s)
{
	const char *text = atomic_load(&s->leftover);

	if (!text)
		text = "";
	if (write(STDERR_FILENO, text, strlen(text)) < 0)
		_exit(130); /* there is no other place for the text */
	_exit(130);
}

static bool signals_await_echo(const struct signals *s)
{
	return clock_now(&s->clock) < atomic_load(&s->echo_until_ns);
}

static void *signals_thread(void *arg)
{
	struct signals *s = arg;
	sigset_t set;
	int number, previous = 0;

	signals_fill_set(&set);
	for (;;) {
		if (sigwait(&set, &number) != 0)
			continue;
		if (atomic_load(&s->ending))
			return NULL;
		if (number == previous && signals_await_echo(s))
			continue;
		previous = number;
		atomic_store(&s->echo_until_ns, clock_now(&s->clock) + SIGNAL_ECHO_NS);
		if (number == SIGINT && atomic_exchange(&s->may_end_phase, false)) {
			atomic_store(&s->has_ended_phase, true);
			continue;
		}
		if (number == SIGINT && atomic_exchange(&s->may_skip_phases, false)) {
			atomic_store(&s->must_skip_phases, true);
			continue;
		}
		if (number != SIGHUP && atomic_exchange(&s->may_finish, false)) {
			atomic_store(&s->must_finish, true);
			continue;
		}
		atomic_store(&s->last, number);
		if (atomic_fetch_add(&s->count, 1) > 0)
			signals_exit_now(s);
		s->wake(s->arg);
	}
}

int signals_begin(struct signals *s, void (*wake)(void *arg), void *arg, struct err *e)
{
	sigset_t set;
	int rc;

	signals_fill_set(&set);
	clock_start(&s->clock);
	s->wake = wake;
	s->arg = arg;
	rc = pthread_sigmask(SIG_BLOCK, &set, &s->before);
	if (rc == 0) {
		rc = pthread_create(&s->thread, NULL, signals_thread, s);
		if (rc != 0) /* without the thread, Ctrl-C must end the process */
			(void)pthread_sigmask(SIG_SETMASK, &s->before, NULL);
	}
	if (rc != 0) {
		errno = rc;
		return err_set_errno(e, CODE_NO_RESOURCE,
				     "cannot start the signal thread");
	}
	return 0;
}

void signals_end(struct signals *s)
{
	while (signals_await_echo(s))
		clock_sleep_until(&s->clock, atomic_load(&s->echo_until_ns));
	atomic_store(&s->ending, true);
	/* SIGTERM only wakes sigwait(). The thread exists until it is joined. */
	/* NOLINTNEXTLINE(bugprone-bad-signal-to-kill-thread) */
	(void)pthread_kill(s->thread, SIGTERM);
	(void)pthread_join(s->thread, NULL);
	(void)pthread_sigmask(SIG_SETMASK, &s->before, NULL);
}

bool signals_seen(const struct signals *s)
{
	return atomic_load(&s->count) > 0;
}
