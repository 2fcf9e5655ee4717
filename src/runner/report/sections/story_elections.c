/* story_elections.c - the lines of the story about unclean and preferred elections of leaders. Other
 * changes of leaders follow from an action, and are the end of its outage. */
#include "runner/report/sections/story_lines.h"

#include "base/mem.h"
#include "runner/analyse/common/partition_history.h"

/* Of each kind. */
enum { ELECTIONS_SHOWN = 2 };

/* Leaders that change this close to each other are of one election. */
#define SAME_ELECTION_NS NS_PER_S

typedef bool election_fn(struct partition_history h, const struct partition_step *s);

struct story_election {
	int64_t at_ns;
	struct ids leaders;
	struct message partitions;
	size_t n_partitions;
};

/* The time of the first one after `after_ns`; NEVER: there is none in the measurement. */
static int64_t story_next_election_ns(const struct findings *f, election_fn *is_kind,
				      int64_t after_ns)
{
	const struct plan *plan = &f->run->header.plan;
	int64_t next_ns = f->end_ns;

	for (size_t t = 0; t < plan->n_topics; t++)
		for (int32_t p = 0; p < f->topics[t].n_partitions; p++) {
			struct partition_history h = partition_history_of(f, t, p);

			for (size_t i = 0; i < h.len && h.steps[i].at_ns < next_ns; i++)
				if (h.steps[i].at_ns > after_ns &&
				    is_kind(h, &h.steps[i]))
					next_ns = h.steps[i].at_ns;
		}
	return next_ns < f->end_ns ? next_ns : NEVER;
}

static void story_election_add(struct story_election *e, const struct findings *f,
			       election_fn *is_kind, size_t topic, int32_t partition)
{
	struct partition_history h = partition_history_of(f, topic, partition);

	for (size_t i = 0; i < h.len && h.steps[i].at_ns <= e->at_ns + SAME_ELECTION_NS;
	     i++) {
		if (h.steps[i].at_ns < e->at_ns || !is_kind(h, &h.steps[i]))
			continue;
		ids_add_once(&e->leaders, h.steps[i].leader);
		if (e->n_partitions++ < NAMES_SHOWN)
			message_append(
				&e->partitions, ", ",
				message_textf("%s/%d",
					      f->run->header.plan.topics[topic].name,
					      partition));
	}
}

static void story_add_election(struct story *s, const struct findings *f,
			       election_fn *is_kind, enum msg_id sentence, int64_t at_ns)
{
	const struct plan *plan = &f->run->header.plan;
	struct story_election e = {.at_ns = at_ns, .partitions = MESSAGE_NONE};

	for (size_t t = 0; t < plan->n_topics; t++)
		for (int32_t p = 0; p < f->topics[t].n_partitions; p++)
			story_election_add(&e, f, is_kind, t, p);
	if (e.n_partitions > NAMES_SHOWN)
		e.partitions = MESSAGE(STORY_MORE, e.partitions,
				       e.n_partitions - NAMES_SHOWN);
	(void)story_add(s, at_ns,
			MESSAGE_OF(sentence, story_nodes(f, &e.leaders), e.partitions));
	ids_release(&e.leaders);
}

static void story_add_elections_of(struct story *s, const struct findings *f,
				   election_fn *is_kind, enum msg_id sentence)
{
	int64_t at_ns = story_next_election_ns(f, is_kind, f->begin_ns);

	for (size_t n = 0; n < ELECTIONS_SHOWN && at_ns != NEVER; n++) {
		story_add_election(s, f, is_kind, sentence, at_ns);
		at_ns = story_next_election_ns(f, is_kind, at_ns + SAME_ELECTION_NS);
	}
}

void story_add_elections(struct story *s, const struct findings *f)
{
	story_add_elections_of(s, f, partition_election_is_unclean, MSG_STORY_UNCLEAN);
	story_add_elections_of(s, f, partition_election_is_preferred,
			       MSG_STORY_PREFERRED);
}
