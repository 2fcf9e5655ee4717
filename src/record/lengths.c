#include "record/lengths.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "record/mapped.h"

static const struct json_member file_length_rows[] = {
	MEMBER(TEXT, struct file_length, file), MEMBER(INT64, struct file_length, length),
	MEMBER_END};
static const struct json_layout file_length_layout = {sizeof(struct file_length),
						      file_length_rows};
static const struct json_member lengths_rows[] = {
	LIST_OPTIONAL("files", struct lengths, at, len, &file_length_layout), MEMBER_END};
const struct json_layout lengths_layout = {sizeof(struct lengths), lengths_rows};

/* Text keeps its number of lines if an editor changes their ends, or a user masks a name. */
static bool length_is_in_lines(const char *file)
{
	return str_ends(file, ".jsonl");
}

void lengths_add(struct lengths *l, const char *file, size_t bytes, size_t lines)
{
	if (!str_starts(file, "logs/"))
		*GROW(l->at, l->len) = (struct file_length){
			xstrdup(file),
			(int64_t)(length_is_in_lines(file) ? lines : bytes)};
}

void lengths_release(struct lengths *l)
{
	for (size_t i = 0; i < l->len; i++)
		free(l->at[i].file);
	free(l->at);
	*l = (struct lengths){0};
}

char *lengths_extend_line(const struct lengths *l, const char *line)
{
	struct strbuf out = STRBUF_INIT;

	strbuf_add(&out, line, strlen(line) - strlen("}"));
	json_layout_append(&lengths_layout, l, &out);
	strbuf_addch(&out, '}');
	return strbuf_detach(&out);
}

static size_t length_count_lines(const struct mapped *m)
{
	size_t at = 0, lines = 0, n;
	const char *line;

	while (mapped_line(m, &at, &line, &n))
		lines++;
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

int lengths_check(const char *dir, const char *line, size_t n, struct err *e)
{
	size_t mark = utf8_mark_length(line, n);
	json_t *object = json_loadb(line + mark, n - mark, 0, NULL);
	struct lengths l = {0};
	int rc = json_layout_read(&lengths_layout, object, &l, e);

	for (size_t i = 0; rc == 0 && i < l.len; i++)
		rc = length_names_own_file(&l.at[i])
			     ? length_check(dir, &l.at[i], e)
			     : err_set(e, CODE_RUN_DAMAGED,
				       "files[%zu] is not in the run directory", i);
	lengths_release(&l);
	json_decref(object);
	return rc;
}
