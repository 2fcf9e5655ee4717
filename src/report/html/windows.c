/* windows.c - the table of all outages, with the evidence for the longest ones. */
#include "report/html/evidence.h"
#include "report/html/html.h"
#include "report/sections/sentences.h"

#include "base/mem.h"

#include <inttypes.h>

enum {
	WINDOWS_SHOWN = 60 /* of a workload */,
	ROWS_OPEN = 8 /* more of them are folded */
};

static void window_add_row(const struct page *p, struct table *t, const struct window *w)
{
	struct message part = findings_target(p->f, w->workload, w->partition);
	struct message cause = sentence_cause(p->f, w);

	TABLE_ADD(t, page_message(p, &part),
		  w->unstarted ? W(p, BEFORE_BEGIN) : WHEN(p, w->outage.from_ns),
		  w->outage.open ? W(p, OPEN_END) : WHEN(p, w->outage.to_ns),
		  WINDOW_LENGTH_TEXT(w), COUNT_TEXT(w->records), COUNT_TEXT(w->unserved),
		  reason_name_in(w->why.reason, p->t->lang), page_message(p, &cause));
	message_release(&cause);
	message_release(&part);
}

static void windows_write_table(const struct page *p, size_t i, const char *name)
{
	const struct workload_finding *w = &p->f->workloads[i];
	struct table t = {.align = "lrrrrrll"};

	TABLE_ADD(&t, W(p, PART), W(p, FROM), W(p, TO), W(p, LENGTH), W(p, RECORDS),
		  W(p, NEVER_SERVED), W(p, REASON), W(p, CAUSE));
	for (size_t k = 0; k < w->n_windows && k < WINDOWS_SHOWN; k++)
		window_add_row(p, &t, &w->windows[k]);
	html_write(p, "<details class=\"rows\"%s><summary>%s: %zu</summary>\n",
		   w->n_windows > ROWS_OPEN ? "" : " open", W(p, ALL_WINDOWS),
		   w->n_windows);
	table_write(p, &t, name, true);
	html_write_left_out(p, w->n_windows, WINDOWS_SHOWN);
	html_write(p, "</details>\n");
}

static void windows_write_evidence(const struct page *p, size_t i,
				   const struct node_log_line *lines, size_t n_lines)
{
	struct outage_groups all = outage_groups_of_workload(p->f, i);

	for (size_t k = 0; k < all.len; k++)
		if (all.at[k].rank < OUTAGE_GROUPS_SHOWN)
			outage_group_write(p, &all.at[k], lines, n_lines);
	html_write_left_out(p, all.len, OUTAGE_GROUPS_SHOWN);
	outage_groups_release(&all);
}

static void windows_write_workload(const struct page *p, size_t i,
				   const struct node_log_line *lines, size_t n_lines)
{
	const struct workload_finding *w = &p->f->workloads[i];
	const char *none = w->perf             ? page_phrase(p, MSG_STATE_UNSCHEDULED)
			   : !w->measurable    ? W(p, NOT_MEASURED)
			   : w->n_windows == 0 ? W(p, NONE)
					       : NULL;
	char *name = page_workload(p, i);

	if (none) {
		html_write(p, "<p><b>%s</b>: %s</p>\n", name, none);
	} else {
		windows_write_evidence(p, i, lines, n_lines);
		windows_write_table(p, i, name);
	}
	free(name);
}

static void windows_write_reasons(const struct page *p)
{
	bool named[REASON_COUNT] = {false};

	for (size_t i = 0; i < p->plan->n_workloads; i++)
		for (size_t k = 0; k < p->f->workloads[i].n_windows; k++)
			named[p->f->workloads[i].windows[k].why.reason] = true;
	html_write(p, "<dl class=\"terms\">");
	for (unsigned r = 0; r < REASON_COUNT; r++)
		if (named[r])
			html_write(p, "<div><dt>%s</dt><dd>%s</dd></div>",
				   reason_name_in((enum reason)r, p->t->lang),
				   reason_meaning_in((enum reason)r, p->t->lang));
	html_write(p, "</dl>\n");
}

/* Log lines around the outages. If a log cannot be read, the page has a warning. */
static void windows_read_log_lines(const struct page *p, struct node_log_line **out,
				   size_t *out_len)
{
	int64_t from = INT64_MAX, to = INT64_MIN;
	struct err e = {0};

	*out = NULL;
	*out_len = 0;
	for (size_t i = 0; i < p->plan->n_workloads; i++)
		for (size_t k = 0; k < p->f->workloads[i].n_windows; k++) {
			const struct window *w = &p->f->workloads[i].windows[k];

			from = w->outage.from_ns < from ? w->outage.from_ns : from;
			to = w->outage.to_ns > to ? w->outage.to_ns : to;
		}
	if (from > to || !p->f->run->dir)
		return;
	if (run_log_lines(p->f->run, from - NS_PER_S, to + NS_PER_S, out, out_len, &e) <
	    0)
		element(p, "p", "warn", e.msg);
}

void section_windows(const struct page *p)
{
	struct node_log_line *lines;
	size_t n;

	section_begin(p, "windows", W(p, WINDOWS));
	element(p, "p", "help", W(p, WINDOWS_HELP));
	windows_read_log_lines(p, &lines, &n);
	for (size_t i = 0; i < p->plan->n_workloads; i++)
		windows_write_workload(p, i, lines, n);
	run_log_lines_free(lines, n);
	windows_write_reasons(p);
	section_end(p);
}
