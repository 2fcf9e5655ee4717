#include "runner/load/drivers/program_process.h"

#include "base/mem.h"
#include "base/os.h"
#include "base/spawn.h"
#include "base/strbuf.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>

/* As much as a pipe holds. */
enum { PROGRAM_READ_BYTES = 64 * 1024 };

/* The command tells the guard its session itself, so there is no moment in which it runs unguarded. */
static const char GUARD_SCRIPT[] =
	"trap '' HUP INT TERM; read -r session || exit; read -r never; ";
static const char START_SCRIPT[] = "echo $$ >&0; exec </dev/null; "
				   "CDPATH= cd -- \"$1\" && exec /bin/sh -c \"$2\"";
/* The pipe for its input comes as the standard error. */
static const char START_READER_SCRIPT[] =
	"echo $$ >&0; exec <&2 2>&1; "
	"CDPATH= cd -- \"$1\" && exec /bin/sh -c \"$2\"";

struct program_process {
	/* 0: not started */
	pid_t pid, guard;
	/* -1: closed */
	int to_guard, output, input[2];
	bool has_ended, is_gone;
	int exit_code;
	struct strbuf line;
	program_line_fn *on_line;
	void *arg;
};

static int program_spawn_guard(struct program_process *p, int in, char *const *env)
{
	char shell[] = "/bin/sh", option[] = "-c", name[] = "kchaos-guard";
	char *script = xasprintf("%s%s", GUARD_SCRIPT, os_kill_session_script);
	char *argv[] = {shell, option, script, name, NULL};
	int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
	int rc = nowhere < 0 ? errno
			     : spawn_child(&(struct spawn){.program = shell,
							   .argv = argv,
							   .env = env,
							   .in = in,
							   .out = nowhere,
							   .err = nowhere,
							   .own_session = true},
					   &p->guard);

	if (nowhere >= 0)
		(void)close(nowhere);
	free(script);
	return rc;
}

/* Without a terminal, where it would be stopped if it asked a question. */
static int program_spawn(struct program_process *p, const struct program_spec *spec,
			 int out)
{
	char shell[] = "/bin/sh", option[] = "-c", name[] = "sh";
	char *script = xstrdup(spec->has_input ? START_READER_SCRIPT : START_SCRIPT),
	     *dir = xstrdup(spec->dir), *command = xstrdup(spec->command);
	char *argv[] = {shell, option, script, name, dir, command, NULL};
	int rc = spawn_child(&(struct spawn){.program = shell,
					     .argv = argv,
					     .env = spec->env,
					     .in = p->to_guard,
					     .out = out,
					     .err = spec->has_input ? p->input[0] : out,
					     .own_session = true},
			     &p->pid);

	free(script);
	free(dir);
	free(command);
	return rc;
}

/* As a pipe, but libraries flush each line that they write to it. */
static int program_open_terminal(int ends[2])
{
	static pthread_mutex_t name_lock = PTHREAD_MUTEX_INITIALIZER;
	const char *name;
	struct termios mode;

	ends[0] = open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC);
	if (ends[0] < 0)
		return -1;
	(void)pthread_mutex_lock(&name_lock);
	/* NOLINTNEXTLINE(concurrency-mt-unsafe): under the lock */
	name = grantpt(ends[0]) == 0 && unlockpt(ends[0]) == 0 ? ptsname(ends[0]) : NULL;
	ends[1] = name ? open(name, O_WRONLY | O_NOCTTY | O_CLOEXEC) : -1;
	(void)pthread_mutex_unlock(&name_lock);
	if (ends[1] < 0) {
		(void)close(ends[0]);
		return -1;
	}
	if (tcgetattr(ends[1], &mode) == 0) {
		mode.c_oflag &= ~(tcflag_t)OPOST;
		(void)tcsetattr(ends[1], TCSANOW, &mode); /* else lines end with CR LF */
	}
	return 0;
}

