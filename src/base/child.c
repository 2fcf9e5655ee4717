#include "base/child.h"

#include "base/clock.h"
#include "base/mem.h"
#include "base/os.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

enum { CHILD_GLANCE_MS = 20, CHILD_TERM_MS = 500 };
/* A program that writes without pause must not keep us from its time limit. */
enum { CHILD_CHUNK = 4096, CHILD_CHUNKS_AT_ONCE = 256 };
enum { CHILD_IN, CHILD_OUT, CHILD_ERR, CHILD_FILES };

/* Each file is -1 if it is not open. */
struct child {
	const struct child_job *job;
	pid_t pid;
	struct clock clock;
	struct pollfd ours[CHILD_FILES];
	/* We keep its end of the input open, so that writing to a program that has ended raises no SIGPIPE. */
	int its[CHILD_FILES];
	size_t written;
	/* When we last had one of its outputs open. */
	int64_t heard_ns;
};

static void child_close(int *fd)
{
	if (*fd >= 0)
		(void)close(*fd);
	*fd = -1;
}

/* ---- its start ---- */

static int child_open_pipe(struct child *c, int file)
{
	int ends[2];
	bool is_input = file == CHILD_IN;

	if (os_pipe(ends) < 0)
		return -1;
	c->its[file] = ends[!is_input];
	c->ours[file] = (struct pollfd){ends[is_input], is_input ? POLLOUT : POLLIN, 0};
	return fcntl(c->ours[file].fd, F_SETFL, O_NONBLOCK);
}

static int child_open_pipes(struct child *c)
{
	const struct child_job *job = c->job;

	if (job->input && child_open_pipe(c, CHILD_IN) < 0)
		return -1;
	if (!job->out.is_shown && child_open_pipe(c, CHILD_OUT) < 0)
		return -1;
	return job->joins_outputs || job->err.is_shown ? 0
						       : child_open_pipe(c, CHILD_ERR);
}

/* Returns the errno; 0: it runs. */
static int child_start(struct child *c)
{
	const struct child_job *job = c->job;
	char shell[] = "/bin/sh", option[] = "-c", *script = xstrdup_or_null(job->script);
	char *of_shell[] = {shell, option, script, NULL};
	char *const *argv = script ? of_shell : job->argv;
	int rc = child_open_pipes(c) < 0 ? errno : 0;
	int out = job->out.is_shown ? STDERR_FILENO : c->its[CHILD_OUT];
	int err = job->err.is_shown ? STDERR_FILENO : c->its[CHILD_ERR];

	if (rc == 0)
		rc = spawn_child(&(struct spawn){.program = argv[0],
						 .argv = argv,
						 .env = job->env ? job->env : environ,
						 .in = c->its[CHILD_IN],
						 .out = out,
						 .err = job->joins_outputs ? out : err,
						 .own_session = job->own_session},
				 &c->pid);
	child_close(&c->its[CHILD_OUT]);
	child_close(&c->its[CHILD_ERR]);
	free(script);
	return rc;
}

/* ---- its input and outputs ---- */

static bool child_must_retry(ssize_t n)
{
	return n < 0 && (errno == EAGAIN || errno == EINTR);
}

static void child_write(struct child *c)
{
	const struct strbuf *input = c->job->input;
	ssize_t n;

	if (c->ours[CHILD_IN].fd < 0)
		return;
	n = write(c->ours[CHILD_IN].fd, strbuf_text(input) + c->written,
		  input->len - c->written);
	c->written += n > 0 ? (size_t)n : 0;
	if (c->written == input->len || (n < 0 && !child_must_retry(n)))
		child_close(&c->ours[CHILD_IN].fd);
}

static void child_keep(const struct child_output *to, const char *bytes, size_t n)
{
	size_t room = to->text->len < to->most ? to->most - to->text->len : 0;

	strbuf_add(to->text, bytes, to->keeps_end || n < room ? n : room);
}

