#include "runner/run/watchdog.h"

#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/strbuf.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

struct watchdog {
	pid_t pid;
	int fd; /* the pipe to it; the kernel closes it when kchaos dies */
};

/* The messages in the pipe: a letter and a text, with its NUL. */
enum {
	WATCHDOG_PROJECT = 'p',
	WATCHDOG_RUN_DIR = 'd',
	WATCHDOG_BEGUN = 'b',
	WATCHDOG_KEEP = 'k',
	WATCHDOG_ADOPTED = 'a',
	WATCHDOG_END = 'e',
};

/* ---- in its own process ---- */

void watched_run_log(const struct watched_run *w, enum code code, const char *fmt, ...)
{
	struct strbuf text = STRBUF_INIT;
	struct timespec now;
	char stamp[64];
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	if (code != CODE_NONE)
		strbuf_addf(&text, " [%s]", code_text(code));
	(void)clock_gettime(CLOCK_REALTIME, &now);
	(void)clock_format_wall(stamp, sizeof(stamp),
				now.tv_sec * NS_PER_S + now.tv_nsec);
	if (w->log) {
		(void)fprintf(w->log, "%s %s\n", stamp, strbuf_text(&text));
		(void)fflush(
			w->log); /* may fail on a full disk; the text is on the terminal, too */
	}
	(void)fprintf(stderr, "kchaos watchdog: %s\n", strbuf_text(&text));
	strbuf_release(&text);
}

/* Closes inherited files, because readers of kchaos's pipes would otherwise wait for the end of the watchdog. */
static void close_but(void *kept, int fd)
{
	if (fd != *(const int *)kept)
		(void)close(fd); /* the watchdog has written to none of them */
}

static void watchdog_detach(int pipe_end)
{
	static const int signals[] = {SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGPIPE};
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);

	for (size_t i = 0; i < ARRAY_LEN(signals); i++)
		(void)signal(signals[i], SIG_IGN);
	(void)setsid(); /* cannot fail after fork() */
	os_name_process("kchaos-watchdog");
	if (null >= 0) {
		(void)dup2(null, STDIN_FILENO);
		(void)dup2(null, STDOUT_FILENO);
	}
	file_each_open(close_but, &pipe_end);
}

/* Returns when kchaos has ended. */
static void watchdog_read_messages(int fd, struct strbuf *out)
{
	char bytes[512];
	ssize_t n;

	while ((n = read(fd, bytes, sizeof(bytes))) != 0) {
		if (n > 0)
			strbuf_add(out, bytes, (size_t)n);
		else if (errno != EINTR)
			break;
	}
}

/* False: kchaos ended by itself, or had not started anything. An incomplete last message is dropped. */
static bool watchdog_parse_messages(const struct strbuf *messages,
				    struct watched_run *out)
{
	const char *at = strbuf_text(messages), *end = at + messages->len, *nul;

	for (; (nul = memchr(at, '\0', (size_t)(end - at))); at = nul + 1)
		switch (*at) {
		case WATCHDOG_PROJECT: out->project = at + 1; break;
		case WATCHDOG_RUN_DIR: out->dir = at + 1; break;
		case WATCHDOG_BEGUN: out->begun = true; break;
		case WATCHDOG_KEEP: out->keep = true; break;
		case WATCHDOG_ADOPTED: out->adopted = true; break;
		case WATCHDOG_END: *out = (struct watched_run){0}; break;
		default: break;
		}
	return out->project && out->dir;
}

static void watchdog_call_handler(struct watched_run *w, watchdog_fn *fn)
{
	char *path = path_join(w->dir, "watchdog.log");

	if (w->begun && *w->dir)
		w->log = fopen(path, "ae");
	fn(w);
	if (w->log)
		(void)fclose(w->log); /* as above */
	free(path);
}

[[noreturn]] static void watchdog_main(int fd, int other_end, watchdog_fn *fn)
{
	struct strbuf messages = STRBUF_INIT;
	struct watched_run w = {0};

	(void)close(other_end); /* otherwise the pipe would stay open */
	watchdog_detach(fd);
	watchdog_read_messages(fd, &messages);
	if (watchdog_parse_messages(&messages, &w))
		watchdog_call_handler(&w, fn);
	_exit(0); /* exit() would write the buffers of kchaos again */
}

/* ---- in kchaos ---- */

/* If kchaos was started without standard input or output, the pipe would get their numbers. */
static int fd_move_above_stderr(int fd)
{
	int high = fcntl(fd, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);

	(void)close(fd); /* nothing was written */
	return high;
}

static int make_pipe(int ends[2], struct err *e)
{
	if (os_pipe(ends) != 0)
		return err_set_errno(e, CODE_NO_RESOURCE,
				     "cannot make a pipe for the watchdog");
	ends[0] = fd_move_above_stderr(ends[0]);
	ends[1] = fd_move_above_stderr(ends[1]);
	if (ends[0] >= 0 && ends[1] >= 0)
		return 0;
	(void)err_set(e, CODE_NO_RESOURCE,
		      "cannot make a pipe for the watchdog: too many open files");
	for (int i = 0; i < 2; i++)
		if (ends[i] >= 0)
			(void)close(ends[i]); /* nothing was written */
	return -1;
}

struct watchdog *watchdog_start(watchdog_fn *fn, struct err *e)
{
	struct watchdog *w;
	int ends[2];
	pid_t pid;

	if (make_pipe(ends, e) < 0)
		return NULL;
	pid = fork();
	if (pid == 0)
		watchdog_main(ends[0], ends[1], fn);
	if (pid < 0)
		err_set_errno(e, CODE_NO_RESOURCE, "cannot start the watchdog");
	(void)close(ends[0]);
	if (pid < 0) {
		(void)close(ends[1]);
		return NULL;
	}
	w = xcalloc(1, sizeof(*w));
	*w = (struct watchdog){.pid = pid, .fd = ends[1]};
	return w;
}

/* Does nothing without a watchdog. If the watchdog was killed, write() fails, and the run continues (main() ignores
 * SIGPIPE). */
static void watchdog_send(struct watchdog *w, char what, const char *text)
{
	struct strbuf b = STRBUF_INIT;

	if (!w)
		return;
	strbuf_addch(&b, what);
	strbuf_add(&b, text, strlen(text) + 1);
	(void)file_write_all(w->fd, b.buf, b.len);
	strbuf_release(&b);
}

void watchdog_follow(struct watchdog *w, const char *project, const char *dir)
{
	watchdog_send(w, WATCHDOG_PROJECT, project);
	watchdog_send(w, WATCHDOG_RUN_DIR, dir);
}

void watchdog_begin(struct watchdog *w)
{
	watchdog_send(w, WATCHDOG_BEGUN, "");
}

void watchdog_keep(struct watchdog *w)
{
	watchdog_send(w, WATCHDOG_KEEP, "");
}

void watchdog_adopted(struct watchdog *w)
{
	watchdog_send(w, WATCHDOG_ADOPTED, "");
}

void watchdog_forget(struct watchdog *w)
{
	watchdog_send(w, WATCHDOG_END, "");
}

void watchdog_hand_over(struct watchdog *w)
{
	if (w)
		(void)close(w->fd);
	free(w);
}

void watchdog_end(struct watchdog *w)
{
	if (!w)
		return;
	watchdog_forget(w);
	(void)close(w->fd);
	while (waitpid(w->pid, NULL, 0) < 0 && errno == EINTR)
		;
	free(w);
}