/* Returns the errno, or 0. */
static int program_launch(struct program_process *p, const struct program_spec *spec)
{
	int ends[2], rc;

	if (os_pipe(ends) < 0)
		return errno;
	p->to_guard = ends[1];
	rc = program_spawn_guard(p, ends[0], spec->env);
	(void)close(ends[0]);
	if (rc != 0)
		return rc;
	if (spec->has_input &&
	    (os_pipe(p->input) < 0 || fcntl(p->input[1], F_SETFL, O_NONBLOCK) < 0))
		return errno;
	if ((!spec->has_terminal || program_open_terminal(ends) < 0) && os_pipe(ends) < 0)
		return errno;
	p->output = ends[0];
	(void)fcntl(p->output, F_SETFL, O_NONBLOCK); /* cannot fail for a pipe */
	rc = program_spawn(p, spec, ends[1]);
	(void)close(ends[1]);
	return rc;
}

struct program_process *program_process_start(const struct program_spec *spec,
					      struct err *e)
{
	struct program_process *p = xcalloc(1, sizeof(*p));
	int why;

	*p = (struct program_process){.to_guard = -1,
				      .output = -1,
				      .input = {-1, -1},
				      .line = STRBUF_INIT,
				      .on_line = spec->on_line,
				      .arg = spec->arg};
	why = program_launch(p, spec);
	if (why == 0)
		return p;
	p->pid = 0;
	(void)program_process_free(p);
	errno = why;
	(void)err_set_errno(e, CODE_NO_RESOURCE, "cannot start /bin/sh");
	return NULL;
}

static void program_end_line(struct program_process *p)
{
	p->on_line(p->arg, strbuf_text(&p->line));
	strbuf_clear(&p->line);
}

/* Returns the number of bytes. A terminal reports its end as EIO. */
static size_t program_read(struct program_process *p)
{
	char bytes[PROGRAM_READ_BYTES];
	ssize_t n = p->output < 0 ? -1 : read(p->output, bytes, sizeof(bytes));
	bool is_at_end = n == 0 || (n < 0 && p->output >= 0 && errno == EIO);

	for (ssize_t i = 0; i < n; i++)
		if (bytes[i] == '\n')
			program_end_line(p);
		else if (bytes[i] && p->line.len < PROGRAM_LINE_BYTES)
			strbuf_addch(&p->line, bytes[i]);
	if (is_at_end) {
		(void)close(p->output);
		p->output = -1;
	}
	return n > 0 ? (size_t)n : 0;
}

static void program_reap(struct program_process *p, int options)
{
	int status = 0;
	pid_t rc;

	while ((rc = waitpid(p->pid, &status, options)) < 0 && errno == EINTR)
		;
	p->has_ended = rc != 0;
	p->exit_code = rc > 0 ? spawn_exit_code(status) : -1;
}

bool program_process_poll(struct program_process *p, int timeout_ms)
{
	struct pollfd output = {.fd = p->output, .events = POLLIN};

	if (poll(&output, 1, timeout_ms) > 0)
		(void)program_read(p);
	if (!p->has_ended)
		program_reap(p, WNOHANG);
	return !p->has_ended;
}

bool program_process_write(const struct program_process *p, const char *text)
{
	return write(p->input[1], text, strlen(text)) > 0;
}

int program_process_session(const struct program_process *p)
{
	return p->pid;
}

/* Once the session is empty, its number may be given to another one. */
void program_process_signal(struct program_process *p, int signal)
{
	if (!p->is_gone && !os_signal_session(p->pid, signal) && p->has_ended)
		p->is_gone = true;
}

bool program_process_is_gone(struct program_process *p)
{
	program_process_signal(p, 0);
	return p->is_gone;
}

int program_process_free(struct program_process *p)
{
	int exit_code;

	if (p->pid > 0)
		program_process_signal(p, SIGKILL);
	if (p->guard > 0) {
		(void)kill(p->guard, SIGKILL);
		while (waitpid(p->guard, NULL, 0) < 0 && errno == EINTR)
			;
	}
	if (p->pid > 0 && !p->has_ended)
		program_reap(p, 0);
	for (size_t all = 0, n = 1; n && all <= PROGRAM_READ_BYTES; all += n)
		n = program_read(p);
	if (p->line.len)
		program_end_line(p);
	if (p->output >= 0)
		(void)close(p->output);
	if (p->to_guard >= 0)
		(void)close(p->to_guard);
	for (size_t i = 0; i < ARRAY_LEN(p->input); i++)
		if (p->input[i] >= 0)
			(void)close(p->input[i]);
	exit_code = p->exit_code;
	strbuf_release(&p->line);
	free(p);
	return exit_code;
}
