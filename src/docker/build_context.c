#include "docker/build_context.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file.h"
#include "base/mem.h"
#include "docker/dockerignore.h"
#include "docker/spec.h"
#include "docker/tar.h"

enum { IGNORE_FILE_MAX = 256 * 1024, PIECE = 64 * 1024 };

struct packing {
	const struct context_source *from;
	struct text_list patterns;
	bool has_exceptions; /* an excluded folder may have files that are not */
	FILE *archive;
};

static int packing_write(struct packing *p, const void *bytes, size_t n, struct err *e)
{
	if (n && fwrite(bytes, 1, n, p->archive) != n)
		return err_set_errno(
			e, CODE_BUILD_FAILED,
			"cannot write the build context to a temporary file");
	return 0;
}

static int packing_write_head(struct packing *p, const struct tar_entry *entry,
			      struct err *e)
{
	struct strbuf head = STRBUF_INIT;
	int rc;

	tar_write_head(&head, entry);
	rc = packing_write(p, head.buf, head.len, e);
	strbuf_release(&head);
	return rc;
}

static int packing_pad(struct packing *p, uint64_t size, struct err *e)
{
	static const char zeros[TAR_BLOCK];

	return packing_write(p, zeros,
			     (size_t)((TAR_BLOCK - size % TAR_BLOCK) % TAR_BLOCK), e);
}

static int packing_fail_unreadable(const char *path, struct err *e)
{
	return err_set_errno(e, CODE_BUILD_FAILED,
			     "cannot read '%s' (a line in .dockerignore leaves it out)",
			     path);
}

static int packing_check_off(const struct packing *p, struct err *e)
{
	if (p->from->is_off && p->from->is_off(p->from->arg))
		return err_set(e, CODE_INTERRUPTED, "interrupted");
	return 0;
}

/* What the file has gained since its size was taken is left out. */
static int packing_copy(struct packing *p, int fd, const char *path, uint64_t size,
			struct err *e)
{
	char *piece = xcalloc(1, PIECE);
	int rc = 0;

	while (rc == 0 && size > 0) {
		ssize_t n = read(fd, piece, size < PIECE ? (size_t)size : PIECE);

		if (n < 0)
			rc = packing_fail_unreadable(path, e);
		else if (n == 0)
			rc = err_set(e, CODE_BUILD_FAILED,
				     "'%s' became shorter while it was read: try again",
				     path);
		else if (packing_write(p, piece, (size_t)n, e) < 0 ||
			 packing_check_off(p, e) < 0)
			rc = -1;
		size -= n > 0 ? (uint64_t)n : 0;
	}
	free(piece);
	return rc;
}

static int packing_add_file(struct packing *p, const char *path,
			    const struct tar_entry *entry, struct err *e)
{
	int fd, rc;

	if (entry->size > TAR_SIZE_MAX)
		return err_set(
			e, CODE_BUILD_FAILED,
			"'%s' has 8 GiB or more: a line in .dockerignore leaves it out",
			path);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return packing_fail_unreadable(path, e);
	rc = packing_write_head(p, entry, e);
	if (rc == 0)
		rc = packing_copy(p, fd, path, entry->size, e);
	(void)close(fd);
	return rc < 0 ? -1 : packing_pad(p, entry->size, e);
}

static int packing_add_link(struct packing *p, const char *path, struct tar_entry entry,
			    struct err *e)
{
	char target[PATH_MAX];
	ssize_t n = readlink(path, target, sizeof(target) - 1);

	if (n < 0)
		return packing_fail_unreadable(path, e);
	target[n] = '\0';
	entry.link = target;
	return packing_write_head(p, &entry, e);
}

/* Sockets, pipes and devices are left out. Links are not followed. */
static int packing_add(struct packing *p, const char *path, const char *name,
		       const struct stat *st, struct err *e)
{
	struct tar_entry entry = {.name = name,
				  .mode = st->st_mode,
				  .mtime_s = st->st_mtime,
				  .is_folder = S_ISDIR(st->st_mode)};

	if (S_ISLNK(st->st_mode))
		return packing_add_link(p, path, entry, e);
	if (entry.is_folder)
		return packing_write_head(p, &entry, e);
	entry.size = (uint64_t)st->st_size;
	return S_ISREG(st->st_mode) ? packing_add_file(p, path, &entry, e) : 0;
}

static int folder_list(const char *path, struct text_list *out)
{
	DIR *dir = opendir(path);
	const struct dirent *entry;

	if (!dir)
		return -1;
	/* NOLINTNEXTLINE(concurrency-mt-unsafe): a stream of our own */
	while ((entry = readdir(dir)))
		if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0)
			text_list_add(out, entry->d_name);
	(void)closedir(dir);
	text_list_sort(out);
	return 0;
}

