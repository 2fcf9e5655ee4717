/*
 * request_command.c - a command of the user as a request: /bin/sh -c, in its own process group.
 *
 * All processes of the group that still run when the request ends are killed, so that they do not accumulate.
 */
#include "base/mem.h"
#include "base/os.h"
#include "base/secret.h"
#include "base/spawn.h"
#include "base/utf8.h"
#include "load/drivers/request.h"
#include "model/cluster/command_environment.h"
#include "model/kafka/kafka_error.h"
#include "model/kafka/log_cause.h"
#include "model/kafka/operation.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

enum { OUTPUT_MAX = 1024 * 1024 };

struct request_command {
	char **env;           /* model/cluster/command_environment.h */
	struct strbuf output; /* of the last request */
};

void request_command_open(struct request_client *a)
{
	a->command = xcalloc(1, sizeof(*a->command));
}

void request_command_close(struct request_client *a)
{
	if (!a->command)
		return;
	command_environment_free(a->command->env);
	strbuf_release(&a->command->output);
	free(a->command);
}

/* ---- requests ---- */

/* The process stays a zombie, so that its group can still be killed. */
static bool command_has_ended(pid_t pid)
{
	siginfo_t info = {0};

	return waitid(P_PID, (id_t)pid, &info, WEXITED | WNOHANG | WNOWAIT) < 0
		       ? errno != EINTR
		       : info.si_pid == pid;
}

static int command_wait_ms(const struct request_client *a, bool is_open, int64_t until_ns)
{
	int64_t ms = (until_ns - control_now(a->control)) / NS_PER_MS + 1;
	/* it closed its output, so it ends soon */
	int64_t most = is_open ? LOAD_GLANCE_MS : 1;

	return ms < most ? (int)(ms > 0 ? ms : 0) : (int)most;
}

/* False: it was still running at `until_ns`, or the load gave up. */
static bool command_wait(struct request_client *a, pid_t pid, int fd, int64_t until_ns)
{
	bool is_open = true;

	while (!command_has_ended(pid)) {
		struct pollfd p = {.fd = is_open ? fd : -1, .events = POLLIN};

		if (request_must_end(a) || control_now(a->control) >= until_ns)
			return false;
		(void)poll(&p, 1, command_wait_ms(a, is_open, until_ns));
		if (is_open)
			is_open = spawn_read_output(fd, OUTPUT_MAX, &a->command->output);
	}
	if (is_open)
		(void)spawn_read_output(fd, OUTPUT_MAX, &a->command->output);
	return true;
}

static int command_end(pid_t pid)
{
	int status = 0;

	(void)kill(-pid, SIGKILL); /* it may have ended already */
	while (waitpid(pid, &status, 0) < 0 && errno == EINTR)
		;
	return spawn_exit_code(status);
}

/* The offset is the exit code. */
static void command_answer(const struct request_client *a, int code,
			   struct request_result *out)
{
	bool ok = code == 0 && request_has_text(&a->command->output, a->plan->contains);

	out->outcome = ok ? OUTCOME_ACKED : OUTCOME_REJECTED;
	out->error = ok ? 0 : ERROR_EXIT_CODES + code;
	out->offset = code;
}

static bool command_start(const struct request_client *a, int output, pid_t *pid)
{
	char *script = request_id_fill(a->plan->target, &a->ids, a->seq);
	int rc = spawn_shell(script, a->command->env, output, pid);

	free(script);
	return rc == 0;
}

static void request_command_run(struct request_client *a, const int ends[2],
				int64_t until_ns, struct request_result *out)
{
	bool has_ended;
	pid_t pid;
	int code;

	if (fcntl(ends[0], F_SETFL, O_NONBLOCK) < 0 || !command_start(a, ends[1], &pid)) {
		out->outcome = OUTCOME_REJECTED; /* nothing was run */
		out->error = CLIENT_ERR_NO_RESOURCE;
		(void)close(ends[1]);
		return;
	}
	(void)close(ends[1]); /* the command's end */
	has_ended = command_wait(a, pid, ends[0], until_ns);
	out->done_ns = control_now(a->control);
	code = command_end(pid);
	if (has_ended)
		command_answer(a, code, out);
	else
		out->error = request_must_end(a) ? 0 : CLIENT_ERR_TIMED_OUT;
}

void request_keep_output(struct request_client *a, const char *output)
{
	enum { SHOWN_CHARS = 200 };
	char *masked = secret_mask_output(output);
	const char *last = log_last_message(masked);
	char *line = xstrndup(last, strcspn(last, "\r\n"));

	strbuf_clear(&a->refusal);
	utf8_add_escaped(&a->refusal, line, SHOWN_CHARS);
	free(line);
	free(masked);
}

void request_command(struct request_client *a, int64_t until_ns,
		     struct request_result *out)
{
	int ends[2];

	if (!a->command->env)
		a->command->env = command_environment_add(
			command_environment_new(a->control->topology),
			&a->control->setup_values);
	strbuf_clear(&a->command->output);
	if (os_pipe(ends) < 0) {
		out->outcome = OUTCOME_REJECTED;
		out->error = CLIENT_ERR_NO_RESOURCE;
		return;
	}
	request_command_run(a, ends, until_ns, out);
	(void)close(ends[0]); /* was read only */
	if (out->error && !control_warmup_is_over(a->control))
		request_keep_output(a, strbuf_text(&a->command->output));
}
