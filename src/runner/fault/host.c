#include "runner/fault/host.h"

#include "base/child.h"
#include "base/format.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"
#include "model/cluster/command_environment.h"

#include <ctype.h>
#include <errno.h>
#include <signal.h>

enum { OUTPUT_MAX = 64 * 1024, TAIL_SHOWN = 200 };
enum { LINES_SHOWN = 10, LINES_BYTES = 2000 };

struct host_command {
	const struct host_job *job;
	pid_t pid;
	/* NULL once it has been passed on. */
	const atomic_bool *interrupt;
};

static void host_on_start(void *arg, pid_t pid)
{
	struct host_command *c = arg;

	c->pid = pid;
	if (c->job->on_start)
		c->job->on_start(c->job->arg, pid);
}

static void host_on_stdout(void *arg, const char *bytes, size_t n)
{
	const struct host_command *c = arg;

	c->job->on_stdout(c->job->arg, bytes, n);
}

static bool host_is_cancelled(void *arg)
{
	struct host_command *c = arg;

	if (c->job->cancel && atomic_load(c->job->cancel))
		return true;
	if (c->job->on_wait)
		c->job->on_wait(c->job->arg);
	if (c->interrupt && atomic_load(c->interrupt)) {
		(void)kill(-c->pid, SIGINT);
		c->interrupt = NULL;
	}
	return false;
}

/* `child` has the outputs. */
static int host_execute(struct host_command *c, struct child_job child,
			int *out_exit_code, struct err *e)
{
	const struct host_job *job = c->job;
	char **env = job->node ? command_environment_of_node(job->topology, job->node)
			       : command_environment_new(job->topology);
	struct child_result r;

	if (job->variables)
		env = command_environment_add(env, job->variables);
	child.script = job->script;
	child.env = env;
	/* A question at the terminal would stop it for good. */
	child.own_session = job->node || !job->timeout_ns;
	child.on_start = host_on_start;
	child.is_cancelled = host_is_cancelled;
	child.arg = c;
	r = child_run(&child);
	command_environment_free(env);
	errno = r.error;
	if (r.ending == CHILD_NOT_STARTED)
		return err_set_errno(e, CODE_NO_RESOURCE, "cannot run /bin/sh");
	if (r.ending == CHILD_TIMED_OUT)
		return err_set(e, CODE_COMMAND_FAILED,
			       "the command was still running after %s and was killed",
			       DURATION_TEXT(job->timeout_ns));
	if (r.ending == CHILD_CANCELLED && child.is_never_killed)
		return err_set(e, CODE_INTERRUPTED,
			       "interrupted; the command goes on as process %d",
			       (int)c->pid);
	if (r.ending == CHILD_CANCELLED)
		return err_set(e, CODE_INTERRUPTED, "interrupted");
	*out_exit_code = r.exit_code;
	return 0;
}

int host_run(const struct host_job *job, int *out_exit_code, struct strbuf *out,
	     struct err *e)
{
	struct child_output kept = {.text = out, .most = OUTPUT_MAX, .keeps_end = true};
	struct child_output streamed = {.take = host_on_stdout};

	return host_execute(&(struct host_command){.job = job},
			    (struct child_job){.out = job->on_stdout ? streamed : kept,
					       .err = kept,
					       .joins_outputs = !job->on_stdout,
					       .timeout_ns = ns_max(job->timeout_ns, 1)},
			    out_exit_code, e);
}

int host_run_maintenance(const struct host_job *job, const atomic_bool *interrupt,
			 int *out_exit_code, struct err *e)
{
	return host_execute(&(struct host_command){.job = job, .interrupt = interrupt},
			    (struct child_job){.out.is_shown = true,
					       .joins_outputs = true,
					       .is_never_killed = true},
			    out_exit_code, e);
}

/* A colour within a secret would hide it from the mask. Caller frees. */
static char *host_shown_output(const char *output)
{
	char *plain = text_without_colours(output), *masked = secret_mask_output(plain);

	free(plain);
	return masked;
}

void host_tail(struct strbuf *to, const char *output)
{
	char *text = host_shown_output(output);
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

char *host_last_lines(const char *output)
{
	char *text = host_shown_output(output);
	size_t end = strlen(text), from, lines = 1;
	struct strbuf last = STRBUF_INIT;

	while (end > 0 && isspace((unsigned char)text[end - 1]))
		end--;
	for (from = end; from > 0 && end - from < LINES_BYTES; from--)
		if (text[from - 1] == '\n' && ++lines > LINES_SHOWN)
			break;
	while (from < end &&
	       ((unsigned char)text[from] & 0xc0) == 0x80) /* within a character */
		from++;
	for (size_t i = from; i < end; i++)
		if (text[i] == '\n' || !iscntrl((unsigned char)text[i]))
			strbuf_addch(&last, text[i]);
		else if (text[i] != '\r')
			strbuf_addch(&last, ' ');
	free(text);
	return strbuf_detach(&last);
}
