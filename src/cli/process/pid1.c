#include "cli/process/pid1.h"

#include "base/os.h"
#include "base/spawn.h"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

/* A shell's exit code of a process that a signal ended is this and its number. */
enum { SIGNALLED = 128 };

static bool has_first_process;

/* Signals from a terminal are sent to its whole foreground group, so kchaos gets them without the first
 * process. */
static bool signal_is_from_process(const siginfo_t *info)
{
	return info->si_signo != SIGCHLD && info->si_code <= 0;
}

/* Reaps ended children. False: none is left. `child` becomes 0 if it has ended. */
static bool pid1_reap_children(pid_t *child, int *code)
{
	int status;
	pid_t pid;

	while ((pid = waitpid(-1, &status, WNOHANG)) > 0)
		if (pid == *child) {
			*child = 0;
			*code = spawn_exit_code(status);
		}
	return pid == 0;
}

[[noreturn]] static void pid1_wait_for_children(pid_t child, const sigset_t *taken)
{
	int code = SIGNALLED;
	siginfo_t info;

	while (pid1_reap_children(&child, &code))
		if (os_wait_signal(taken, &info) > 0 && signal_is_from_process(&info) &&
		    child)
			(void)kill(
				child,
				info.si_signo); /* not reaped yet, so its id is valid */
	_exit(code);
}

void pid1_stand_by(void)
{
	static const int taken[] = {SIGCHLD, SIGINT, SIGTERM, SIGHUP, SIGQUIT};
	sigset_t set, before;
	pid_t child;

	(void)sigemptyset(&set);
	for (size_t i = 0; i < ARRAY_LEN(taken); i++)
		(void)sigaddset(&set, taken[i]);
	/* Before the child is there, so that none of its signals is missed. */
	(void)pthread_sigmask(SIG_BLOCK, &set, &before);
	child = fork();
	if (child > 0)
		pid1_wait_for_children(child, &set);
	has_first_process = child == 0;
	(void)pthread_sigmask(SIG_SETMASK, &before, NULL);
}

void pid1_start(void)
{
	if (getpid() == 1)
		pid1_stand_by();
}

bool pid1_is_standing_by(void)
{
	return has_first_process;
}
