#include "fault/host.h"

#include "base/clock.h"
#include "base/format.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/secret.h"
#include "base/spawn.h"
#include "model/command_environment.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

enum { OUTPUT_MAX = 64 * 1024, POLL_MS = 20, TAIL_SHOWN = 200 };

static bool host_command_has_ended(pid_t pid, int *status)
{
	pid_t rc;

	do
		rc = waitpid(pid, status, WNOHANG);
	while (rc < 0 && errno == EINTR);
	return rc != 0;
}

static int host_abort_command(const struct host_job *job, pid_t pid, struct err *e)
{
	int status;

	(void)kill(-pid, SIGKILL); /* it may have ended */
	while (waitpid(pid, &status, 0) < 0 && errno == EINTR)
		;
	if (job->cancel && atomic_load(job->cancel))
		return err_set(e, CODE_INTERRUPTED, "interrupted");
	return err_set(e, CODE_COMMAND_FAILED,
		       "the command was still running after %s and was killed",
		       DURATION_TEXT(job->timeout_ns));
}

static int host_wait_command(const struct host_job *job, pid_t pid, int fd, int *status,
			     struct strbuf *out, struct err *e)
{
	struct clock clock;
	bool is_open = true;

	clock_start(&clock);
	while (!host_command_has_ended(pid, status)) {
		struct pollfd p = {.fd = is_open ? fd : -1, .events = POLLIN};

		if ((job->cancel && atomic_load(job->cancel)) ||
		    clock_now(&clock) >= job->timeout_ns)
			return host_abort_command(job, pid, e);
		(void)poll(&p, 1, POLL_MS); /* a signal wakes it, too */
		if (job->on_wait)
			job->on_wait(job->arg);
		if (is_open)
			is_open = spawn_read_output(fd, OUTPUT_MAX, out);
	}
	if (is_open)
		(void)spawn_read_output(fd, OUTPUT_MAX, out);
	return 0;
}

int host_run(const struct host_job *job, int *out_exit_code, struct strbuf *out,
	     struct err *e)
{
	int ends[2], status = 0, rc;
	char **env;
	pid_t pid;

	if (os_pipe(ends) < 0 || fcntl(ends[0], F_SETFL, O_NONBLOCK) < 0)
		return err_set_errno(e, CODE_NO_RESOURCE,
				     "cannot make a pipe for a command's output");
	env = command_environment_new(job->topology);
	rc = spawn_shell(job->script, env, ends[1], &pid);
	command_environment_free(env);
	(void)close(ends[1]); /* the command's end */
	if (rc != 0) {
		errno = rc;
		rc = err_set_errno(e, CODE_NO_RESOURCE, "cannot run /bin/sh");
	} else {
		rc = host_wait_command(job, pid, ends[0], &status, out, e);
	}
	(void)close(ends[0]); /* was read only */
	if (rc == 0)
		*out_exit_code = spawn_exit_code(status);
	return rc;
}

void host_tail(struct strbuf *to, const char *output)
{
	char *text = secret_mask_output(output);
	size_t len = strlen(text), from;

	while (len > 0 && isspace((unsigned char)text[len - 1]))
		len--;
	from = len > TAIL_SHOWN ? len - TAIL_SHOWN : 0;
	if (from)
		strbuf_addstr(to, "...");
	for (size_t i = from; i < len; i++) {
		char c = text[i];

		if (c == '\n')
			c = '|';
		else if (iscntrl((unsigned char)c))
			c = ' ';
		strbuf_addch(to, c);
	}
	free(text);
}
