/*
 * inspector_logs.c - the log lines of all sources, as many as the page has room for.
 *
 * Lines of one source with the same shape are a kind. Each is written as its difference from the first one of its kind.
 * If room is short, repetitions give way first.
 */
#include "runner/report/html/inspector.h"

#include "base/mem.h"
#include "runner/record/merged_logs.h"

enum {
	LOGS_KIB = 900,
	LOG_LINE_CHARS = 1000,
	/* of the indented lines that follow a line, such as a stack trace */
	LOG_DETAIL_LINES = 8,
	/* Limits: the time steps of a run, and the lines of one kind in a step. */
	LOG_STEPS = 500,
	LOG_STEP_LINES = 200,
	LOG_BUCKETS = 1 << 14,
	LOG_LEVEL_BYTES = 160,
};
#define LOG_DETAIL_NS (100 * NS_PER_MS)

enum line_level { LINE_LEVEL_PLAIN, LINE_LEVEL_WARNING, LINE_LEVEL_ERROR };

/* Here and below, a number counts from 1, and 0 is none. */
struct line_kind {
	uint64_t shape;
	size_t source, next_in_bucket;
	bool is_of_node, is_before_fault;
	enum line_level level;
	/* borrowed from its first line */
	const char *pattern;
	size_t step, steps, lines_in_step;
	size_t number_on_page;
};

struct digest_line {
	int64_t at_ns;
	struct strbuf text;
	size_t kind, details;
	/* The lowest get their room first. The first line of a kind has its lowest. */
	unsigned rank;
};

struct log_digest {
	const struct page *p;
	int64_t from_ns, fault_ns, step_ns;
	struct text_list sources;
	size_t *buckets;
	struct line_kind *kinds;
	size_t n_kinds, n_kinds_on_page;
	struct digest_line *lines;
	size_t len;
	/* The last line that was no detail, without its text; is it the last one of `lines`? */
	struct merged_line head;
	bool is_head_held;
	struct omitted_lines {
		size_t count;
		struct span when;
	} omitted[LOG_STEPS];
	size_t bytes;
};

/* ---- a line ---- */

/* The first of these words decides. */
static enum line_level line_level_of(const char *text)
{
	static const struct {
		const char *word;
		enum line_level level;
	} rows[] = {
		{"INFO", LINE_LEVEL_PLAIN},   {"info", LINE_LEVEL_PLAIN},
		{"DEBUG", LINE_LEVEL_PLAIN},  {"debug", LINE_LEVEL_PLAIN},
		{"TRACE", LINE_LEVEL_PLAIN},  {"WARN", LINE_LEVEL_WARNING},
		{"warn", LINE_LEVEL_WARNING}, {"fail", LINE_LEVEL_WARNING},
		{"FAIL", LINE_LEVEL_WARNING}, {"ERROR", LINE_LEVEL_ERROR},
		{"Error", LINE_LEVEL_ERROR},  {"error", LINE_LEVEL_ERROR},
		{"FATAL", LINE_LEVEL_ERROR},  {"Exception", LINE_LEVEL_ERROR},
		{"panic", LINE_LEVEL_ERROR},  {"Traceback", LINE_LEVEL_ERROR},
	};

	for (size_t at = 0; at < LOG_LEVEL_BYTES && text[at]; at++)
		for (size_t i = 0; i < ARRAY_LEN(rows); i++)
			if (text[at] == *rows[i].word &&
			    strncmp(text + at, rows[i].word, strlen(rows[i].word)) == 0)
				return rows[i].level;
	return LINE_LEVEL_PLAIN;
}

static void held_line_append(struct digest_line *l, const char *text)
{
	size_t n = 0;
	char *shown;

	while (n < LOG_LINE_CHARS && text[n] >= ' ' && text[n] <= '~')
		n++;
	shown = text[n] ? log_line_shown(text, LOG_LINE_CHARS) : NULL;
	strbuf_addstr(&l->text, shown ? shown : text);
	free(shown);
}

/* Appends `text`, with "~3" for three words that `pattern` has at the same place. A word's own "~" is doubled. */
static void line_add_difference(struct strbuf *out, const char *text, const char *pattern)
{
	for (size_t same = 0;; text++) {
		size_t n = strcspn(text, " "), m = strcspn(pattern, " ");
		bool is_same = *pattern && n == m && memcmp(text, pattern, n) == 0;

		same += is_same;
		if (same && (!is_same || !text[n])) {
			strbuf_addf(out, is_same ? "~%zu" : "~%zu ", same);
			same = 0;
		}
		if (!is_same && *text == '~')
			strbuf_addch(out, '~');
		if (!is_same)
			strbuf_add(out, text, n + (text[n] != 0));
		text += n;
		pattern += m + (pattern[m] != 0);
		if (!*text)
			return;
	}
}

