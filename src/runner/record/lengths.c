#include "runner/record/lengths.h"

#include "base/crc32c.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/spill.h"
#include "base/str.h"
#include "base/utf8.h"
#include "runner/record/mapped.h"

#include <inttypes.h>

enum { LENGTH_CRC_PIECE = 64 };

/* Text keeps its number of lines if an editor or git changes their ends. */
static bool length_is_in_lines(const char *file)
{
	return str_ends(file, ".jsonl");
}

static struct file_length length_of(const char *file, struct file_sum sum)
{
	return (struct file_length){
		xstrdup(file),
		(int64_t)(length_is_in_lines(file) ? sum.lines : sum.bytes),
		xasprintf("%08" PRIx32, sum.crc)};
}

bool lengths_lists(const char *file)
{
	return !str_starts(file, "logs/");
}

void lengths_add(struct event *end, const char *file, struct file_sum sum)
{
	*GROW(end->files, end->n_files) = length_of(file, sum);
}

/* Of the lines as they were written: without empty ones, and each with a newline. */
static struct file_sum length_sum_lines(const struct mapped *m, bool without_last)
{
	struct file_sum sum = {0}, before = {0};
	size_t at = utf8_mark_length((const char *)m->bytes, m->len), n;
	const char *line;

	while (mapped_json_line(m, &at, &line, &n)) {
		mapped_line_trim(&line, &n);
		if (n == 0)
			continue;
		before = sum;
		sum.lines++;
		sum.crc = crc32c(crc32c(sum.crc, line, n), "\n", 1);
	}
	return without_last ? before : sum;
}

/* In pieces of about a row, so that a large file does not stay in memory. */
static struct file_sum length_sum_bytes(const struct mapped *m, bool needs_crc)
{
	struct file_sum sum = {.bytes = m->len};

	for (size_t at = 0; needs_crc && at < m->len; at += LENGTH_CRC_PIECE) {
		size_t left = m->len - at;

		spill_step();
		sum.crc = crc32c(sum.crc, m->bytes + at,
				 left < LENGTH_CRC_PIECE ? left : LENGTH_CRC_PIECE);
	}
	return sum;
}

static int length_compare(const struct file_length *has, const struct file_length *want,
			  struct err *e)
{
	if (has->length != want->length)
		return err_set(
			e, CODE_RUN_DAMAGED,
			"%s is %s: it has %" PRId64 " %s the %" PRId64
			" %s that the run wrote",
			want->file, has->length < want->length ? "cut off" : "too long",
			has->length, has->length < want->length ? "of" : "instead of",
			want->length, length_is_in_lines(want->file) ? "lines" : "bytes");
	if (want->crc32c && strcmp(has->crc32c, want->crc32c) != 0)
		return err_set(
			e, CODE_RUN_DAMAGED,
			"%s has changed since the run wrote it: its checksum differs",
			want->file);
	return 0;
}

static int length_check(const char *path, const struct file_length *want, struct err *e)
{
	struct file_length has;
	struct mapped m;
	int rc;

	if (want->length > 0 && !file_exists(path))
		return err_set(e, CODE_RUN_DAMAGED, "%s is missing", want->file);
	if (mapped_open(&m, path, e) < 0)
		return -1;
	has = length_of(want->file,
			length_is_in_lines(want->file)
				? length_sum_lines(&m, str_is(want->file, EVENTS_FILE))
				: length_sum_bytes(&m, want->crc32c != NULL));
	rc = length_compare(&has, want, e);
	free(has.file);
	free(has.crc32c);
	mapped_release(&m);
	return rc;
}

static bool length_names_own_file(const struct file_length *l)
{
	return l->file && l->file[0] != '/' && !strstr(l->file, "../");
}

int lengths_check(const struct event *end, const char *dir, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < end->n_files; i++) {
		char *path;

		if (!length_names_own_file(&end->files[i]))
			return err_set(e, CODE_RUN_DAMAGED,
				       "files[%zu] is not in the run directory", i);
		path = path_join(dir, end->files[i].file);
		rc = length_check(path, &end->files[i], e);
		free(path);
	}
	return rc;
}
