#include "cli/output/output_file.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/written.h"
#include "runner/record/reader.h"
#include "runner/report/folder.h"

#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>
#include <unistd.h>

enum { OUTPUT_BYTES_MOST = 1 << 30, OUTPUT_LINKS_MOST = 40 };

/* The open file that the path names, which may be a regular one, as after `>>log`. -1: none. */
static int output_descriptor(const char *path)
{
	static const char folder[] = "/dev/fd/";
	int64_t fd;

	if (str_is(path, "/dev/stdout"))
		return STDOUT_FILENO;
	if (str_is(path, "/dev/stderr"))
		return STDERR_FILENO;
	if (str_starts(path, folder) && str_to_int(path + strlen(folder), &fd) &&
	    fd >= 0 && fd <= INT_MAX)
		return (int)fd;
	return -1;
}

bool output_is_stream(const char *path)
{
	struct stat st;

	return output_descriptor(path) >= 0 ||
	       (stat(path, &st) == 0 && !S_ISREG(st.st_mode) && !S_ISDIR(st.st_mode));
}

/* Where the links lead; that file need not exist. Caller frees. */
static char *output_target(const char *path)
{
	char *at = xstrdup(path), link[PATH_MAX];

	for (int i = 0; i < OUTPUT_LINKS_MOST; i++) {
		ssize_t n = readlink(at, link, sizeof(link) - 1);
		char *dir;

		if (n < 0)
			break;
		link[n] = '\0';
		dir = path_dir(at);
		free(at);
		at = path_join(dir, link);
		free(dir);
	}
	return at;
}

static bool output_is_same(const struct strbuf *a, const struct strbuf *b)
{
	return b && a->len == b->len &&
	       memcmp(strbuf_text(a), strbuf_text(b), a->len) == 0;
}

static bool output_loses_nothing(const struct output_file *f)
{
	struct strbuf old = STRBUF_INIT;
	bool is_safe;

	if (f->is_of_run || f->has_words_of_user || !file_exists(f->path))
		return true;
	is_safe = file_read(f->path, OUTPUT_BYTES_MOST, &old, &(struct err){0}) == 0 &&
		  (old.len == 0 || output_is_same(&old, f->bytes) ||
		   written_is_known(&old));
	strbuf_release(&old);
	return is_safe;
}

/* The state of a series is also its report as JSON, so its content may be known. */
static bool output_is_recorded(const char *path)
{
	char *target = output_target(path);
	bool is_state = str_is(path_last(target), FOLDER_STATE_FILE) &&
			file_exists(target);
	bool is_recorded = is_state || run_dir_needs(target);

	free(target);
	return is_recorded;
}

int output_file_check(const struct output_file *file, struct err *e)
{
	if (output_is_stream(file->path))
		return 0;
	if (path_is_dir(file->path))
		return err_set(e, CODE_OUTPUT_TAKEN, "'%s' is a folder: name a file",
			       file->path);
	if (output_is_recorded(file->path))
		return err_set(
			e, CODE_OUTPUT_TAKEN,
			"'%s' is part of what a run has recorded: name another file",
			file->path);
	if (!output_loses_nothing(file))
		return err_set(
			e, CODE_OUTPUT_TAKEN,
			"'%s' exists, and was edited or not written by kchaos on this machine: name another file, or remove this one",
			file->path);
	return 0;
}

static int output_write_into(const struct output_file *f, struct err *e)
{
	int open_fd = output_descriptor(f->path);
	int fd = open_fd >= 0 ? fcntl(open_fd, F_DUPFD_CLOEXEC, 0)
			      : open(f->path, O_WRONLY | O_NOCTTY | O_CLOEXEC);
	bool ok = fd >= 0 && file_write_all(fd, strbuf_text(f->bytes), f->bytes->len);

	if (fd >= 0 && close(fd) != 0)
		ok = false;
	return ok ? 0 : err_set_errno(e, CODE_FILE_WRITE, "cannot write '%s'", f->path);
}

static int output_replace(const struct output_file *f, struct err *e)
{
	char *target = output_target(f->path), *folder = path_dir(f->path);
	int rc = f->is_in_own_folder ? file_make_dirs(folder, e) : 0;

	if (rc == 0)
		rc = file_write_atomic(target, strbuf_text(f->bytes), f->bytes->len, e);
	if (rc == 0 && !f->has_words_of_user)
		written_remember(f->bytes);
	free(folder);
	free(target);
	return rc;
}

int output_files_write(const struct output_file *files, size_t len, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < len; i++)
		rc = output_file_check(&files[i], e);
	for (size_t i = 0; rc == 0 && i < len; i++)
		rc = output_is_stream(files[i].path) ? output_write_into(&files[i], e)
						     : output_replace(&files[i], e);
	return rc;
}
