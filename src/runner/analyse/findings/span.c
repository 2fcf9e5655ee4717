#include "runner/analyse/findings/span.h"

#include "base/sort.h"

int span_compare(const void *left, const void *right)
{
	const struct span *a = left, *b = right;

	if (a->from_ns != b->from_ns)
		return a->from_ns < b->from_ns ? -1 : 1;
	return (a->to_ns > b->to_ns) - (a->to_ns < b->to_ns);
}

void spans_join(struct spans *all)
{
	size_t n = 0;

	sort_nearly(all->at, all->len, sizeof(*all->at), span_compare);
	for (size_t i = 0; i < all->len; i++)
		if (n == 0 || all->at[i].from_ns > all->at[n - 1].to_ns)
			all->at[n++] = all->at[i];
		else
			all->at[n - 1].to_ns = ns_max(all->at[n - 1].to_ns,
						      all->at[i].to_ns);
	all->len = n;
}

const struct span *spans_first_until(const struct spans *all, int64_t at_ns)
{
	size_t low = 0, high = all->len;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (all->at[middle].to_ns < at_ns)
			low = middle + 1;
		else
			high = middle;
	}
	return low < all->len ? &all->at[low] : NULL;
}

int64_t spans_covered(const struct span *all, size_t n, struct span bounds)
{
	int64_t sum = 0;

	for (size_t i = 0; i < n; i++)
		sum += span_ns(span_within(all[i], bounds));
	return sum;
}
