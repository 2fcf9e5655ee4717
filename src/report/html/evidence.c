#include "report/html/evidence.h"
#include "report/sections/cluster_story.h"
#include "report/sections/workload_story.h"

#include "base/format.h"
#include "base/mem.h"
#include "messages/labels.h"
#include "model/kafka/kafka_error.h"

#include <inttypes.h>

enum { LINES_BEGIN = 8, LINES_END = 4, LINE_BYTES = 300, EVIDENCE_SHOWN = 8 };

char *outage_group_anchor(char *buf, size_t cap, const struct page *p,
			  const struct outage_group *x)
{
	(void)snprintf(buf, cap, "r%zu-w%zu-%zu", p->number, x->windows[0]->workload,
		       x->rank);
	return buf;
}

/* "checkout (produce)". Caller frees. */
static char *page_workload(const struct page *p, size_t workload)
{
	return xasprintf("%s (%s)", p->plan->workloads[workload].name,
			 operation_name(p->f->workloads[workload].operation));
}

/* Start and end of an outage are intervals. */
static void evidence_write_instant(const struct page *p, int64_t from_ns, int64_t to_ns)
{
	if (from_ns == to_ns)
		html_write(p, "%s", WHEN(p, from_ns));
	else
		html_write(p, "%s %s %s %s", W(p, BETWEEN), WHEN(p, from_ns), W(p, AND),
			   WHEN(p, to_ns));
}

static void evidence_write_bounds(const struct page *p, const struct window *w)
{
	html_write(p, "<dt>%s</dt><dd>", W(p, LAST_GOOD));
	if (w->unstarted)
		html_write(p, "%s", W(p, BEFORE_BEGIN));
	else
		evidence_write_instant(p, w->outage.from_ns, w->outage.from_latest_ns);
	html_write(p, "</dd>\n<dt>%s</dt><dd>", W(p, FIRST_GOOD));
	if (w->outage.open)
		html_write(p, "%s", W(p, OPEN_END));
	else
		evidence_write_instant(p, w->outage.to_earliest_ns, w->outage.to_ns);
	if (w->widened)
		html_write(p, " (%s)", W(p, WIDENED));
	html_write(p, "</dd>\n");
}

enum { PARTS_NAMED = 12 };

static void evidence_write_affected(const struct page *p, const struct outage_group *x)
{
	struct outage_sum sum = outage_group_sum(x);
	struct message targets = sentence_targets(p->f, &sum, PARTS_NAMED);

	html_write(p, "<dt>%s</dt><dd>%s</dd>\n", W(p, PARTS_OUT),
		   page_message(p, &targets));
	html_write(p, "<dt>%s</dt><dd>%" PRIu64 ", %s: %" PRIu64 "</dd>\n", W(p, RECORDS),
		   sum.records, W(p, NEVER_SERVED), sum.unserved);
	message_release(&targets);
	ids_release(&sum.targets);
}

static void evidence_write_errors(const struct page *p, const struct window *w)
{
	html_write(p, "<dt>%s</dt><dd>%s", W(p, ERRORS),
		   w->errors[0].count ? "" : W(p, NONE));
	for (size_t i = 0; i < WINDOW_ERRORS && w->errors[i].count; i++) {
		struct message meaning = error_meaning(&p->plan->workloads[w->workload],
						       w->errors[i].code);

		html_write(p, i ? "<br>" : "");
		html_write(p, "<code>%s</code> × %" PRIu64 " <small>%s</small>",
			   kafka_error_name(w->errors[i].code), w->errors[i].count,
			   page_message(p, &meaning));
		message_release(&meaning);
	}
	if (w->other_errors)
		html_write(p, "<br>+ %" PRIu64, w->other_errors);
	html_write(p, "</dd>\n");
}

static void evidence_write_cause(const struct page *p, const struct window *w)
{
	struct message cause = sentence_cause(p->f, w);

	html_write(p, "<dt>%s</dt><dd>%s</dd>\n", W(p, CAUSE), page_message(p, &cause));
	message_release(&cause);
}

