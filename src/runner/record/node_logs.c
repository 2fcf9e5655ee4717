/* node_logs.c - reads the logs of the nodes from the run directory. */
#include "base/file.h"
#include "base/mem.h"
#include "runner/record/mapped.h"
#include "runner/record/merged_logs.h"
#include "runner/record/reader.h"

/* Reads digits of the time that stream_log_line() writes: "+12.345678901 out text". */
static bool read_digits(const char **at, const char *end, size_t least, size_t most,
			int64_t *out)
{
	const char *from = *at;
	int64_t n = 0;

	while (*at < end && **at >= '0' && **at <= '9' && (size_t)(*at - from) < most)
		n = n * 10 + (*(*at)++ - '0');
	*out = n;
	return (size_t)(*at - from) >= least;
}

static bool read_stamp(const char **at, const char *end, int64_t *out_ns)
{
	int64_t whole, part;
	bool is_negative;

	if (*at == end || (**at != '+' && **at != '-'))
		return false;
	is_negative = *(*at)++ == '-';
	if (!read_digits(at, end, 1, 9, &whole) || *at == end || *(*at)++ != '.')
		return false;
	if (!read_digits(at, end, 9, 9, &part) || *at == end || *(*at)++ != ' ')
		return false;
	*out_ns = whole * NS_PER_S + part;
	if (is_negative)
		*out_ns = -*out_ns;
	return true;
}

const char *log_line_split(const char *line, size_t n, int64_t *out_ns,
			   bool *out_is_stderr)
{
	const char *at = line, *end = line + n;

	if (!read_stamp(&at, end, out_ns) || end - at < 4)
		return NULL;
	*out_is_stderr = memcmp(at, "err ", 4) == 0;
	return *out_is_stderr || memcmp(at, "out ", 4) == 0 ? at + 4 : NULL;
}

/* Sets `out->text` to a copy of the text if the time is in the range. False: invalid line. */
static bool node_log_line_parse(const char *line, size_t n, int64_t from_ns,
				int64_t to_ns, struct node_log_line *out)
{
	const char *at = log_line_split(line, n, &out->at_ns, &out->is_stderr),
		   *end = line + n;

	if (!at)
		return false;
	if (out->at_ns >= from_ns && out->at_ns <= to_ns)
		out->text = xstrndup(at, (size_t)(end - at));
	return true;
}

struct span_lines {
	int64_t from_ns, to_ns;
	struct node_log_line *line;
	size_t len;
};

static int read_log(struct span_lines *s, const char *path, int32_t node, struct err *e)
{
	struct mapped m;
	size_t at = 0, n, number = 0;
	const char *text;
	int rc = mapped_open(&m, path, e);

	while (rc == 0 && mapped_line(&m, &at, &text, &n)) {
		struct node_log_line line = {.node = node};

		number++;
		if (!node_log_line_parse(text, n, s->from_ns, s->to_ns, &line))
			rc = err_set(e, CODE_RUN_DAMAGED,
				     "%s:%zu: not a line of a node's log", path, number);
		else if (line.text)
			*GROW(s->line, s->len) = line;
	}
	mapped_release(&m);
	return rc;
}

static int read_node_logs(struct span_lines *s, const char *dir, const struct node *n,
			  struct err *e)
{
	static const char *const endings[] = {"log", "controller.log"};
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < ARRAY_LEN(endings); i++) {
		char *path = xasprintf("%s/logs/%s.%s", dir, n->name, endings[i]);

		rc = read_log(s, path, n->id, e);
		free(path);
	}
	return rc;
}

/* qsort() does not keep the order of lines with equal times, so the index decides. */
struct indexed_line {
	struct node_log_line line;
	size_t place;
};

static int node_log_line_compare(const void *x, const void *y)
{
	const struct indexed_line *a = x, *b = y;

	if (a->line.at_ns != b->line.at_ns)
		return a->line.at_ns < b->line.at_ns ? -1 : 1;
	return a->place < b->place ? -1 : 1;
}

static void sort_lines(struct node_log_line *lines, size_t len)
{
	struct indexed_line *keyed = xcalloc(len, sizeof(*keyed));

	for (size_t i = 0; i < len; i++)
		keyed[i] = (struct indexed_line){.line = lines[i], .place = i};
	if (len > 1)
		qsort(keyed, len, sizeof(*keyed), node_log_line_compare);
	for (size_t i = 0; i < len; i++)
		lines[i] = keyed[i].line;
	free(keyed);
}

int run_log_lines(const struct run *run, int64_t from_ns, int64_t to_ns,
		  struct node_log_line **out, size_t *out_len, struct err *e)
{
	struct span_lines s = {.from_ns = from_ns, .to_ns = to_ns};
	const struct topology *t = &run->header.topology;

	for (size_t i = 0; i < t->len; i++) {
		if (read_node_logs(&s, run->dir, &t->nodes[i], e) < 0) {
			run_log_lines_free(s.line, s.len);
			return -1;
		}
	}
	sort_lines(s.line, s.len);
	*out = s.line;
	*out_len = s.len;
	return 0;
}

int run_container_log(const struct run *run, const struct node *n,
		      struct node_log_line **out, size_t *out_len, struct err *e)
{
	struct span_lines s = {.from_ns = INT64_MIN, .to_ns = INT64_MAX};
	char *path = xasprintf("%s/logs/%s.log", run->dir, n->name);
	int rc = read_log(&s, path, n->id, e);

	free(path);
	if (rc < 0) {
		run_log_lines_free(s.line, s.len);
		return -1;
	}
	*out = s.line;
	*out_len = s.len;
	return 0;
}

void run_log_lines_free(struct node_log_line *lines, size_t len)
{
	for (size_t i = 0; i < len; i++)
		free(lines[i].text);
	free(lines);
}
