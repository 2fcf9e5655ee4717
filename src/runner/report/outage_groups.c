#include "runner/report/outage_groups.h"

#include "base/mem.h"
#include "runner/analyse/workloads/availability.h"

#include <stdlib.h>

/* Lengths that differ by less than this share are told as one. */
#define SAME_LENGTH 0.05

struct grouped_window {
	const struct window *w;
	bool is_silence;
	/* Its index in the order of grouped_compare_start(). */
	size_t place;
	/* SIZE_MAX: none yet. */
	size_t group;
};

#define ORDER(a, b) (((a) > (b)) - ((a) < (b)))

bool windows_are_equally_long(const struct window *a, const struct window *b)
{
	int64_t m = outage_length_ns(&a->outage), n = outage_length_ns(&b->outage);

	return (double)llabs(m - n) <= SAME_LENGTH * (double)(m > n ? m : n);
}

/* Windows that can share a group become neighbours. */
static int grouped_compare_start(const void *a, const void *b)
{
	const struct window *x = ((const struct grouped_window *)a)->w,
			    *y = ((const struct grouped_window *)b)->w;

	if (x->why.reason != y->why.reason)
		return ORDER(x->why.reason, y->why.reason);
	if (x->outage.action != y->outage.action)
		return ORDER(x->outage.action, y->outage.action);
	return ORDER(outage_start_ns(&x->outage), outage_start_ns(&y->outage));
}

static int grouped_compare_length(const void *a, const void *b)
{
	const struct grouped_window *p = a, *q = b;
	const struct window *x = p->w, *y = q->w;

	if (p->is_silence != q->is_silence)
		return ORDER(p->is_silence, q->is_silence);
	if (outage_length_ns(&x->outage) != outage_length_ns(&y->outage))
		return ORDER(outage_length_ns(&y->outage), outage_length_ns(&x->outage));
	if (x->outage.from_ns != y->outage.from_ns)
		return ORDER(x->outage.from_ns, y->outage.from_ns);
	if (x->workload != y->workload)
		return ORDER(x->workload, y->workload);
	return ORDER(x->partition, y->partition);
}

static bool windows_began_together(const struct window *a, const struct window *b)
{
	return windows_share_reason(a, b) &&
	       llabs(outage_start_ns(&a->outage) - outage_start_ns(&b->outage)) <=
		       OUTAGES_TOGETHER_NS;
}

static void grouped_join_neighbours(struct grouped_window *by_start, size_t n,
				    const struct grouped_window *longest, size_t group)
{
	size_t i = longest->place;

	while (i > 0 && windows_began_together(by_start[i - 1].w, longest->w))
		i--;
	for (; i < n && windows_began_together(by_start[i].w, longest->w); i++) {
		struct grouped_window *x = &by_start[i];

		if (x->group == SIZE_MAX && x->is_silence == longest->is_silence &&
		    (!x->is_silence || windows_are_equally_long(x->w, longest->w)))
			x->group = group;
	}
}

/* Of the workloads from `first` to before `end`, by rank. */
static struct outage_groups outage_groups_make(const struct findings *f, size_t first,
					       size_t end)
{
	struct outage_groups groups = {0};
	struct grouped_window *by_start, *by_length;
	size_t n = 0;

	for (size_t i = first; i < end; i++)
		n += f->workloads[i].n_windows;
	by_start = xcalloc(n + 1, sizeof(*by_start));
	by_length = xcalloc(n + 1, sizeof(*by_length));
	groups.at = xcalloc(n + 1, sizeof(*groups.at));
	n = 0;
	for (size_t i = first; i < end; i++)
		for (size_t k = 0; k < f->workloads[i].n_windows; k++) {
			const struct window *w = &f->workloads[i].windows[k];

			by_start[n++] = (struct grouped_window){
				w, window_is_silent_broker(f, w), 0, SIZE_MAX};
		}
	qsort(by_start, n, sizeof(*by_start), grouped_compare_start);
	for (size_t i = 0; i < n; i++) {
		by_length[i] = by_start[i];
		by_length[i].place = i;
	}
	qsort(by_length, n, sizeof(*by_length), grouped_compare_length);
	for (size_t i = 0; i < n; i++) {
		const struct grouped_window *x = &by_start[by_length[i].place];
		struct outage_group *g;

		if (x->group == SIZE_MAX) {
			groups.at[groups.len] = (struct outage_group){
				.is_silence = x->is_silence, .rank = groups.len};
			grouped_join_neighbours(by_start, n, &by_length[i], groups.len++);
		}
		g = &groups.at[x->group];
		*GROW(g->windows, g->len) = x->w;
	}
	free(by_start);
	free(by_length);
	return groups;
}

struct outage_groups outage_groups_of_run(const struct findings *f)
{
	return outage_groups_make(f, 0, f->run->header.plan.n_workloads);
}

static int outage_group_compare_start(const void *a, const void *b)
{
	const struct outage_group *x = a, *y = b;
	int order = ORDER(outage_start_ns(&x->windows[0]->outage),
			  outage_start_ns(&y->windows[0]->outage));

	return order ? order : ORDER(x->rank, y->rank);
}

struct outage_groups outage_groups_of_workload(const struct findings *f, size_t workload)
{
	struct outage_groups groups = outage_groups_make(f, workload, workload + 1);

	qsort(groups.at, groups.len, sizeof(*groups.at), outage_group_compare_start);
	return groups;
}

void outage_groups_release(struct outage_groups *groups)
{
	for (size_t i = 0; i < groups->len; i++)
		free(groups->at[i].windows);
	free(groups->at);
	*groups = (struct outage_groups){0};
}

void outage_sum_add(struct outage_sum *sum, const struct window *w)
{
	if (sum->n++ == 0)
		sum->first = sum->last = sum->longest = w;
	if (w->outage.from_ns < sum->first->outage.from_ns)
		sum->first = w;
	if (w->outage.to_ns > sum->last->outage.to_ns)
		sum->last = w;
	if (outage_length_ns(&w->outage) > outage_length_ns(&sum->longest->outage))
		sum->longest = w;
	sum->records += w->records;
	sum->unserved += w->unserved;
	sum->is_open |= w->outage.open;
	if (!ids_has(&sum->targets, w->partition))
		ids_add(&sum->targets, w->partition);
}

static int target_compare(const void *a, const void *b)
{
	return ORDER(*(const int32_t *)a, *(const int32_t *)b);
}

struct outage_sum outage_group_sum(const struct outage_group *g)
{
	struct outage_sum sum = {0};

	for (size_t i = 0; i < g->len; i++)
		outage_sum_add(&sum, g->windows[i]);
	if (sum.targets.len > 1)
		qsort(sum.targets.id, sum.targets.len, sizeof(*sum.targets.id),
		      target_compare);
	return sum;
}