/* The reasons' shares of the window, as bars and in figures. */
static void evidence_write_reasons(const struct page *p, const struct window *w)
{
	int64_t all = outage_length_ns(&w->outage);

	html_write(p, "<dt>%s</dt><dd>", W(p, SHARES));
	for (unsigned r = 0; r < REASON_COUNT; r++)
		if (w->why.ns[r] > 0 && all > 0)
			html_write(
				p,
				"<span class=\"share\"><i style=\"width:%.1f%%\"></i></span> %s: %s<br>",
				100.0 * (double)w->why.ns[r] / (double)all,
				reason_name_in((enum reason)r, p->t->lang),
				FIGURE(p, "%s", DURATION_TEXT(w->why.ns[r])));
	html_write(p, "</dd>\n");
}

static void evidence_write_observed(const struct page *p, const struct window *w)
{
	if (!w->why.n_evidence)
		return;
	html_write(p, "<dt>%s</dt><dd>", W(p, SEEN));
	for (size_t i = 0; i < w->why.n_evidence && i < EVIDENCE_SHOWN; i++) {
		html_write(p, i ? "<br>" : "");
		html_write(p, "%s", page_message(p, &w->why.evidence[i]));
	}
	html_write(p, "</dd>\n");
}

/* ---- the cluster meanwhile ---- */

static bool window_overlaps(int64_t from_ns, int64_t to_ns, const struct window *w)
{
	return from_ns < w->outage.to_ns && to_ns > w->outage.from_ns;
}

static void evidence_write_controllers(const struct page *p, const struct window *w)
{
	struct message m = sentence_controllers(
		p->f, (struct span){w->outage.from_ns, w->outage.to_ns});

	html_write(p, "%s",
		   m.en ? page_message(p, &m) : page_phrase(p, MSG_STATE_NOT_OBSERVED));
	message_release(&m);
}

static void evidence_write_nodes(const struct page *p, const struct window *w)
{
	const struct topology *t = &p->f->run->header.topology;

	for (size_t i = 0; i < p->f->n_node_spans; i++) {
		const struct node_span *s = &p->f->node_spans[i];

		if (s->state == NODE_UP || !window_overlaps(s->from_ns, s->to_ns, w))
			continue;
		html_write(p, "<br>%s: %s %s .. %s", t->nodes[s->node].name,
			   label_in(node_state_name(s->state), p->t->lang),
			   WHEN(p, s->from_ns), WHEN(p, s->to_ns));
		if (s->by)
			html_write(p, " (%s)", s->by);
	}
}

static void evidence_write_isr(const struct page *p, const struct window *w)
{
	size_t topic = p->f->workloads[w->workload].topic;
	const struct topic_finding *t;
	int least = -1;

	if (topic >= p->plan->n_topics)
		return;
	t = &p->f->topics[topic];
	for (size_t i = 0; i < t->n_steps; i++) {
		int64_t to = i + 1 < t->n_steps ? t->steps[i + 1].at_ns : p->f->end_ns;

		if (window_overlaps(t->steps[i].at_ns, to, w) &&
		    (least < 0 || t->steps[i].min_isr < least))
			least = t->steps[i].min_isr;
	}
	if (least >= 0)
		html_write(p, "<br>%s (%s): %d", page_phrase(p, MSG_ROW_ISR),
			   p->plan->topics[topic].name, least);
}

/* ---- log lines ---- */

/* Lines that help to explain an outage: warnings, errors, and changes of leaders. */
static bool log_text_is_relevant(const char *line)
{
	static const char *const needles[] = {" WARN ",
					      " ERROR ",
					      " FATAL ",
					      "Completed transition",
					      "Fencing",
					      "Shrinking ISR",
					      "Expanding ISR",
					      "unfenced",
					      "active controller",
					      "shutdown",
					      "started"};

	/* Settings and stack traces, which begin otherwise, are many and of little use. */
	for (size_t i = 0; i < ARRAY_LEN(needles) && *line == '['; i++)
		if (strstr(line, needles[i]))
			return true;
	return false;
}

