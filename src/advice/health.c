/* health.c - the next step after `healthy` has failed. */
#include "advice/evidence.h"

#include "analyse/cluster/ailments.h"

/* A topic that has spare replicas was hit by too many stops at once. */
static struct message health_fix_of_topics(const struct findings *f, int64_t limit_ns)
{
	const struct episode_filter over = episodes_of_run(f, EPISODES_NEW, limit_ns),
				    old = episodes_of_run(f, EPISODES_OLD, -1);
	struct ailment out = ailment_of(&over, SYMPTOM_UNWRITABLE),
		       lagging = ailment_of(&old, SYMPTOM_UNDER_REPLICATED);
	struct text_list fragile = {0};
	struct message m;

	for (size_t i = 0; !lagging.longest && i < out.subjects.len; i++)
		if (health_ids(f->health, SYMPTOM_FRAGILE, out.subjects.items[i])->len)
			text_list_add(&fragile, out.subjects.items[i]);
	m = fragile.len ? MESSAGE(FIX_HEALTH_FRAGILE, message_of_names(&fragile))
			: MESSAGE_PLAIN(FIX_HEALTH_PARTITIONS);
	text_list_release(&fragile);
	ailment_release(&out);
	ailment_release(&lagging);
	return m;
}

static struct message health_fix(const struct findings *f, const struct ailment *a,
				 int64_t limit_ns)
{
	enum symptom s = a->longest->symptom;

	if (s == SYMPTOM_BOOTSTRAP)
		return MESSAGE_PLAIN(FIX_HEALTH_BOOTSTRAP);
	if (s == SYMPTOM_BROKER || s == SYMPTOM_EMPTY_BROKER)
		return MESSAGE(FIX_HEALTH_BROKER, message_of_names(&a->nodes));
	if (s == SYMPTOM_QUORUM)
		return MESSAGE_PLAIN(FIX_HEALTH_QUORUM);
	if (s == SYMPTOM_COMMITS)
		return MESSAGE_PLAIN(FIX_HEALTH_COMMITS);
	if (symptom_weight(s) == WEIGHT_OUTAGE)
		return health_fix_of_topics(f, limit_ns);
	return MESSAGE(FIX_HEALTH_RECOVERY, message_of_names(&a->nodes));
}

void advise_on_health(struct advice_search *s)
{
	int64_t limit_ns = health_limit_ns(&s->x->params);
	struct ailment a = health_failure(s->f, limit_ns);

	if (a.longest)
		advise_in_words(s, health_fix(s->f, &a, limit_ns));
	ailment_release(&a);
}