/* ---- reading ---- */

static size_t digest_source(struct log_digest *d, const struct merged_line *line)
{
	char *second = line->is_second_instance ? xasprintf("%s #2", line->source) : NULL;
	const char *name = second ? second : line->source;
	size_t number = d->sources.len;

	while (number && strcmp(d->sources.items[number - 1], name) != 0)
		number--;
	if (!number)
		text_list_add(&d->sources, name);
	free(second);
	return number ? number : d->sources.len;
}

/* Valid until the next call. NULL: there are too many. */
static struct line_kind *digest_kind(struct log_digest *d, const struct merged_line *line)
{
	uint64_t shape = log_line_shape(line->text);
	size_t source = digest_source(d, line),
	       *bucket = &d->buckets[shape % LOG_BUCKETS];

	for (size_t n = *bucket; n; n = d->kinds[n - 1].next_in_bucket)
		if (d->kinds[n - 1].shape == shape && d->kinds[n - 1].source == source)
			return &d->kinds[n - 1];
	/* A source whose lines all differ must not make the search longer and longer. */
	if (d->n_kinds >= (size_t)LOG_BUCKETS * 16)
		return NULL;
	*GROW(d->kinds,
	      d->n_kinds) = (struct line_kind){.shape = shape,
					       .source = source,
					       .next_in_bucket = *bucket,
					       .is_of_node = line->origin == LOG_OF_NODE};
	*bucket = d->n_kinds;
	return &d->kinds[d->n_kinds - 1];
}

static size_t digest_step(const struct log_digest *d, int64_t at_ns)
{
	return (size_t)ns_min(at_ns / d->step_ns - d->from_ns / d->step_ns,
			      LOG_STEPS - 1);
}

static void digest_omit(struct log_digest *d, int64_t at_ns)
{
	struct omitted_lines *o = &d->omitted[digest_step(d, at_ns)];

	if (!o->count++)
		o->when = (struct span){at_ns, at_ns};
	o->when = (struct span){ns_min(o->when.from_ns, at_ns),
				ns_max(o->when.to_ns, at_ns)};
}

static unsigned binary_digits(size_t n)
{
	unsigned digits = 0;

	for (; n; n /= 2)
		digits++;
	return digits;
}

static bool digest_hold(struct log_digest *d, struct line_kind *k,
			const struct merged_line *line)
{
	size_t step = digest_step(d, line->at_ns);
	struct digest_line *l;

	if (!k->steps)
		k->level = line_level_of(line->text);
	if (!k->steps || k->step != step) {
		k->step = step;
		k->steps++;
		k->lines_in_step = 0;
	}
	if (k->lines_in_step == LOG_STEP_LINES)
		return false;
	l = GROW(d->lines, d->len);
	*l = (struct digest_line){.at_ns = line->at_ns,
				  .kind = (size_t)(k - d->kinds) + 1,
				  .rank = 2 * binary_digits(k->lines_in_step++) +
					  binary_digits(k->steps)};
	held_line_append(l, line->text);
	return true;
}

static bool digest_take_detail(struct log_digest *d, const struct merged_line *line)
{
	struct digest_line *l = d->is_head_held ? &d->lines[d->len - 1] : NULL;
	const char *text = line->text;

	if ((*text != '\t' && strncmp(text, "  ", 2) != 0) ||
	    line->source != d->head.source || line->at_ns < d->head.at_ns ||
	    line->at_ns - LOG_DETAIL_NS > d->head.at_ns)
		return false;
	if (l && l->details++ < LOG_DETAIL_LINES) {
		strbuf_addstr(&l->text, *text == '\t' ? " \n    " : " \n");
		held_line_append(l, text + (*text == '\t'));
	}
	return true;
}

static bool digest_take(void *arg, const struct merged_line *line)
{
	struct log_digest *d = arg;
	struct line_kind *k;

	d->bytes += strlen(line->text);
	if (digest_take_detail(d, line))
		return false;
	d->head = (struct merged_line){.at_ns = line->at_ns, .source = line->source};
	k = digest_kind(d, line);
	if (k && line->at_ns < d->fault_ns)
		k->is_before_fault = true;
	d->is_head_held = k && line->at_ns >= d->from_ns && digest_hold(d, k, line);
	if (!d->is_head_held && line->at_ns >= d->from_ns)
		digest_omit(d, line->at_ns);
	return false;
}

