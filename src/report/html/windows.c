/* windows.c - the evidence for the longest outages of each workload. */
#include "report/html/evidence.h"
#include "report/html/html.h"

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

void page_write_evidence(const struct page *p)
{
	struct node_log_line *lines;
	size_t n;

	windows_read_log_lines(p, &lines, &n);
	for (size_t i = 0; i < p->plan->n_workloads; i++)
		if (workload_is_scheduled(&p->f->workloads[i]))
			windows_write_evidence(p, i, lines, n);
	run_log_lines_free(lines, n);
}
