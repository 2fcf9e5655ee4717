#include "analyse/findings/partition_outages.h"

#include "base/mem.h"

void partition_outages_release(struct partition_outages *all)
{
	for (size_t i = 0; i < all->len; i++)
		free(all->at[i].topic);
	free(all->at);
	*all = (struct partition_outages){0};
}

bool partition_outages_share_partition(const struct partition_outage *a,
				       const struct partition_outage *b)
{
	return a && b && a->partition == b->partition && strcmp(a->topic, b->topic) == 0;
}

void partition_sum_add(struct partition_sum *s, const struct partition_outage *o,
		       const struct partition_outage *before, int64_t from_ns,
		       int64_t to_ns)
{
	if (!before || strcmp(before->topic, o->topic) != 0)
		text_list_add(&s->topics, o->topic);
	if (!before || from_ns < s->from_ns)
		s->from_ns = from_ns;
	if (!before || to_ns > s->to_ns)
		s->to_ns = to_ns;
	if (to_ns - from_ns > s->longest_ns)
		s->longest_ns = to_ns - from_ns;
	s->partitions += !partition_outages_share_partition(before, o);
}

struct message partition_state_text(enum partition_state state)
{
	return state == PARTITION_OFFLINE    ? MESSAGE_PLAIN(ARE_OFFLINE)
	       : state == PARTITION_REFUSING ? MESSAGE_PLAIN(ARE_REFUSING)
					     : MESSAGE_PLAIN(ARE_UNKNOWN);
}

struct message partition_sum_text(const struct partition_sum *s,
				  enum partition_state state, int64_t begin_ns)
{
	return MESSAGE(PARTITIONS_OUT, message_number(s->partitions),
		       partition_state_text(state), message_duration(s->longest_ns),
		       message_at(s->from_ns - begin_ns), message_of_names(&s->topics));
}
