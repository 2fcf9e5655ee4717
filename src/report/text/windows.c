/* windows.c - the section of the text report on outages. */
#include "report/text/text.h"

#include "base/format.h"
#include "base/mem.h"
#include "report/sections/workload_story.h"

#include <inttypes.h>

static void window_cause(const struct text *t, const struct window *w, struct strbuf *out)
{
	struct message cause = sentence_cause(t->f, w);

	strbuf_addstr(out, cause.en);
	message_release(&cause);
}

/* "12 records, 3 never served" */
static void window_records(const struct text *t, const struct window *w, uint64_t records,
			   uint64_t unserved, struct strbuf *out)
{
	strbuf_addf(out, "%" PRIu64 " %s%s", records,
		    t->plan->workloads[w->workload].kind == WORKLOAD_REQUEST ? "question"
									     : "record",
		    records == 1 ? "" : "s");
	if (unserved)
		strbuf_addf(out, ", %" PRIu64 " never served", unserved);
}

/* Successive outages with the same reason have the same evidence, which is printed once. */
static void window_reason(const struct window *w, const struct window *before,
			  struct strbuf *out)
{
	if (w->why.n_evidence && !(before && windows_share_reason(w, before)))
		strbuf_addf(out, "\n%s", w->why.evidence[0].en);
}

static void text_add_window_row(const struct text *t, struct table *table,
				const struct window *w, const struct window *before)
{
	struct strbuf b = STRBUF_INIT;
	char *part = findings_target_name(t->f, w->workload, w->partition);

	if (operation_targets(w->operation) == TARGETS_PARTITIONS)
		table_add(table, "partition %d", w->partition);
	else
		TABLE_ADD(table, part);
	free(part);
	window_records(t, w, w->records, w->unserved, &b);
	strbuf_addf(&b, "\n%s; ", reason_name(w->why.reason));
	window_cause(t, w, &b);
	window_errors("; ", w->errors, w->other_errors, &b);
	window_reason(w, before, &b);
	TABLE_ADD(table, w->unstarted ? "before" : WHEN(t, w->outage.from_ns), "..",
		  w->outage.open ? "the end" : WHEN(t, w->outage.to_ns),
		  WINDOW_LENGTH_TEXT(w), strbuf_text(&b));
	strbuf_release(&b);
}

enum { WINDOWS_SHOWN = 12 }; /* per workload; results.json has all of them */

/* "partitions 1, 2, 7 to 9". */
static void alike_parts(const int32_t *part, size_t n, struct strbuf *out)
{
	strbuf_addstr(out, "\npartitions");
	for (size_t i = 0, end; i < n; i = end) {
		for (end = i + 1; end < n && part[end] <= part[end - 1] + 1; end++)
			;
		strbuf_addf(out, "%s%" PRId32, i ? ", " : " ", part[i]);
		if (part[end - 1] != part[i])
			strbuf_addf(out, " to %" PRId32, part[end - 1]);
	}
}

/* The windows of many partitions as one row; its length is that of the longest. */
static void alike_row(const struct text *t, struct table *table,
		      const struct outage_group *g, const struct window *before)
{
	struct outage_sum sum = outage_group_sum(g);
	const struct window *w = sum.longest;
	struct strbuf b = STRBUF_INIT;

	window_records(t, w, sum.records, sum.unserved, &b);
	strbuf_addf(&b, "; the longest one's length\n%s; ", reason_name(w->why.reason));
	window_cause(t, sum.longest, &b);
	window_reason(w, before, &b);
	alike_parts(sum.targets.id, sum.targets.len, &b);
	ids_release(&sum.targets);
	table_add(table, "%zu windows", sum.n);
	TABLE_ADD(table,
		  sum.first->unstarted ? "before" : WHEN(t, sum.first->outage.from_ns),
		  "..",
		  sum.last->outage.open ? "the end" : WHEN(t, sum.last->outage.to_ns),
		  WINDOW_LENGTH_TEXT(sum.longest), strbuf_text(&b));
	strbuf_release(&b);
}

/* A row each; if many partitions had many windows, a row for each group. Returns how many windows have a row. */
static size_t window_rows(const struct text *t, size_t workload, struct table *table)
{
	const struct workload_finding *w = &t->f->workloads[workload];
	struct outage_groups groups;
	size_t n_shown = 0;

	if (w->n_windows <= WINDOWS_SHOWN || w->n_partitions <= WINDOWS_SHOWN ||
	    operation_targets(w->operation) != TARGETS_PARTITIONS) {
		for (; n_shown < w->n_windows && n_shown < WINDOWS_SHOWN; n_shown++)
			text_add_window_row(t, table, &w->windows[n_shown],
					    n_shown ? &w->windows[n_shown - 1] : NULL);
		return n_shown;
	}
	groups = outage_groups_of_workload(t->f, workload);
	for (size_t i = 0; i < groups.len && i < WINDOWS_SHOWN; i++) {
		const struct outage_group *g = &groups.at[i];
		const struct window *before = i ? g[-1].windows[0] : NULL;

		if (g->len > 1)
			alike_row(t, table, g, before);
		else
			text_add_window_row(t, table, g->windows[0], before);
		n_shown += g->len;
	}
	outage_groups_release(&groups);
	return n_shown;
}

static void workload_windows(const struct text *t, size_t i)
{
	const struct workload_finding *w = &t->f->workloads[i];
	const struct workload_plan *plan = &t->plan->workloads[i];
	const char *none =
		!w->measurable ? ": not measured, because acks=0 has no acknowledgements"
		: w->n_windows == 0 ? ": none"
				    : "";
	struct table table = {.align = "lrlrll", .hang = INDENT + 4};
	size_t n_shown;

	TEXT_PARAGRAPH(t, "%s %s%s%s%s%s", operation_name(w->operation), plan->name,
		       plan->topic[0] ? " (" : "", plan->topic, plan->topic[0] ? ")" : "",
		       none);
	n_shown = window_rows(t, i, &table);
	text_table_of(t, &table, n_shown, w->n_windows);
}

static bool text_windows_have_reason(const struct text *t, enum reason r)
{
	for (size_t i = 0; i < t->plan->n_workloads; i++)
		for (size_t k = 0; k < t->f->workloads[i].n_windows; k++)
			if (t->f->workloads[i].windows[k].why.reason == r)
				return true;
	return false;
}

/* What the reasons mean that some window has. */
static void reasons_explained(const struct text *t)
{
	struct table table = {.align = "ll"};

	for (unsigned r = 0; r < REASON_COUNT; r++) {
		if (!text_windows_have_reason(t, (enum reason)r))
			continue;
		TABLE_ADD(&table, reason_name((enum reason)r),
			  reason_meaning((enum reason)r));
	}
	tree_add_table(t->tree, &table);
}

void text_windows(const struct text *t)
{
	if (!text_any_has_due_times(t))
		return;
	text_heading(t, "windows", "partition unavailable: last success .. next success");
	for (size_t i = 0; i < t->plan->n_workloads; i++)
		if (!t->f->workloads[i].perf)
			workload_windows(t, i);
	reasons_explained(t);
	tree_close(t->tree);
}
