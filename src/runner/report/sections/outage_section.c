/* outage_section.c - the outages of each workload, and what their reasons mean. */
#include "runner/report/sections/section_list.h"
#include "runner/report/sections/time_of_day.h"
#include "runner/report/sections/workload_story.h"

#include "base/format.h"

#include <inttypes.h>

/* A longer table is folded. */
enum { ROWS_OPEN = 8 };

/* "1, 2, 7 to 9" */
static struct message sentence_ranges(const struct ids *sorted)
{
	struct message_list all = {0};

	for (size_t i = 0, end; i < sorted->len; i = end) {
		struct message range = message_textf("%" PRId32, sorted->id[i]);

		for (end = i + 1;
		     end < sorted->len && sorted->id[end] <= sorted->id[end - 1] + 1;
		     end++)
			;
		if (sorted->id[end - 1] != sorted->id[i])
			range = MESSAGE(PAGE_RANGE, range,
					message_textf("%" PRId32, sorted->id[end - 1]));
		message_list_add(&all, range);
	}
	return message_list_join(&all, ", ");
}

/* Successive outages with the same reason have the same evidence, which is given once. */
static struct message outage_explanation(const struct findings *f,
					 const struct outage_sum *sum,
					 const struct window *before)
{
	const struct window *w = sum->longest;
	struct message m = sentence_reason(w->why.reason);
	struct message errors = sentence_errors(w->errors, w->other_errors);
	bool has_cause = w->outage.action >= 0 || w->why.reason == REASON_UNKNOWN;

	if (has_cause)
		message_append(&m, "\n", sentence_cause(f, w));
	if (errors.en && sum->n == 1)
		message_append(&m, has_cause ? "; " : "\n", errors);
	if (w->why.n_evidence && !(before && windows_share_reason(w, before)))
		message_append(&m, "\n", w->why.evidence[0]);
	if (topology_is_external(&f->run->header.topology) && !sum->first->unstarted)
		message_append(&m, "\n",
			       MESSAGE(BEGAN_AT_TIME,
				       sentence_time_of_day(
					       f, outage_start_ns(&sum->first->outage))));
	if (sum->n > 1)
		message_append(&m, "\n",
			       MESSAGE(PAGE_LONGEST_OF, sentence_ranges(&sum->targets)));
	return m;
}

static void outage_add_row(const struct report *r, struct table *t,
			   const struct outage_group *g, const struct window *before)
{
	struct outage_sum sum = outage_group_sum(g);
	const struct window *w = sum.longest;

	report_add_cell(r, t,
			sum.n > 1 ? MESSAGE(PAGE_OUTAGE_COUNT, sum.n)
				  : findings_target(r->f, w->workload, w->partition));
	TABLE_ADD(t,
		  sum.first->unstarted ? phrase_template(MSG_PAGE_BEFORE_BEGIN, r->lang)
				       : ELAPSED_TEXT(outage_start_ns(&sum.first->outage),
						      r->f->begin_ns),
		  sum.last->outage.open ? phrase_template(MSG_PAGE_OPEN_END, r->lang)
					: ELAPSED_TEXT(outage_end_ns(&sum.last->outage),
						       r->f->begin_ns),
		  WINDOW_LENGTH_TEXT(r->f, w), COUNT_TEXT(sum.records),
		  COUNT_TEXT(sum.unserved));
	report_add_cell(r, t, outage_explanation(r->f, &sum, before));
	ids_release(&sum.targets);
}

/* A row each; if many partitions had many outages, a row for each group. Returns how many outages have a row. */
static size_t outages_add_rows(const struct report *r, struct table *t, size_t workload)
{
	const struct workload_finding *w = &r->f->workloads[workload];
	size_t most = report_most_rows(r), n = 0;
	struct outage_groups groups;

	if (w->n_windows <= most || w->n_partitions <= most ||
	    operation_targets(w->operation) != TARGETS_PARTITIONS) {
		for (; n < w->n_windows && n < most; n++) {
			const struct window *one = &w->windows[n];

			outage_add_row(r, t,
				       &(struct outage_group){.windows = &one, .len = 1},
				       n ? one - 1 : NULL);
		}
		return n;
	}
	groups = outage_groups_of_workload(r->f, workload);
	for (size_t i = 0; i < groups.len && i < most; i++) {
		outage_add_row(r, t, &groups.at[i],
			       i ? groups.at[i - 1].windows[0] : NULL);
		n += groups.at[i].len;
	}
	outage_groups_release(&groups);
	return n;
}

static void outages_add_table(const struct report *r, size_t workload, const char *name)
{
	size_t all = r->f->workloads[workload].n_windows, shown;
	struct table t = {.align = "lrrrrrl", .hang = 8};

	TABLE_TITLES(r, &t, MSG_PAGE_PART, MSG_PAGE_FROM, MSG_PAGE_TO, MSG_PAGE_LENGTH,
		     MSG_PAGE_RECORDS, MSG_PAGE_NEVER_SERVED, MSG_PAGE_REASON);
	shown = outages_add_rows(r, &t, workload);
	if (all > ROWS_OPEN) {
		struct message count = MESSAGE(PAGE_OUTAGE_COUNT, all);

		(void)tree_add(r->tree, BLOCK_FOLD, "%s: %s", name,
			       message_in(&count, r->lang));
		tree_open(r->tree);
	}
	report_add_table(r, &t, name, all <= ROWS_OPEN);
	report_add_left_out(r, all, shown);
	if (all > ROWS_OPEN)
		tree_close(r->tree);
}

static void outages_add_meanings(const struct report *r)
{
	struct table t = {.align = "ll"};
	bool is_named[REASON_COUNT] = {false};

	for (size_t i = 0; i < r->f->run->header.plan.n_workloads; i++)
		for (size_t k = 0; k < r->f->workloads[i].n_windows; k++)
			is_named[r->f->workloads[i].windows[k].why.reason] = true;
	TABLE_TITLES(r, &t, MSG_PAGE_REASON, MSG_PAGE_MEANING);
	for (unsigned i = 0; i < REASON_COUNT; i++)
		if (is_named[i])
			TABLE_ADD(&t, reason_name_in((enum reason)i, r->lang),
				  reason_meaning_in((enum reason)i, r->lang));
	if (t.len > strlen(t.align))
		report_add_table(r, &t, phrase_template(MSG_PAGE_LEGEND, r->lang), false);
	table_clear(&t);
}

void section_outages(const struct report *r)
{
	const struct plan *plan = &r->f->run->header.plan;
	size_t n = 0;

	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_finding *w = &r->f->workloads[i];
		struct message name;

		if (w->perf)
			continue;
		if (n++ == 0)
			report_add_phrase(r, MSG_PAGE_WINDOWS_HELP);
		name = message_textf("%s (%s)", plan->workloads[i].name,
				     operation_name(w->operation));
		if (w->measurable && w->n_windows)
			outages_add_table(r, i, name.en);
		else
			(void)tree_add(
				r->tree, BLOCK_PARAGRAPH, BOLD_TEXT("%s") ": %s", name.en,
				phrase_template(!w->measurable ? MSG_PAGE_NOT_MEASURED
						: span_ns(w->unrecorded)
							? MSG_STATE_NOT_MEASURED
							: MSG_PAGE_NONE,
						r->lang));
	}
	outages_add_meanings(r);
}
