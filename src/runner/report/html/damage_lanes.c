/* damage_lanes.c - lost, duplicated and otherwise damaged records on the timeline. */
#include "runner/report/html/lane.h"
#include "runner/report/html/proofs.h"

#include "base/mem.h"
#include "base/sort.h"

#include <inttypes.h>

/* The number of labels that fit side by side without zoom. */
enum { DAMAGE_BARS_ACROSS = 35 };

static const struct damage_row {
	enum anomaly kind;
	enum msg_id name;
	/* Faults cause it in a sound system, too, or another row shows these records: it is shown only if its expectation has failed. */
	bool is_usual;
} damage_rows[] = {
	{ANOMALY_LOST, MSG_ROW_LOST, false},
	{ANOMALY_VANISHED, MSG_ROW_VANISHED, false},
	{ANOMALY_INCONSISTENT_OFFSET, MSG_ROW_INCONSISTENT_OFFSETS, true},
	{ANOMALY_NONMONOTONIC_POLL, MSG_ROW_NONMONOTONIC_POLLS, false},
	{ANOMALY_DUAL_WRITE, MSG_ROW_DUAL_WRITES, false},
	{ANOMALY_OUT_OF_ORDER, MSG_ROW_REORDERED, false},
	{ANOMALY_SKIPPED, MSG_ROW_SKIPPED, false},
	{ANOMALY_DUPLICATED, MSG_ROW_DUPLICATED, false},
	{ANOMALY_REORDERED, MSG_ROW_REORDERED, false},
	{ANOMALY_ABORTED_READ, MSG_ROW_ABORTED_VISIBLE, false},
	{ANOMALY_TORN_TRANSACTION, MSG_ROW_TORN, false},
	{ANOMALY_NOT_EXACTLY_ONCE, MSG_ROW_NOT_ONCE, false},
	{ANOMALY_UNACCOUNTED, MSG_ROW_UNACCOUNTED, false},
	{ANOMALY_REJECTED, MSG_ROW_REJECTED, true},
	{ANOMALY_REDELIVERED, MSG_ROW_REDELIVERED, true},
};

static bool damage_has_failed(const struct page *p, enum anomaly kind)
{
	const struct verdicts *v = &p->r->v;

	for (size_t i = 0; i < v->len; i++)
		if (v->expect_result[i].verdict == VERDICT_FAIL &&
		    expect_counts(v->expect_result[i].expect) == kind)
			return true;
	return false;
}

bool damage_is_shown(const struct page *p, const struct damaged_records *d)
{
	for (size_t i = 0; i < ARRAY_LEN(damage_rows); i++)
		if (damage_rows[i].kind == d->kind)
			return !damage_rows[i].is_usual || damage_has_failed(p, d->kind);
	return false;
}

static int damage_compare_times(const void *left, const void *right)
{
	const struct damaged_records *a = left, *b = right;

	return span_compare(&a->when, &b->when);
}

/* One bar for the first of `n`, and those that would touch it. Returns their number. */
static size_t damage_add_bar(const struct page *p, struct lane *l,
			     const struct damaged_records *d, size_t n)
{
	const struct findings *f = p->f;
	int64_t label_ns = (f->end_ns - f->begin_ns) / DAMAGE_BARS_ACROSS;
	struct span s = d->when;
	uint64_t count = d->count;
	size_t len = 1;
	struct bar *b;

	for (; len < n && ns_min(d[len].when.from_ns, f->end_ns) <=
				  ns_max(ns_max(s.from_ns, f->begin_ns) + label_ns,
					 s.to_ns + label_ns / 4);
	     len++) {
		count += d[len].count;
		s.to_ns = ns_max(s.to_ns, d[len].when.to_ns);
	}
	/* What happened outside the phases stands at the edge. */
	b = lane_add(p, l, ns_min(s.from_ns, f->end_ns), ns_max(s.to_ns, f->begin_ns), 1,
		     damage_has_failed(p, d->kind) ? "harm all" : "harm", "%" PRIu64,
		     count);
	for (size_t i = 0; b && !b->anchor && i < len; i++)
		b->anchor = proof_anchor(p, d[i].example);
	return len;
}

static struct lane damage_lane(const struct page *p, enum anomaly kind, size_t workload)
{
	struct damaged_list own = {0};
	struct lane l = {0};

	for (size_t i = 0; i < p->f->damaged.len; i++) {
		const struct damaged_records *d = &p->f->damaged.at[i];

		if (d->workload == workload && d->kind == kind && damage_is_shown(p, d))
			*GROW(own.at, own.len) = *d;
	}
	sort_nearly(own.at, own.len, sizeof(*own.at), damage_compare_times);
	for (size_t i = 0; i < own.len;)
		i += damage_add_bar(p, &l, own.at + i, own.len - i);
	free(own.at);
	return l;
}

static void damage_lanes_of_kind(const struct page *p, const struct damage_row *row)
{
	const char *name = page_phrase(p, row->name);
	size_t n = p->plan->n_workloads;
	struct lane_group g;

	group_begin(&g, p);
	for (size_t i = 0; i <= n; i++) {
		struct lane l = damage_lane(p, row->kind, i < n ? i : OF_CAPTURE);

		if (l.len)
			group_lane(n > LANES_APART ? &g : NULL, p, &l, "damage", name,
				   i < n ? p->plan->workloads[i].name
					 : page_phrase(p, MSG_ROW_IN_KAFKA));
	}
	if (g.members)
		group_end(&g, p, "damage", W(p, WORKLOADS), "", "%s (%zu)", name,
			  g.members);
}

void damage_lanes(const struct page *p)
{
	for (size_t i = 0; i < ARRAY_LEN(damage_rows); i++)
		damage_lanes_of_kind(p, &damage_rows[i]);
}
