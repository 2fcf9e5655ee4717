#include "runner/record/mapped.h"

#include "base/file.h"
#include "base/spill.h"

#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <sys/stat.h>
#include <unistd.h>

static int map(struct mapped *m, int fd, const char *path, struct err *e)
{
	struct stat st;
	void *at;

	if (fstat(fd, &st) != 0)
		return err_set_errno(e, CODE_FILE_READ, "cannot read '%s'", path);
	if (!S_ISREG(st.st_mode))
		return err_set(e, CODE_FILE_READ, "'%s' is no regular file", path);
	if (st.st_size == 0)
		return 0; /* an empty file cannot be mapped */
	at = spill_map_file(fd, (size_t)st.st_size);
	if (!at)
		return err_set_errno(e, CODE_FILE_READ, "cannot read '%s'", path);
	*m = (struct mapped){.bytes = at, .len = (size_t)st.st_size, .map = at};
	return 0;
}

int mapped_open(struct mapped *m, const char *path, struct err *e)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	int rc;

	*m = (struct mapped){0};
	if (fd < 0 && errno == ENOENT)
		return 0;
	if (fd < 0)
		return err_set_errno(e, CODE_FILE_READ, "cannot open '%s'", path);
	rc = map(m, fd, path, e);
	(void)close(fd); /* only read */
	return rc;
}

void mapped_release(struct mapped *m)
{
	if (m->map)
		spill_unmap_file(m->map, m->len);
	*m = (struct mapped){0};
}

static bool mapped_until(const struct mapped *m, char line_end, size_t *at,
			 const char **out, size_t *out_len)
{
	const uint8_t *from, *end;

	if (*at >= m->len)
		return false;
	spill_step();
	from = m->bytes + *at;
	end = memchr(from, line_end, m->len - *at);
	if (!end)
		return false;
	*out = (const char *)from;
	*out_len = (size_t)(end - from);
	*at += *out_len + 1;
	return true;
}

bool mapped_line(const struct mapped *m, size_t *at, const char **out, size_t *out_len)
{
	return mapped_until(m, '\n', at, out, out_len);
}

bool mapped_json_line(const struct mapped *m, size_t *at, const char **out,
		      size_t *out_len)
{
	json_t *whole;

	if (*at >= m->len)
		return false;
	if (mapped_until(m, m->bytes[m->len - 1] == '\r' ? '\r' : '\n', at, out, out_len))
		return true;
	whole = json_loadb((const char *)m->bytes + *at, m->len - *at, 0, NULL);
	if (!whole && !memchr(m->bytes + *at, '\0', m->len - *at))
		return false;
	json_decref(whole);
	*out = (const char *)m->bytes + *at;
	*out_len = m->len - *at;
	*at = m->len;
	return true;
}

static bool mapped_is_space(char c)
{
	return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

void mapped_line_trim(const char **line, size_t *n)
{
	while (*n && mapped_is_space((*line)[*n - 1]))
		--*n;
	for (; *n && mapped_is_space(**line); --*n)
		++*line;
}

bool mapped_line_is_blank(const char *line, size_t n)
{
	mapped_line_trim(&line, &n);
	return n == 0;
}

int mapped_check_zeros(const uint8_t *rows, size_t len, size_t row_bytes, size_t allowed,
		       struct err *e)
{
	for (size_t i = 0; i < len; i++) {
		const uint8_t *row = rows + i * row_bytes;

		spill_step();
		if (row[0] != 0 || memcmp(row, row + 1, row_bytes - 1) != 0)
			continue;
		if (allowed-- == 0)
			return err_set(e, CODE_RUN_DAMAGED,
				       "row %zu is damaged: it has only zeros", i);
	}
	return 0;
}

int mapped_open_in(struct mapped *m, const char *dir, const char *name, struct err *e)
{
	SCOPED(text_free) char *path = path_join(dir, name);

	return mapped_open(m, path, e);
}