/* What it prints may be a token, so no copy stays on the stack. */
static void child_read(struct child *c, int *fd, const struct child_output *to)
{
	char chunk[CHILD_CHUNK];
	ssize_t n = 1;

	if (*fd < 0)
		return;
	for (int i = 0;
	     i < CHILD_CHUNKS_AT_ONCE && (n = read(*fd, chunk, sizeof(chunk))) > 0; i++) {
		if (to->take)
			to->take(c->job->arg, chunk, (size_t)n);
		else if (to->text)
			child_keep(to, chunk, (size_t)n);
	}
	if (n <= 0 && !child_must_retry(n))
		child_close(fd);
	mem_wipe(chunk, sizeof(chunk));
	if (to->text && to->keeps_end && to->text->len > to->most)
		strbuf_drop_front(to->text, to->text->len - to->most);
	c->heard_ns = clock_now(&c->clock);
}

static void child_read_outputs(struct child *c)
{
	child_read(c, &c->ours[CHILD_OUT].fd, &c->job->out);
	child_read(c, &c->ours[CHILD_ERR].fd, &c->job->err);
}

/* No file tells of its exit. But a program that has closed its outputs is about to end, and that moment may be measured. */
static void child_exchange(struct child *c, int64_t until_ns)
{
	bool is_silent = c->ours[CHILD_OUT].fd < 0 && c->ours[CHILD_ERR].fd < 0;
	int64_t now_ns = clock_now(&c->clock);
	int64_t ns = ns_min(until_ns - now_ns, CHILD_GLANCE_MS * NS_PER_MS);

	if (is_silent)
		ns = ns_min(ns, (now_ns - c->heard_ns) / 10);
	(void)poll(c->ours, CHILD_FILES, (int)(ns_max(ns - 1, 0) / NS_PER_MS) + 1);
	child_write(c);
	child_read_outputs(c);
}

/* ---- its end ---- */

/* The process stays a zombie, so that no other gets the number of its group. */
static bool child_has_exited(const struct child *c)
{
	siginfo_t info = {0};

	return waitid(P_PID, (id_t)c->pid, &info, WEXITED | WNOHANG | WNOWAIT) < 0
		       ? errno != EINTR
		       : info.si_pid == c->pid;
}

static enum child_ending child_await(struct child *c)
{
	const struct child_job *job = c->job;
	int64_t until_ns = job->timeout_ns ? job->timeout_ns : INT64_MAX;

	while (!child_has_exited(c)) {
		if (job->is_cancelled && job->is_cancelled(job->arg))
			return CHILD_CANCELLED;
		if (clock_now(&c->clock) >= until_ns)
			return CHILD_TIMED_OUT;
		child_exchange(c, until_ns);
	}
	child_read_outputs(c);
	return CHILD_EXITED;
}

/* Returns its exit code. A group that is gone already is fine. */
static int child_end(struct child *c, enum child_ending ending)
{
	int64_t until_ns = clock_now(&c->clock) + CHILD_TERM_MS * NS_PER_MS;
	int status = 0;

	if (ending != CHILD_EXITED)
		(void)kill(-c->pid, SIGTERM);
	while (!child_has_exited(c) && clock_now(&c->clock) < until_ns)
		child_exchange(c, until_ns);
	if (ending != CHILD_EXITED || c->job->leaves_nothing)
		(void)kill(-c->pid, SIGKILL);
	while (waitpid(c->pid, &status, 0) < 0 && errno == EINTR)
		;
	return spawn_exit_code(status);
}

struct child_result child_run(const struct child_job *job)
{
	struct child c = {.job = job,
			  .ours = {{.fd = -1}, {.fd = -1}, {.fd = -1}},
			  .its = {-1, -1, -1}};
	struct child_result r = {.ending = CHILD_NOT_STARTED};

	clock_start(&c.clock);
	r.error = child_start(&c);
	if (r.error == 0) {
		int64_t known_ns;

		if (job->on_start)
			job->on_start(job->arg, c.pid);
		r.ending = child_await(&c);
		known_ns = clock_now(&c.clock);
		if (r.ending == CHILD_EXITED || !job->is_never_killed)
			r.exit_code = child_end(&c, r.ending);
		r.cleanup_ns = clock_now(&c.clock) - known_ns;
	}
	for (size_t i = 0; i < CHILD_FILES; i++) {
		child_close(&c.ours[i].fd);
		child_close(&c.its[i]);
	}
	return r;
}
