#include "record/lengths.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "record/mapped.h"

/* Text keeps its number of lines if an editor changes their ends, or a user masks a name. */
static bool length_is_in_lines(const char *file)
{
	return str_ends(file, ".jsonl");
}

void lengths_add(struct event *end, const char *file, size_t bytes, size_t lines)
{
	if (!str_starts(file, "logs/"))
		*GROW(end->files, end->n_files) = (struct file_length){
			xstrdup(file),
			(int64_t)(length_is_in_lines(file) ? lines : bytes)};
}

static size_t length_count_lines(const struct mapped *m)
{
	size_t at = 0, lines = 0, n;
	const char *line;

	while (mapped_json_line(m, &at, &line, &n))
		lines += !mapped_line_is_blank(line, n);
	return lines;
}

static int length_check(const char *dir, const struct file_length *want, struct err *e)
{
	bool is_text = length_is_in_lines(want->file);
	char *path = path_join(dir, want->file);
	struct mapped m;
	int rc = mapped_open(&m, path, e);
	int64_t length = (int64_t)(is_text ? length_count_lines(&m) : m.len);

	if (rc == 0 && length < want->length)
		rc = err_set(e, CODE_RUN_DAMAGED,
			     "%s is %s: it has %lld of the %lld %s that the run wrote",
			     want->file, file_exists(path) ? "cut off" : "missing",
			     (long long)length, (long long)want->length,
			     is_text ? "lines" : "bytes");
	mapped_release(&m);
	free(path);
	return rc;
}

static bool length_names_own_file(const struct file_length *l)
{
	return l->file && l->file[0] != '/' && !strstr(l->file, "../");
}

int lengths_check(const struct event *end, const char *dir, struct err *e)
{
	for (size_t i = 0; i < end->n_files; i++) {
		if (!length_names_own_file(&end->files[i]))
			return err_set(e, CODE_RUN_DAMAGED,
				       "files[%zu] is not in the run directory", i);
		if (length_check(dir, &end->files[i], e) < 0)
			return -1;
	}
	return 0;
}
