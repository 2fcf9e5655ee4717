#include "runner/analyse/cluster/log_warnings.h"

#include "base/mem.h"
#include "model/kafka/log_format.h"
#include "model/plan/probe_topic.h"
#include "runner/record/merged_logs.h"

enum { WARNING_SHAPES_MOST = 2000, WARNING_CHARS = 300, WARNING_EXCEPTION_CHARS = 160 };

struct warning_search {
	const struct findings *f;
	struct log_warnings out;
	/* the warning that the previous line belongs to, or NULL */
	struct log_warning *quoted;
};

/* NULL: there are too many. */
static struct log_warning *warning_of_shape(struct log_warnings *all, uint64_t shape)
{
	for (size_t i = 0; i < all->len; i++)
		if (all->at[i].shape == shape)
			return &all->at[i];
	if (all->len == WARNING_SHAPES_MOST)
		return NULL;
	*GROW(all->at, all->len) = (struct log_warning){.shape = shape, .is_new = true};
	return &all->at[all->len - 1];
}

static void warning_count(struct warning_search *s, struct log_warning *w,
			  const struct merged_line *line)
{
	const char *time_end = line->text + strspn(line->text, "[0123456789-:,. ");

	if (!w->count || line->at_ns < w->first_ns) {
		free(w->text);
		w->text = log_line_shown(strncmp(time_end, "] ", 2) == 0 ? time_end + 2
									 : line->text,
					 WARNING_CHARS);
		w->first_ns = line->at_ns;
		s->quoted = w;
	}
	w->count++;
	w->last_ns = ns_max(w->last_ns, line->at_ns);
	if (!text_list_has(&w->nodes, line->source))
		text_list_add(&w->nodes, line->source);
}

static void warning_add_exception(struct log_warning *w, const char *line)
{
	char *shown = log_line_shown(line, WARNING_EXCEPTION_CHARS);
	char *both = xasprintf("%s %s", w->text, shown);

	free(shown);
	free(w->text);
	w->text = both;
}

static bool warning_search_line(void *arg, const struct merged_line *line)
{
	struct warning_search *s = arg;
	struct log_warning *w = s->quoted;

	s->quoted = NULL;
	if (line->origin != LOG_OF_NODE || line->at_ns > s->f->end_ns ||
	    strchr(" \t", *line->text))
		return false;
	if (w && log_line_is_exception(line->text))
		warning_add_exception(w, line->text);
	if (log_line_level(line->text) < LINE_IS_WARNING ||
	    log_line_is_explained(line->text) || strstr(line->text, PROBE_TOPIC_PREFIX))
		return false;
	w = warning_of_shape(&s->out, log_line_shape(line->text));
	if (w && line->at_ns < s->f->first_fault_ns)
		w->is_new = false;
	if (w && line->at_ns >= s->f->begin_ns)
		warning_count(s, w, line);
	return false;
}

static int warnings_compare(const void *left, const void *right)
{
	const struct log_warning *a = left, *b = right;

	if (a->is_new != b->is_new)
		return a->is_new ? -1 : 1;
	if (a->count != b->count)
		return a->count < b->count ? -1 : 1;
	if (a->first_ns != b->first_ns)
		return a->first_ns < b->first_ns ? -1 : 1;
	return (a->shape > b->shape) - (a->shape < b->shape);
}

struct log_warnings log_warnings_find(const struct findings *f)
{
	struct warning_search s = {.f = f};
	struct merged_logs none;
	size_t n = 0;

	none = merged_logs_read(f->run, warning_search_line, &s);
	merged_logs_release(&none);
	for (size_t i = 0; i < s.out.len; i++)
		if (s.out.at[i].count)
			s.out.at[n++] = s.out.at[i];
	s.out.len = n;
	if (n)
		qsort(s.out.at, n, sizeof(*s.out.at), warnings_compare);
	return s.out;
}

void log_warnings_release(struct log_warnings *all)
{
	for (size_t i = 0; i < all->len; i++) {
		text_list_release(&all->at[i].nodes);
		free(all->at[i].text);
	}
	free(all->at);
	*all = (struct log_warnings){0};
}
