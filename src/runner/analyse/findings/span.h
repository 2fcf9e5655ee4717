/*
 * span.h - spans of time, and lists of them.
 *
 * Pure. Owner: the caller frees `at` of a list. Threads: any. Fails: never.
 */
#ifndef ANALYSE_FINDINGS_SPAN_H
#define ANALYSE_FINDINGS_SPAN_H

#include "base/base.h"

/* The end of what was not seen to end. */
#define NOT_ENDED INT64_MAX

/* It is empty if it does not end after its start. */
struct span {
	int64_t from_ns, to_ns;
};

static inline int64_t span_ns(struct span s)
{
	return s.to_ns > s.from_ns ? s.to_ns - s.from_ns : 0;
}

/* The part of `s` that lies in `bounds`. */
static inline struct span span_within(struct span s, struct span bounds)
{
	return (struct span){ns_max(s.from_ns, bounds.from_ns),
			     ns_min(s.to_ns, bounds.to_ns)};
}

/* By start, then by end; for qsort(). */
int span_compare(const void *left, const void *right);

struct spans {
	struct span *at;
	size_t len;
};

/* Sorts them, and makes one of those that touch or overlap. */
void spans_join(struct spans *all);

/* Of joined spans, the first that ends at or after an instant; NULL: none. */
const struct span *spans_first_until(const struct spans *all, int64_t at_ns);

/* The time within `bounds` that joined spans cover. */
int64_t spans_covered(const struct span *all, size_t n, struct span bounds);

#endif
