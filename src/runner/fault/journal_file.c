#include "runner/fault/journal_file.h"

#include "base/file.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/os.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

/* The first line. A file with another first line is not an undo journal, and is not changed. */
#define HEAD "kchaos-journal 1"

enum { MAX_BYTES = 16 * 1024 * 1024, LINE_MAX_BYTES = 16 * 1024 };

/* ---- reading ---- */

/* False: the line is damaged. */
static bool journal_file_read_line(const char *line, size_t n, journal_line_fn *fn,
				   void *arg)
{
	char text[LINE_MAX_BYTES], *sum, *end;

	if (n >= sizeof(text))
		return false;
	memcpy(text, line, n);
	text[n] = '\0';
	sum = strstr(text, " ~");
	if (!sum || strlen(text) != n)
		return false;
	if (strtoul(sum + 2, &end, 16) != hash32(text, (size_t)(sum - text)) || *end)
		return false;
	*sum = '\0';
	fn(arg, text);
	return true;
}

/* Reads all complete lines. The rest was not written completely. */
static void journal_file_read_lines(struct journal_file *f, const struct strbuf *all,
				    journal_line_fn *fn, void *arg)
{
	const char *text = strbuf_text(all), *at = text, *nl;
	size_t garbled = 0;

	while ((nl = memchr(at, '\n', all->len - (size_t)(at - text)))) {
		bool is_head = at == text;

		if (!is_head && !journal_file_read_line(at, (size_t)(nl - at), fn, arg))
			garbled++;
		at = nl + 1;
	}
	f->end = (off_t)(at - text);
	if (garbled)
		log_warning(CODE_JOURNAL_BEHIND, "journal",
			    "%zu unreadable line%s in '%s', continuing without", garbled,
			    garbled == 1 ? "" : "s", f->path);
}

static bool journal_file_has_header(const struct strbuf *all)
{
	size_t n = all->len < strlen(HEAD "\n") ? all->len : strlen(HEAD "\n");

	return memcmp(strbuf_text(all), HEAD "\n", n) == 0; /* or an incomplete one */
}

static int journal_file_read(struct journal_file *f, journal_line_fn *fn, void *arg,
			     struct err *e)
{
	SCOPED(strbuf_release) struct strbuf all = STRBUF_INIT;
	int rc = file_read(f->path, MAX_BYTES, &all, e);

	if (rc == 0 && !journal_file_has_header(&all))
		rc = err_set(e, CODE_JOURNAL_GARBLED, "'%s' is not an undo journal",
			     f->path);
	if (rc == 0)
		journal_file_read_lines(f, &all, fn, arg);
	return rc;
}

/* ---- writing ---- */

int journal_file_append(struct journal_file *f, struct err *e, const char *fmt, ...)
{
	SCOPED(strbuf_release) struct strbuf b = STRBUF_INIT;
	size_t from;
	va_list ap;
	int rc = 0;

	strbuf_addstr(&b, f->end == 0 ? HEAD "\n" : "");
	from = b.len;
	va_start(ap, fmt);
	strbuf_vaddf(&b, fmt, ap);
	va_end(ap);
	strbuf_addf(&b, " ~%08" PRIx32 "\n", hash32(b.buf + from, b.len - from));
	if (file_write_all(f->fd, b.buf, b.len) && fsync(f->fd) == 0) {
		f->end += (off_t)b.len;
	} else {
		rc = err_set_errno(e, CODE_JOURNAL_FILE,
				   "cannot write the undo journal '%s'", f->path);
		if (ftruncate(f->fd, f->end) != 0)
			log_warning(CODE_JOURNAL_BEHIND, "journal",
				    "'%s' may end in an incomplete line, continuing",
				    f->path);
	}
	return rc;
}

/* ---- texts in lines ---- */

static bool is_safe(unsigned char c)
{
	return c >= ' ' && c != 0x7f && c != '%' && c != '~';
}

void journal_escape(struct strbuf *out, const char *text)
{
	for (const char *p = text; *p; p++)
		if (is_safe((unsigned char)*p))
			strbuf_addch(out, *p);
		else
			strbuf_addf(out, "%%%02x", (unsigned char)*p);
}

