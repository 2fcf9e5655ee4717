#include "fault/host.h"

#include "base/clock.h"
#include "base/format.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/secret.h"
#include "base/spawn.h"
#include "model/cluster/command_environment.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

enum { OUTPUT_MAX = 64 * 1024, POLL_MS = 20, TAIL_SHOWN = 200 };
enum { CHUNK = 4096, CHUNKS_AT_ONCE = 256 };
/* The pipes from a command. */
enum { KEPT, STREAMED, PIPES };
enum { LINES_SHOWN = 10, LINES_BYTES = 2000 };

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

/* Appends what the pipe has now, up to a limit, and drops the oldest output. False: the output has ended. */
static bool host_read_output(int fd, struct strbuf *out)
{
	char chunk[CHUNK];
	ssize_t n = 1;
	bool is_open;

	for (int i = 0; i < CHUNKS_AT_ONCE && (n = read(fd, chunk, sizeof(chunk))) > 0;
	     i++)
		strbuf_add(out, chunk, (size_t)n);
	is_open = n > 0 || (n < 0 && (errno == EAGAIN || errno == EINTR));
	if (out->len > OUTPUT_MAX) {
		struct strbuf end = STRBUF_INIT;

		strbuf_add(&end, strbuf_text(out) + out->len - OUTPUT_MAX, OUTPUT_MAX);
		strbuf_release(out);
		*out = end;
	}
	return is_open;
}

static bool host_stream_output(const struct host_job *job, int fd)
{
	char chunk[CHUNK];
	ssize_t n = 1;

	for (int i = 0; i < CHUNKS_AT_ONCE && (n = read(fd, chunk, sizeof(chunk))) > 0;
	     i++)
		job->on_stdout(job->arg, chunk, (size_t)n);
	return n > 0 || (n < 0 && (errno == EAGAIN || errno == EINTR));
}

/* One whose output has ended, or that is not used, has fd -1. */
static void host_read_pipes(const struct host_job *job, struct pollfd pipes[PIPES],
			    struct strbuf *out)
{
	if (pipes[KEPT].fd >= 0 && !host_read_output(pipes[KEPT].fd, out))
		pipes[KEPT].fd = -1;
	if (pipes[STREAMED].fd >= 0 && !host_stream_output(job, pipes[STREAMED].fd))
		pipes[STREAMED].fd = -1;
}

static int host_wait_command(const struct host_job *job, pid_t pid,
			     struct pollfd pipes[PIPES], int *status, struct strbuf *out,
			     struct err *e)
{
	struct clock clock;

	clock_start(&clock);
	while (!host_command_has_ended(pid, status)) {
		if ((job->cancel && atomic_load(job->cancel)) ||
		    clock_now(&clock) >= job->timeout_ns)
			return host_abort_command(job, pid, e);
		(void)poll(pipes, PIPES, POLL_MS); /* a signal wakes it, too */
		if (job->on_wait)
			job->on_wait(job->arg);
		host_read_pipes(job, pipes, out);
	}
	host_read_pipes(job, pipes, out);
	return 0;
}

static int host_open_pipe(int ends[2], struct err *e)
{
	if (os_pipe(ends) < 0 || fcntl(ends[0], F_SETFL, O_NONBLOCK) < 0)
		return err_set_errno(e, CODE_NO_RESOURCE,
				     "cannot make a pipe for a command's output");
	return 0;
}

static void host_close_ends(int kept, int streamed)
{
	if (kept >= 0)
		(void)close(kept);
	if (streamed >= 0)
		(void)close(streamed);
}

static int host_start(const struct host_job *job, int out, int err, pid_t *pid,
		      struct err *e)
{
	char shell[] = "/bin/sh", option[] = "-c", *script = xstrdup(job->script);
	char *argv[] = {shell, option, script, NULL};
	char **env = job->node ? command_environment_of_node(job->topology, job->node)
			       : command_environment_new(job->topology);
	int rc;

	if (job->variables)
		env = command_environment_add(env, job->variables);
	rc = spawn_child(
		&(struct spawn){.program = shell,
				.argv = argv,
				.env = env,
				.in = -1,
				.out = out,
				.err = err,
				/* A question at the terminal would stop it for good. */
				.own_session = job->node || !job->timeout_ns},
		pid);

	command_environment_free(env);
	free(script);
	errno = rc;
	return rc ? err_set_errno(e, CODE_NO_RESOURCE, "cannot run /bin/sh") : 0;
}

int host_run(const struct host_job *job, int *out_exit_code, struct strbuf *out,
	     struct err *e)
{
	int kept[2] = {-1, -1}, streamed[2] = {-1, -1}, status = 0, rc = -1;
	pid_t pid = 0;

	if (host_open_pipe(kept, e) == 0 &&
	    (!job->on_stdout || host_open_pipe(streamed, e) == 0))
		rc = host_start(job, job->on_stdout ? streamed[1] : kept[1], kept[1],
				&pid, e);
	host_close_ends(kept[1], streamed[1]);
	if (rc == 0 && job->on_start)
		job->on_start(job->arg, pid);
	if (rc == 0)
		rc = host_wait_command(
			job, pid,
			(struct pollfd[PIPES]){[KEPT] = {kept[0], POLLIN, 0},
					       [STREAMED] = {streamed[0], POLLIN, 0}},
			&status, out, e);
	host_close_ends(kept[0], streamed[0]);
	if (rc == 0)
		*out_exit_code = spawn_exit_code(status);
	return rc;
}

int host_run_maintenance(const struct host_job *job, const atomic_bool *interrupt,
			 int *out_exit_code, struct err *e)
{
	int status = 0;
	pid_t pid = 0;

	if (host_start(job, STDERR_FILENO, STDERR_FILENO, &pid, e) < 0)
		return -1;
	while (!host_command_has_ended(pid, &status)) {
		if (job->cancel && atomic_load(job->cancel))
			return err_set(e, CODE_INTERRUPTED,
				       "interrupted; the command goes on as process %d",
				       (int)pid);
		if (interrupt && atomic_load(interrupt)) {
			(void)kill(-pid, SIGINT);
			interrupt = NULL;
		}
		(void)poll(NULL, 0, 5 * POLL_MS);
	}
	*out_exit_code = spawn_exit_code(status);
	return 0;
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

char *host_last_lines(const char *output)
{
	char *text = secret_mask_output(output);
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