static void evidence_write_log_line(const struct page *p, const struct node_log_line *l)
{
	size_t n = strlen(l->text);
	char *text;

	/* Not within a character: its first byte is not 10xxxxxx. */
	if (n > LINE_BYTES)
		for (n = LINE_BYTES; n > 0 && ((unsigned char)l->text[n] & 0xc0) == 0x80;
		     n--)
			;
	text = xstrndup(l->text, n);
	html_write(p, "%s %s %s%s\n", WHEN(p, l->at_ns), page_node(p, l->node), text,
		   l->text[n] ? " …" : "");
	free(text);
}

/* The first line at or after an instant. */
static size_t log_lines_find_first(const struct node_log_line *lines, size_t n,
				   int64_t at_ns)
{
	size_t low = 0, high = n;

	while (low < high) {
		size_t middle = (low + high) / 2;

		if (lines[middle].at_ns < at_ns)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* At most `most` of them; returns how many more there are. */
static size_t evidence_write_log_span(const struct page *p,
				      const struct node_log_line *lines, size_t n,
				      struct span of, size_t most)
{
	size_t shown = 0, more = 0;

	for (size_t i = log_lines_find_first(lines, n, of.from_ns);
	     i < n && lines[i].at_ns <= of.to_ns; i++) {
		if (!log_text_is_relevant(lines[i].text))
			continue;
		if (shown < most) {
			evidence_write_log_line(p, &lines[i]);
			shown++;
		} else {
			more++;
		}
	}
	return more;
}

static void evidence_write_log(const struct page *p, const struct outage_group *x,
			       const struct node_log_line *lines, size_t n)
{
	const struct window *w = x->windows[0];
	int64_t middle = w->outage.from_ns + (w->outage.to_ns - w->outage.from_ns) / 2;
	struct span begin = {w->outage.from_ns - NS_PER_S / 2,
			     w->outage.from_latest_ns + 2 * NS_PER_S};
	struct span end = {w->outage.to_earliest_ns - NS_PER_S, w->outage.to_ns};
	size_t more;

	if (n == 0)
		return;
	if (begin.to_ns > middle)
		begin.to_ns = middle;
	if (end.from_ns <= begin.to_ns)
		end.from_ns = begin.to_ns + 1;
	html_write(p, "<p class=\"what\">%s</p><pre tabindex=\"0\">", W(p, LOG_LINES));
	more = evidence_write_log_span(p, lines, n, begin, LINES_BEGIN);
	more += evidence_write_log_span(p, lines, n, end, LINES_END);
	if (more)
		html_write(p, "(+ %zu %s: logs/)", more, W(p, LINES_LEFT_OUT));
	html_write(p, "</pre>\n");
}

/* ---- all of it ---- */

void outage_group_write(const struct page *p, const struct outage_group *x,
			const struct node_log_line *lines, size_t n_lines)
{
	const struct window *w = x->windows[0];
	char *name = page_workload(p, w->workload);

	html_write(
		p,
		"<details class=\"evidence\"><summary><b>%s</b> %s .. %s · %s · %s</summary>\n"
		"<div id=\"%s\"><dl>\n",
		name,
		w->unstarted ? W(p, BEFORE_BEGIN) : WHEN(p, outage_start_ns(&w->outage)),
		w->outage.open ? W(p, OPEN_END) : WHEN(p, outage_end_ns(&w->outage)),
		FIGURE(p, "%s", WINDOW_LENGTH_TEXT(w)),
		reason_name_in(w->why.reason, p->t->lang), OUTAGE_GROUP_ANCHOR(p, x));
	free(name);
	evidence_write_bounds(p, w);
	evidence_write_affected(p, x);
	evidence_write_errors(p, w);
	evidence_write_cause(p, w);
	evidence_write_reasons(p, w);
	evidence_write_observed(p, w);
	html_write(p, "<dt>%s</dt><dd>", W(p, CLUSTER_THEN));
	evidence_write_controllers(p, w);
	evidence_write_isr(p, w);
	evidence_write_nodes(p, w);
	html_write(p, "</dd>\n</dl>\n");
	evidence_write_log(p, x, lines, n_lines);
	html_write(p, "</div></details>\n");
}