/* Adds one name of the context ("": the context itself); a folder's names are added to `waiting`. */
static int packing_visit(struct packing *p, const char *name, struct text_list *waiting,
			 struct err *e)
{
	bool is_excluded = *name && dockerignore_excludes(&p->patterns, name);
	struct text_list names = {0};
	struct stat st;
	char *path;
	int rc = 0;

	if ((is_excluded && !p->has_exceptions) || strcmp(name, ".dockerignore") == 0)
		return 0;
	path = path_join(p->from->folder, *name ? name : ".");
	if (lstat(path, &st) < 0 ||
	    (S_ISDIR(st.st_mode) && folder_list(path, &names) < 0))
		rc = is_excluded ? 0 : packing_fail_unreadable(path, e);
	else if (*name && !is_excluded)
		rc = packing_add(p, path, name, &st, e);
	for (size_t i = names.len; i-- > 0;)
		text_list_take(waiting, path_join(name, names.items[i]));
	text_list_release(&names);
	free(path);
	return rc < 0 ? -1 : packing_check_off(p, e);
}

static int packing_add_folder(struct packing *p, struct err *e)
{
	struct text_list waiting = {0};
	int rc = packing_visit(p, "", &waiting, e);

	while (rc == 0 && waiting.len > 0) {
		char *name = waiting.items[--waiting.len];

		rc = packing_visit(p, name, &waiting, e);
		free(name);
	}
	text_list_release(&waiting);
	return rc;
}

static int packing_read_patterns(struct packing *p, struct err *e)
{
	char *own = p->from->dockerfile_path
			    ? xasprintf("%s.dockerignore", p->from->dockerfile_path)
			    : NULL;
	char *usual = path_join(p->from->folder, ".dockerignore");
	const char *path = own && file_exists(own) ? own : usual;
	struct strbuf text = STRBUF_INIT;
	int rc = file_exists(path) ? file_read(path, IGNORE_FILE_MAX, &text, e) : 0;

	if (rc == 0 && strlen(strbuf_text(&text)) != text.len)
		rc = err_set(e, CODE_BUILD_FAILED,
			     "'%s' is not a text in UTF-8: save it as one", path);
	dockerignore_parse(strbuf_text(&text), &p->patterns);
	for (size_t i = 0; i < p->patterns.len; i++)
		p->has_exceptions |= *p->patterns.items[i] == '!';
	strbuf_release(&text);
	FREE_TEXTS(own, usual);
	return rc;
}

/* The engine removes these two if the second one names them. The Dockerfile ends the archive. */
static int packing_add_recipe(struct packing *p, struct err *e)
{
	static const char both[] = ".dockerignore\n" CONTEXT_DOCKERFILE "\n";
	const struct tar_entry entry = {
		.name = ".dockerignore", .mode = 0644, .size = strlen(both)};
	struct strbuf last = STRBUF_INIT;
	int rc = -1;

	tar_write(&last, CONTEXT_DOCKERFILE, 0644, 0, 0, p->from->dockerfile,
		  strlen(p->from->dockerfile));
	if (packing_write_head(p, &entry, e) == 0 &&
	    packing_write(p, both, strlen(both), e) == 0 &&
	    packing_pad(p, entry.size, e) == 0)
		rc = packing_write(p, last.buf, last.len, e);
	strbuf_release(&last);
	return rc;
}

static int packing_map(struct packing *p, struct build_context *out, struct err *e)
{
	off_t len = fflush(p->archive) == 0 ? ftello(p->archive) : -1;
	void *bytes = len < 0 ? MAP_FAILED
			      : mmap(NULL, (size_t)len, PROT_READ, MAP_SHARED,
				     fileno(p->archive), 0);

	if (bytes == MAP_FAILED)
		return err_set_errno(e, CODE_BUILD_FAILED,
				     "cannot keep the build context in a temporary file");
	*out = (struct build_context){bytes, (size_t)len};
	return 0;
}

int build_context_pack(const struct context_source *from, struct build_context *out,
		       struct err *e)
{
	struct packing p = {.from = from, .archive = tmpfile()};
	int rc = -1;

	*out = (struct build_context){0};
	if (!p.archive)
		return err_set_errno(
			e, CODE_BUILD_FAILED,
			"cannot make a temporary file for the build context");
	if (packing_read_patterns(&p, e) == 0 && packing_add_folder(&p, e) == 0 &&
	    packing_add_recipe(&p, e) == 0)
		rc = packing_map(&p, out, e);
	(void)fclose(p.archive); /* it was flushed */
	text_list_release(&p.patterns);
	return rc;
}

void build_context_release(struct build_context *c)
{
	if (c->bytes)
		(void)munmap(c->bytes, c->len);
	*c = (struct build_context){0};
}