/* ---- writing ---- */

/* No source had such a line before the first fault. */
static bool digest_kind_is_new(const struct log_digest *d, const struct line_kind *k)
{
	for (size_t n = d->buckets[k->shape % LOG_BUCKETS]; n;
	     n = d->kinds[n - 1].next_in_bucket)
		if (d->kinds[n - 1].shape == k->shape && d->kinds[n - 1].is_before_fault)
			return false;
	return true;
}

/* Returns the highest rank. */
static unsigned digest_rank_lines(struct log_digest *d)
{
	unsigned most = 0;

	for (size_t i = 0; i < d->len; i++) {
		struct digest_line *l = &d->lines[i];
		const struct line_kind *k = &d->kinds[l->kind - 1];

		l->rank += (k->level ? 0U : 4U) + (k->is_of_node ? 4U : 0U) +
			   (k->is_before_fault ? 2U : 0U);
		most = l->rank > most ? l->rank : most;
	}
	return most;
}

static void digest_write_line(struct log_digest *d, struct digest_line *l,
			      struct strbuf *kinds, struct strbuf *lines)
{
	struct line_kind *k = &d->kinds[l->kind - 1];
	struct strbuf difference = STRBUF_INIT;

	if (l->details > LOG_DETAIL_LINES)
		strbuf_addf(&l->text, " \n    … +%zu", l->details - LOG_DETAIL_LINES);
	if (!k->pattern) {
		k->pattern = strbuf_text(&l->text);
		k->number_on_page = ++d->n_kinds_on_page;
		data_write(kinds, ",\n[\"%s\",%d,%d,%d,\"%s\"]",
			   d->sources.items[k->source - 1], k->is_of_node, (int)k->level,
			   digest_kind_is_new(d, k), k->pattern);
	}
	line_add_difference(&difference, strbuf_text(&l->text), k->pattern);
	data_write(lines, ",\n[%lld,%zu,%zu,\"%s\"]", data_ms(d->p, l->at_ns),
		   (size_t)(l - d->lines), k->number_on_page - 1,
		   strbuf_text(&difference));
	strbuf_release(&difference);
}

static void digest_write_lines(struct log_digest *d)
{
	struct strbuf kinds = STRBUF_INIT, lines = STRBUF_INIT;
	size_t room = data_room(d->p, LOGS_KIB);
	unsigned most = digest_rank_lines(d);

	for (unsigned rank = 0; rank <= most; rank++)
		for (size_t i = 0; i < d->len; i++) {
			if (d->lines[i].rank != rank)
				continue;
			if (kinds.len + lines.len < room)
				digest_write_line(d, &d->lines[i], &kinds, &lines);
			else
				digest_omit(d, d->lines[i].at_ns);
		}
	data_write_list(d->p, "kinds", &kinds);
	data_write_list(d->p, "lines", &lines);
}

static void digest_write_missing(const struct log_digest *d,
				 const struct text_list *damaged)
{
	struct strbuf omitted = STRBUF_INIT, unread = STRBUF_INIT;

	for (const struct omitted_lines *o = d->omitted; o < d->omitted + LOG_STEPS; o++)
		if (o->count)
			data_write(&omitted, ",[%lld,%lld,%zu]",
				   data_ms(d->p, o->when.from_ns),
				   data_ms(d->p, o->when.to_ns), o->count);
	for (size_t i = 0; i < damaged->len; i++)
		data_write(&unread, ",\"%s\"", damaged->items[i]);
	data_write_list(d->p, "omitted", &omitted);
	data_write_list(d->p, "unread", &unread);
}

size_t inspector_write_logs(const struct page *p)
{
	const struct findings *f = p->f;
	struct log_digest d = {
		.p = p,
		.from_ns = f->begin_ns - INSPECTOR_LEAD_NS,
		.fault_ns = f->first_fault_ns,
		.step_ns = ns_max(NS_PER_S, (f->end_ns - f->begin_ns) / (LOG_STEPS - 10)),
		.buckets = xcalloc(LOG_BUCKETS, sizeof(size_t))};
	struct merged_logs read;

	read = merged_logs_read(f->run, digest_take, &d);
	digest_write_lines(&d);
	digest_write_missing(&d, &read.damaged);
	merged_logs_release(&read);
	for (size_t i = 0; i < d.len; i++)
		strbuf_release(&d.lines[i].text);
	text_list_release(&d.sources);
	free(d.lines);
	free(d.kinds);
	free(d.buckets);
	return d.bytes;
}
