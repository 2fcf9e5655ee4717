#include "runner/report/html/evidence.h"
#include "runner/report/sections/cluster_story.h"
#include "runner/report/sections/outage_story.h"
#include "runner/report/sections/workload_story.h"
#include "runner/report/timeline/timeline_rows.h"

#include "base/format.h"
#include "base/mem.h"
#include "model/kafka/kafka_error.h"

#include <inttypes.h>

enum { EVIDENCE_SHOWN = 8 };

char *outage_group_anchor(char *buf, size_t cap, const struct page *p,
			  const struct outage_group *x)
{
	(void)snprintf(buf, cap, "r%zu-w%zu-%zu", p->number, x->windows[0]->workload,
		       x->rank);
	return buf;
}

static bool outage_group_has(const struct outage_group *x, struct span outage)
{
	for (size_t i = 0; i < x->len; i++) {
		struct span s = outage_span(&x->windows[i]->outage);

		if (s.from_ns == outage.from_ns && s.to_ns == outage.to_ns)
			return true;
	}
	return false;
}

char *evidence_anchor_of(const struct page *p, struct span outage)
{
	char *anchor = NULL;

	for (size_t i = 0; !anchor && i < p->plan->n_workloads; i++) {
		struct outage_groups all;

		if (!workload_is_scheduled(&p->f->workloads[i]))
			continue;
		all = outage_groups_of_workload(p->f, i);
		for (size_t k = 0; !anchor && k < all.len; k++)
			if (all.at[k].rank < OUTAGE_GROUPS_SHOWN &&
			    outage_group_has(&all.at[k], outage))
				anchor = xstrdup(OUTAGE_GROUP_ANCHOR(p, &all.at[k]));
		outage_groups_release(&all);
	}
	return anchor;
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
		html_write(p, "<code>%s</code> × %" PRIu64 " <small>",
			   kafka_error_name(w->errors[i].code), w->errors[i].count);
		html_write_message(p, &meaning);
		html_write(p, "</small>");
	}
	if (w->other_errors)
		html_write(p, "<br>+ %" PRIu64, w->other_errors);
	html_write(p, "</dd>\n");
}

static void evidence_write_cause(const struct page *p, const struct window *w)
{
	struct message cause = sentence_cause(p->f, w);

	if (w->outage.action >= 0)
		html_write(p, "<dt>%s</dt><dd>%s</dd>\n", W(p, CAUSE),
			   page_message(p, &cause));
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
		html_write_message(p, &w->why.evidence[i]);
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
}

/* In the words of the timeline. */
static void evidence_write_node(const struct page *p, const struct window *w, size_t node)
{
	struct timeline_row r = timeline_row_make(p->f, ROW_NODE, node);

	for (const struct row_bar *b = r.bars; b < r.bars + r.len; b++)
		if (b->look != LOOK_FINE && b->look != LOOK_UNKNOWN &&
		    window_overlaps(b->from_ns, b->to_ns, w))
			html_write(p, "<br>%s .. %s %s %s", WHEN(p, b->from_ns),
				   WHEN(p, b->to_ns), r.name, page_message(p, &b->text));
	timeline_row_release(&r);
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

/* ---- all of it ---- */

/* A shorter outage is a pause: its parts are smaller than the errors of their times. */
static bool window_has_parts(const struct window *w)
{
	return !outage_is_pause(outage_length_ns(&w->outage));
}

/* "no quorum → no leader": a bar may lie in any of these stages. */
static struct message evidence_stages(const struct window *w)
{
	struct message all = MESSAGE_NONE;

	for (const struct outage_stage *s = w->why.stages;
	     s < w->why.stages + w->why.n_stages; s++)
		if (s == window_main_stage(w))
			message_append(&all, " → ", sentence_main_reason(w));
		else if (s->ns >= NS_PER_S)
			message_append(&all, " → ",
				       s->is_election ? MESSAGE_PLAIN(STAGE_ELECTION)
						      : sentence_reason(s->reason));
	return all.en ? all : sentence_main_reason(w);
}

/* The evidence for its longest outage, folded. */
static void outage_group_write(const struct page *p, const struct outage_group *x)
{
	const struct window *w = x->windows[0];
	struct message stages = evidence_stages(w);
	struct message why = window_has_parts(w) ? sentence_outage_causes(p->f, x, w)
						 : stages;
	char *name = page_workload(p, w->workload);

	html_write(
		p,
		"<details class=\"evidence\"><summary><b>%s</b> %s .. %s · %s · %s</summary>\n"
		"<div id=\"%s\"",
		name,
		w->unstarted ? W(p, BEFORE_BEGIN) : WHEN(p, outage_start_ns(&w->outage)),
		w->outage.open ? W(p, OPEN_END) : WHEN(p, outage_end_ns(&w->outage)),
		FIGURE(p, "%s", WINDOW_LENGTH_TEXT(p->f, w)), page_message(p, &stages),
		OUTAGE_GROUP_ANCHOR(p, x));
	html_write_time(p, span_within(outage_span(&w->outage),
				       (struct span){p->f->begin_ns, p->f->end_ns}));
	html_write(p, "><p class=\"reason\">");
	html_write_message(p, &why);
	html_write(p, "</p>\n<dl>\n");
	free(name);
	evidence_write_cause(p, w);
	evidence_write_affected(p, x);
	evidence_write_errors(p, w);
	if (window_has_parts(w)) {
		evidence_write_reasons(p, w);
		evidence_write_observed(p, w);
	}
	evidence_write_bounds(p, w);
	html_write(p, "<dt>%s</dt><dd>", W(p, CLUSTER_THEN));
	evidence_write_controllers(p, w);
	evidence_write_isr(p, w);
	for (size_t i = 0; i < timeline_rows_count(p->f, ROW_NODE); i++)
		evidence_write_node(p, w, i);
	html_write(p, "</dd>\n</dl>\n</div></details>\n");
}

void page_write_evidence(const struct page *p)
{
	for (size_t i = 0; i < p->plan->n_workloads; i++) {
		struct outage_groups all;

		if (!workload_is_scheduled(&p->f->workloads[i]))
			continue;
		all = outage_groups_of_workload(p->f, i);
		for (size_t k = 0; k < all.len; k++)
			if (all.at[k].rank < OUTAGE_GROUPS_SHOWN)
				outage_group_write(p, &all.at[k]);
		html_write_left_out(p, all.len, OUTAGE_GROUPS_SHOWN);
		outage_groups_release(&all);
	}
}
