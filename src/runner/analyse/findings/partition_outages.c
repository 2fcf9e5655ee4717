#include "runner/analyse/findings/partition_outages.h"

#include "base/mem.h"
#include "runner/analyse/findings/span.h"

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

static bool outage_is_mostly(const struct partition_outage *o,
			     const struct partition_outage *worse)
{
	return worse && partition_outages_share_partition(worse, o) &&
	       (o->state != PARTITION_REFUSING ||
		worse->to_ns - worse->from_ns >= (o->to_ns - o->from_ns) / 10 * 9);
}

struct partition_sum lasting_partition_sum(const struct partition_outages *all,
					   enum partition_state state,
					   enum partition_state worse)
{
	const struct partition_outage *last = NULL, *last_worse = NULL;
	struct partition_sum sum = {0};

	for (size_t i = 0; i < all->len; i++) {
		const struct partition_outage *o = &all->at[i];

		if (o->is_lasting && o->state == worse)
			last_worse = o;
		if (!o->is_lasting || o->state != state ||
		    outage_is_mostly(o, last_worse))
			continue;
		partition_sum_add(&sum, o, last, o->from_ns, o->to_ns);
		last = o;
	}
	return sum;
}

bool client_outage_covers(int64_t client_ns, int64_t cluster_ns)
{
	return client_ns > 0 &&
	       client_ns >= cluster_ns - ns_max(2 * NS_PER_S, cluster_ns / 10);
}

struct message partition_sum_text(const struct partition_sum *s,
				  enum partition_state state, int64_t begin_ns)
{
	return MESSAGE(PARTITIONS_OUT, s->partitions, partition_state_text(state),
		       message_outage(s->longest_ns, 0, OUTAGE_IN_PROSE),
		       message_at(s->from_ns - begin_ns), message_of_names(&s->topics));
}
