#include "cli/process/lifeline.h"

#include "base/os.h"
#include "base/spawn.h"

#include <errno.h>
#include <unistd.h>

/* One pipe serves all children. The parent never closes it. */
static int lifeline_ends[2] = {-1, -1};
static bool lifeline_has_parent;

pid_t lifeline_fork(void)
{
	pid_t child;

	if (lifeline_ends[0] < 0 && os_pipe(lifeline_ends) < 0)
		return -1;
	child = fork();
	if (child == 0) {
		(void)close(lifeline_ends[1]);
		lifeline_has_parent = true;
	}
	return child;
}

static void *lifeline_thread(UNUSED void *arg)
{
	char byte;
	ssize_t n;

	do
		n = read(lifeline_ends[0], &byte, 1);
	while (n > 0 || (n < 0 && errno == EINTR));
	if (n == 0)
		_exit(SIGNAL_EXIT_CODES + SIGKILL);
	return NULL;
}

int lifeline_follow(struct err *e)
{
	sigset_t all, before;
	pthread_t thread;
	int rc;

	if (!lifeline_has_parent)
		return 0;
	/* Signals are for the other threads. */
	(void)sigfillset(&all);
	(void)pthread_sigmask(SIG_BLOCK, &all, &before);
	rc = pthread_create(&thread, NULL, lifeline_thread, NULL);
	(void)pthread_sigmask(SIG_SETMASK, &before, NULL);
	if (rc != 0) {
		errno = rc;
		return err_set_errno(
			e, CODE_NO_RESOURCE,
			"cannot start the thread that ends a run with its series");
	}
	(void)pthread_detach(thread);
	return 0;
}
