#include "base/file.h"

#include "base/mem.h"
#include "base/str.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

int file_read(const char *path, size_t max, struct strbuf *out, struct err *e)
{
	FILE *f = fopen(path, "re");
	char chunk[16384];
	size_t n;
	int rc = -1;

	if (!f)
		return err_set_errno(e, CODE_FILE_READ, "cannot open '%s'", path);
	while ((n = fread(chunk, 1, sizeof(chunk), f)) > 0) {
		if (out->len + n > max) {
			err_set(e, CODE_FILE_SIZE,
				"'%s' is larger than %zu KiB, the limit for this kind of file",
				path, max / 1024);
			goto out;
		}
		strbuf_add(out, chunk, n);
	}
	if (ferror(f)) {
		err_set_errno(e, CODE_FILE_READ, "cannot read '%s'", path);
		goto out;
	}
	rc = 0;
out:
	(void)fclose(f); /* read only: nothing to lose */
	return rc;
}

bool file_write_all(int fd, const char *bytes, size_t n)
{
	while (n > 0) {
		ssize_t done = write(fd, bytes, n);

		if (done < 0 && errno == EINTR)
			continue;
		if (done <= 0)
			return false;
		bytes += done;
		n -= (size_t)done;
	}
	return true;
}

/* The temporary file has a name that no file of the user has, and the permissions of the one that it replaces. */
int file_write_atomic(const char *path, const void *bytes, size_t n, struct err *e)
{
	char *tmp = xasprintf("%s.kchaos-%ld", path, (long)getpid());
	struct stat old;
	mode_t mode = stat(path, &old) == 0 ? old.st_mode & 0777 : 0644;
	int fd = open(tmp, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, mode);
	int rc = -1;
	bool ok;

	if (fd < 0) {
		err_set_errno(e, CODE_FILE_WRITE, "cannot create '%s'", path);
		goto out;
	}
	ok = file_write_all(fd, bytes, n) && fsync(fd) == 0;
	ok = close(fd) == 0 && ok; /* closed on every path, and checked */
	if (!ok || rename(tmp, path) != 0) {
		err_set_errno(e, CODE_FILE_WRITE, "cannot write '%s'", path);
		(void)unlink(tmp); /* best effort: the error above is the news */
		goto out;
	}
	rc = 0;
out:
	free(tmp);
	return rc;
}

int file_make_dirs(const char *path, struct err *e)
{
	SCOPED(text_free) char *p = xstrdup(path);
	int rc = 0;

	for (char *s = p + (p[0] != '\0'); rc == 0; s++) {
		char c = *s;

		if (c != '/' && c != '\0')
			continue;
		*s = '\0';
		if (mkdir(p, 0755) != 0 && errno != EEXIST)
			rc = err_set_errno(e, CODE_FILE_WRITE,
					   "cannot create directory '%s'", p);
		*s = c;
		if (c == '\0')
			break;
	}
	if (rc == 0 && path_is_file(p))
		rc = err_set(e, CODE_FILE_WRITE,
			     "cannot create directory '%s': a file of that name exists",
			     p);
	return rc;
}

bool file_exists(const char *path)
{
	return access(path, F_OK) == 0;
}

bool path_is_dir(const char *path)
{
	struct stat st;

	return stat(path, &st) == 0 && S_ISDIR(st.st_mode);
}

bool path_is_file(const char *path)
{
	return file_exists(path) && !path_is_dir(path);
}

void file_each_open(void (*fn)(void *arg, int fd), void *arg)
{
	DIR *d = opendir("/dev/fd");
	struct dirent *entry;
	int64_t fd;

	while (d &&
	       (entry = readdir(d))) /* NOLINT(concurrency-mt-unsafe): our own stream */
		if (str_to_int(entry->d_name, &fd) && fd > STDERR_FILENO &&
		    fd != dirfd(d))
			fn(arg, (int)fd);
	if (d)
		(void)closedir(d); /* it was only read */
}

char *path_join(const char *dir, const char *name)
{
	if (name[0] == '/' || dir[0] == '\0')
		return xstrdup(name);
	return xasprintf("%s/%s", dir, name);
}

char *path_of_state(void)
{
	const char *state = environment_get("XDG_STATE_HOME"),
		   *home = environment_get("HOME");

	if (state && *state == '/')
		return xasprintf("%s/kchaos", state);
	return home && *home ? xasprintf("%s/.local/state/kchaos", home) : NULL;
}

char *path_trimmed(const char *path)
{
	size_t n = strlen(path);

	while (n > 1 && path[n - 1] == '/')
		n--;
	return xstrndup(path, n);
}

const char *path_last(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash && slash[1] ? slash + 1 : path;
}

char *path_dir(const char *path)
{
	const char *slash = strrchr(path, '/');

	if (!slash)
		return xstrdup(".");
	return slash == path ? xstrdup("/") : xstrndup(path, (size_t)(slash - path));
}

/* Without links as far as it exists, and with a slash at its end. Caller frees. */
static char *folder_real_path(const char *path)
{
	char *real = realpath(path, NULL), *trimmed = path_trimmed(path),
	     *dir = path_dir(trimmed), *whole;

	if (real || strcmp(dir, trimmed) == 0) {
		whole = xasprintf("%s/", !real ? trimmed : real[1] ? real : "");
	} else {
		real = folder_real_path(dir);
		whole = xasprintf("%s%s/", real, path_last(trimmed));
	}
	free(real);
	free(trimmed);
	free(dir);
	return whole;
}

char *path_from_folder(const char *dir, const char *path)
{
	char *trimmed = path_trimmed(path), *parent = path_dir(trimmed);
	const char *name = path_last(trimmed); /* if it is a link, it stays one */
	bool is_dots = !name[strspn(name, "./")];
	char *from = folder_real_path(dir),
	     *above = folder_real_path(is_dots ? trimmed : parent);
	char *to = is_dots ? xstrdup(above) : xasprintf("%s%s/", above, name), *way;
	SCOPED(strbuf_release) struct strbuf steps = STRBUF_INIT;
	size_t shared = 0;

	for (size_t i = 0; from[i] && from[i] == to[i]; i++)
		shared = from[i] == '/' ? i + 1 : shared;
	for (const char *p = from + shared; *p; p++)
		strbuf_addstr(&steps, *p == '/' ? "../" : "");
	strbuf_addstr(&steps, to + shared);
	way = path_trimmed(steps.len ? strbuf_text(&steps) : ".");
	free(trimmed);
	free(parent);
	free(from);
	free(above);
	free(to);
	return way;
}

bool folder_has(const char *dir, const char *name)
{
	SCOPED(text_free) char *path = path_join(dir, name);

	return file_exists(path);
}
