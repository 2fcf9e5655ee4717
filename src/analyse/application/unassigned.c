#include "analyse/application/unassigned.h"

#include "base/mem.h"

void first_records_add(struct first_records *first, const struct watched_topic *t,
		       int64_t at_ns)
{
	while (first->len < t->n_partitions)
		*GROW(first->at_ns, first->len) = NEVER;
	for (size_t i = 0; i < t->n_partitions; i++)
		if (t->partitions[i].end > 0 && first->at_ns[i] == NEVER)
			first->at_ns[i] = at_ns;
}

struct span unassigned_span(const struct findings *f, const char *topic,
			    int32_t partition, const struct first_records *first,
			    struct span joined)
{
	struct span s = span_within(joined, (struct span){f->begin_ns, f->end_ns});

	/* The ends of other topics are asked for only once a group reads them. */
	if (!plan_watches_topic(&f->run->header.plan, topic))
		return s;
	if (!first || (size_t)partition >= first->len || first->at_ns[partition] == NEVER)
		return (struct span){0};
	return span_within(s, (struct span){first->at_ns[partition], NOT_ENDED});
}
