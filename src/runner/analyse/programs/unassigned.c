#include "runner/analyse/programs/unassigned.h"

#include "base/mem.h"
#include "runner/analyse/subjects/durations.h"

void first_records_add(struct first_records *first, const struct watched_topic *t,
		       int64_t at_ns)
{
	if (!first->len)
		first->seen_ns = at_ns;
	while (first->len < t->n_partitions)
		*GROW(first->at_ns, first->len) = NEVER;
	for (size_t i = 0; i < t->n_partitions; i++)
		if (t->partitions[i].end > 0 && first->at_ns[i] == NEVER)
			first->at_ns[i] = at_ns;
}

static int64_t first_record_ns(const struct first_records *first, int32_t partition)
{
	return first && (size_t)partition < first->len ? first->at_ns[partition] : NEVER;
}

bool partition_got_records(const struct findings *f, const struct watched_topic *t,
			   int32_t partition, const struct first_records *first)
{
	int64_t first_ns = first_record_ns(first, partition);

	return first_ns != NEVER &&
	       (t->partitions[partition].written.total > 0 || first_ns >= f->begin_ns);
}

struct span unassigned_span(const struct findings *f, const char *topic,
			    int32_t partition, const struct first_records *first,
			    struct span joined)
{
	struct span s = span_within(joined, (struct span){f->begin_ns, f->end_ns});
	int64_t first_ns = first_record_ns(first, partition);
	int64_t empty_until_ns = first_ns == NEVER ? joined.to_ns : first_ns;
	bool was_seen_empty = first && first->len &&
			      empty_until_ns - first->seen_ns > ALL_LEADERS_ANSWER_NS;

	/* The ends of other topics are asked for only once a group reads them. */
	if (!was_seen_empty && !plan_watches_topic(&f->run->header.plan, topic))
		return s;
	return span_within(s, (struct span){empty_until_ns, NOT_ENDED});
}
