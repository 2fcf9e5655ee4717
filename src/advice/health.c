/* health.c - the next step after `healthy` has failed, or after damage to the user's topics and groups. */
#include "advice/evidence.h"

#include "analyse/cluster/ailments.h"
#include "analyse/user_data/data_entries.h"
#include "model/run/watched.h"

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

static enum msg_id entry_fix(const struct data_entry *x)
{
	if (x->kind == ENTRY_TRUNCATED)
		return x->sign == SIGN_UNCLEAN ? MSG_FIX_DATA_UNCLEAN
					       : MSG_FIX_DATA_TRUNCATED;
	if (x->sign == SIGN_MEMBERS || x->sign == SIGN_LEADER)
		return MSG_FIX_DATA_CLIENT;
	return x->detail ? MSG_FIX_DATA_REVERT : MSG_FIX_DATA_INTENDED;
}

bool advise_on_user_data(struct advice_search *s, const struct expect_result *j)
{
	struct entry_sum sum = entries_judged_by(s->f, s->x);
	const char *subject;
	char *name;

	/* With a limit of time, `healthy` has failed by an outage. */
	if (!sum.worst || (expect_is(s->x, EXPECT_OF_HEALTH) && j->limit > 0))
		return false;
	subject = sum.worst->group && sum.worst->kind != ENTRY_DELETED_UNREAD
			  ? sum.worst->group
			  : sum.worst->topic;
	name = watched_shown_name(subject ? subject : "");
	advise_in_words(s, MESSAGE_OF(entry_fix(sum.worst), name));
	free(name);
	return expect_is(s->x, EXPECT_OF_HEALTH) ||
	       (uint64_t)j->value == entries_count(s->f, expect_counts(s->x));
}
