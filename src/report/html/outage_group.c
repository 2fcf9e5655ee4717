#include "report/html/outage_group.h"
#include "report/sections/sentences.h"

#include "base/mem.h"

static void outage_group_set_windows(struct outage_group *x,
				     const struct workload_finding *w, size_t *next)
{
	size_t i = *next;

	while (i < w->n_windows && outage_start_ns(&w->windows[i].outage) < x->from_ns)
		i++;
	x->windows = w->windows + i;
	for (; i < w->n_windows && outage_start_ns(&w->windows[i].outage) <= x->to_ns;
	     i++) {
		if (!x->longest || outage_length_ns(&w->windows[i].outage) >
					   outage_length_ns(&x->longest->outage))
			x->longest = &w->windows[i];
		x->len++;
	}
	*next = i;
}

static int outage_group_compare_length(const void *a, const void *b)
{
	const struct outage_group *x = *(const struct outage_group *const *)a;
	const struct outage_group *y = *(const struct outage_group *const *)b;
	int64_t m = x->to_ns - x->from_ns, n = y->to_ns - y->from_ns;

	if (m != n)
		return m < n ? 1 : -1;
	return x->number < y->number ? -1 : x->number > y->number;
}

static void outage_group_select_longest(struct outage_group *all, size_t len)
{
	const struct outage_group **by_length = xcalloc(
		len + 1, sizeof(const struct outage_group *));

	for (size_t i = 0; i < len; i++)
		by_length[i] = &all[i];
	qsort(by_length, len, sizeof(*by_length), outage_group_compare_length);
	for (size_t i = 0; i < len && i < OUTAGE_GROUPS_SHOWN; i++)
		all[by_length[i]->number].is_shown = true;
	free(by_length);
}

struct outage_group *outage_groups_of_workload(const struct page *p, size_t workload,
					       size_t *out_len)
{
	const struct workload_finding *w = &p->f->workloads[workload];
	struct outage_group *all = xcalloc(w->n_any + 1, sizeof(*all));
	size_t next = 0;

	for (size_t i = 0; i < w->n_any; i++) {
		all[i] = (struct outage_group){.workload = workload,
					       .number = i,
					       .from_ns = w->any[i].from_ns,
					       .to_ns = w->any[i].to_ns};
		outage_group_set_windows(&all[i], w, &next);
	}
	outage_group_select_longest(all, w->n_any);
	*out_len = w->n_any;
	return all;
}

char *outage_group_anchor(char *buf, size_t cap, const struct page *p,
			  const struct outage_group *x)
{
	(void)snprintf(buf, cap, "r%zu-w%zu-%zu", p->number, x->workload, x->number);
	return buf;
}

char *page_workload(const struct page *p, size_t workload)
{
	return xasprintf("%s (%s)", p->plan->workloads[workload].name,
			 operation_name(p->f->workloads[workload].operation));
}
