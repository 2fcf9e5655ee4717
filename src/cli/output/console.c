#include "cli/output/console.h"

#include "base/file.h"
#include "base/inert.h"
#include "base/mem.h"
#include "base/os.h"

#include <errno.h>
#include <unistd.h>

/* The lock of its stream guards it. */
struct console {
	int fd;
	struct inert_filter filter;
	int first_errno;
};

static struct console console_out = {.fd = STDOUT_FILENO},
		      console_err = {.fd = STDERR_FILENO};

static struct console *console_of(const FILE *stream)
{
	return stream == stdout ? &console_out : &console_err;
}

static void console_write(struct console *c, const char *bytes, size_t n)
{
	if (!file_write_all(c->fd, bytes, n) && !c->first_errno)
		c->first_errno = errno;
}

static ssize_t console_take(void *arg, const char *bytes, size_t n)
{
	struct console *c = arg;
	struct strbuf text = STRBUF_INIT;

	inert_add(&c->filter, bytes, n, &text);
	console_write(c, strbuf_text(&text), text.len);
	strbuf_release(&text);
	return (ssize_t)n;
}

static FILE *console_stream(struct console *c, int buffering)
{
	FILE *stream = os_stream_to(console_take, c);

	if (!stream)
		out_of_memory(1, BUFSIZ);
	(void)setvbuf(stream, NULL, buffering, BUFSIZ); /* a valid mode */
	return stream;
}

void console_open(void)
{
	stdout = console_stream(&console_out, isatty(STDOUT_FILENO) ? _IOLBF : _IOFBF);
	stderr = console_stream(&console_err, _IONBF);
}

int console_finish(struct err *e)
{
	struct strbuf rest = STRBUF_INIT;

	(void)fflush(stdout);
	inert_end(&console_out.filter, &rest);
	console_write(&console_out, strbuf_text(&rest), rest.len);
	strbuf_release(&rest);
	errno = console_out.first_errno;
	if (errno == 0 || errno == EPIPE)
		return 0;
	return err_set_errno(e, CODE_FILE_WRITE, "cannot write to standard output");
}

bool console_is_terminal(const FILE *stream)
{
	return isatty(console_of(stream)->fd);
}

void console_write_raw(FILE *stream, const char *bytes, size_t n)
{
	flockfile(stream);
	(void)fflush(stream);
	console_write(console_of(stream), bytes, n);
	funlockfile(stream);
}
