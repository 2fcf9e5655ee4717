/* served_lanes.c - the availability of each workload and its partitions on the timeline, with charts. */
#include "runner/report/html/evidence.h"
#include "runner/report/html/html.h"
#include "runner/report/html/lane.h"
#include "runner/report/sections/sentences.h"

#include "base/mem.h"

#include <inttypes.h>

/* The time that both share, as a part of the time that either takes. */
static double spans_likeness(struct span a, struct span b)
{
	int64_t shared_ns = span_ns(span_within(a, b));

	return shared_ns
		       ? (double)shared_ns / (double)(span_ns(a) + span_ns(b) - shared_ns)
		       : 0;
}

/* A bar leads to the evidence for the outage whose time is most like its own. */
static void served_lanes_link_outages(const struct page *p, size_t workload,
				      struct lane *l)
{
	struct outage_groups all = outage_groups_of_workload(p->f, workload);
	double *best = xcalloc(l->len + 1, sizeof(*best));

	for (const struct outage_group *g = all.at; g < all.at + all.len; g++) {
		struct span s = outage_span(&g->windows[0]->outage);

		for (size_t k = 1; k < g->len; k++) {
			s.from_ns = ns_min(s.from_ns,
					   outage_span(&g->windows[k]->outage).from_ns);
			s.to_ns = ns_max(s.to_ns,
					 outage_span(&g->windows[k]->outage).to_ns);
		}
		s = span_within(s, (struct span){p->f->begin_ns, p->f->end_ns});
		for (size_t i = 0; g->rank < OUTAGE_GROUPS_SHOWN && i < l->len; i++) {
			struct bar *b = &l->bars[i];
			double likeness = spans_likeness(
				s, (struct span){b->from_ns, b->to_ns});

			if (likeness <= best[i])
				continue;
			best[i] = likeness;
			free(b->anchor);
			b->anchor = xstrdup(OUTAGE_GROUP_ANCHOR(p, g));
		}
	}
	free(best);
	outage_groups_release(&all);
}

static void partition_lane(const struct page *p, struct lane_group *g, size_t workload,
			   int32_t partition)
{
	const struct workload_finding *w = &p->f->workloads[workload];
	char *name = xasprintf("%s/%" PRId32, p->plan->workloads[workload].topic,
			       partition);
	struct lane l = {0};

	(void)lane_add(p, &l, p->f->begin_ns, p->f->end_ns, 0, "ok", "%s",
		       page_phrase(p, MSG_STATE_SERVED));
	for (size_t k = 0; k < w->n_windows; k++) {
		const struct window *x = &w->windows[k];

		if (x->partition == partition)
			(void)lane_add(p, &l, outage_start_ns(&x->outage),
				       outage_end_ns(&x->outage), 1, "out", "%s %s",
				       FIGURE(p, "%s", WINDOW_LENGTH_TEXT(p->f, x)),
				       reason_name_in(x->why.reason, p->t->lang));
	}
	group_lane(g, p, &l, "part", name, NULL);
	free(name);
}

/* By number: had it a window? Caller frees. */
static bool *workload_find_out_partitions(const struct workload_finding *w,
					  int partitions)
{
	bool *out = xcalloc((size_t)partitions + 1, sizeof(*out));

	for (size_t k = 0; k < w->n_windows; k++)
		if (w->windows[k].partition >= 0 && w->windows[k].partition < partitions)
			out[w->windows[k].partition] = true;
	return out;
}

/* The partitions of a large topic that were out for some time; a small one's are in the table of windows. */
static void served_lanes_write_partitions(const struct page *p, size_t workload)
{
	const struct workload_finding *w = &p->f->workloads[workload];
	const struct topic_plan *t = plan_topic(p->plan,
						p->plan->workloads[workload].topic);
	struct lane_group g;
	bool *out;

	if (!t || t->partitions <= LANES_APART || !w->n_windows ||
	    operation_targets(w->operation) != TARGETS_PARTITIONS)
		return;
	out = workload_find_out_partitions(w, t->partitions);
	group_begin(&g, p);
	for (int32_t i = 0; i < t->partitions; i++)
		if (out[i])
			partition_lane(p, &g, workload, i);
	g.members = (size_t)t->partitions; /* those without a lane were well */
	group_end(&g, p, "part", t->name, page_phrase(p, MSG_STATE_SERVED), "%s",
		  W(p, PARTITIONS));
	free(out);
}

static void served_lanes_write_workload(const struct page *p, struct lane_group *g,
					size_t i)
{
	struct timeline_row r = timeline_row_make(p->f, ROW_WORKLOAD, i);
	struct lane l = lane_of_row(p, &r);

	served_lanes_link_outages(p, i, &l);
	group_lane(g, p, &l, "served", r.name, page_message(p, &r.what));
	timeline_row_release(&r);
	chart_lanes(group_page(g, p), i);
	served_lanes_write_partitions(group_page(g, p), i);
}

static void served_lanes_write_operation(const struct page *p, enum operation operation)
{
	size_t n = 0;
	bool grouped;
	struct lane_group g;

	for (size_t i = 0; i < p->plan->n_workloads; i++)
		n += p->f->workloads[i].operation == operation;
	grouped = n > LANES_APART;
	group_begin(&g, p);
	for (size_t i = 0; i < p->plan->n_workloads; i++)
		if (p->f->workloads[i].operation == operation)
			served_lanes_write_workload(p, grouped ? &g : NULL, i);
	if (grouped)
		group_end(&g, p, "served", operation_name(operation),
			  page_phrase(p, MSG_STATE_SERVED), "%s (%zu)", W(p, WORKLOADS),
			  n);
}

void served_lanes(const struct page *p)
{
	bool grouped = p->plan->n_workloads > LANES_APART;

	for (size_t i = 0; !grouped && i < p->plan->n_workloads; i++)
		served_lanes_write_workload(p, NULL, i);
	for (unsigned operation = 0; grouped && operation < OPERATION_COUNT; operation++)
		served_lanes_write_operation(p, (enum operation)operation);
}