char *journal_unescape(const char *text)
{
	struct strbuf out = STRBUF_INIT;

	for (const char *p = text; *p; p++) {
		char hex[3] = {0};

		if (*p != '%' || !isxdigit((unsigned char)p[1]) ||
		    !isxdigit((unsigned char)p[2])) {
			strbuf_addch(&out, *p);
			continue;
		}
		memcpy(hex, p + 1, 2);
		strbuf_addch(&out, (char)strtoul(hex, NULL, 16));
		p += 2;
	}
	return strbuf_detach(&out);
}

/* ---- opening ---- */

/* False if the previous owner has removed the file before it was locked. */
static bool is_same_file(int fd, const char *path)
{
	struct stat a, b;

	return fstat(fd, &a) == 0 && stat(path, &b) == 0 && a.st_dev == b.st_dev &&
	       a.st_ino == b.st_ino;
}

static int lock_file(const char *path, struct err *e)
{
	for (;;) {
		int fd = open(path, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0600);

		if (fd < 0)
			return err_set_errno(e, CODE_JOURNAL_FILE,
					     "cannot open the undo journal '%s'", path);
		if (flock(fd, LOCK_EX | LOCK_NB) != 0) {
			int why = errno;

			(void)close(fd); /* nothing was written */
			errno = why;
			if (why == EWOULDBLOCK)
				return err_set(
					e, CODE_JOURNAL_HELD,
					"another kchaos is working on this cluster (it has locked "
					"'%s')",
					path);
			return err_set_errno(e, CODE_JOURNAL_FILE, "cannot lock '%s'",
					     path);
		}
		if (is_same_file(fd, path))
			return fd;
		(void)close(fd); /* nothing was written */
	}
}

/* Syncs the directory, so that the name of the file is kept after a power failure. Some file systems refuse this. */
static void sync_directory(const char *dir)
{
	int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd < 0)
		return;
	(void)fsync(fd);
	(void)close(fd);
}

/* On a full disk, the existing entries must be read and reverted nevertheless. */
static int journal_file_record_owner(struct journal_file *f, struct err *e)
{
	struct err why = {0};
	bool is_new = f->end == 0;

	if (journal_file_append(f, &why, "owner %ld", (long)getpid()) == 0)
		return 0;
	if (!is_new) {
		log_warning(CODE_JOURNAL_BEHIND, "journal",
			    "%s, continuing; new faults cannot be recorded", why.msg);
		return 0;
	}
	*e = why;
	return -1;
}

static int journal_file_load(struct journal_file *f, journal_line_fn *fn, void *arg,
			     struct err *e)
{
	struct stat st;

	if (fstat(f->fd, &st) == 0)
		f->last_write_wall_ns = os_written_ns(&st);
	if (journal_file_read(f, fn, arg, e) < 0)
		return -1;
	if (ftruncate(f->fd, f->end) != 0)
		return err_set_errno(e, CODE_JOURNAL_FILE,
				     "cannot remove the incomplete last line of '%s'",
				     f->path);
	return journal_file_record_owner(f, e);
}

int journal_file_open(struct journal_file *f, const char *path, journal_line_fn *fn,
		      void *arg, struct err *e)
{
	SCOPED(text_free) char *dir = path_dir(path);
	int fd = file_make_dirs(dir, e) < 0 ? -1 : lock_file(path, e), rc = -1;

	if (fd >= 0) {
		*f = (struct journal_file){.path = xstrdup(path), .fd = fd};
		rc = journal_file_load(f, fn, arg, e);
		if (rc == 0)
			sync_directory(dir);
		else
			journal_file_close(f, false);
	}
	return rc;
}

void journal_file_close(struct journal_file *f, bool remove)
{
	if (remove && unlink(f->path) != 0)
		log_warning(CODE_JOURNAL_BEHIND, "journal",
			    "cannot remove '%s', continuing; nothing is left to revert",
			    f->path);
	(void)close(f->fd); /* each line was synced when it was written */
	free(f->path);
}
