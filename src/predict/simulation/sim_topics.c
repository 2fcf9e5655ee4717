/* sim_topics.c - what the actions `elect` and `configure` do to the simulated topics. */
#include "base/mem.h"
#include "predict/simulation/simulation.h"

#include <string.h>

void sim_elect(struct simulation *s, const struct action_plan *a, UNUSED node_set nodes)
{
	s->election = (struct sim_election){
		.plan = a, .until_ns = s->now_ns + action_num(a, "timeout")};
	sim_election_step(s);
}

/* The value in this `configure`; unknown: it has none. */
static struct setting_value sim_configured(const struct action_plan *a,
					   enum setting_id id)
{
	char *name = xasprintf(ACTION_CONFIG_PREFIX "%s", kafka_setting_rows[id].key);
	struct setting_value v = kafka_setting_parse(id, action_text(a, name),
						     SOURCE_ACTION);

	free(name);
	return v;
}

/* That of the latest `configure` that is not reverted, else the one at the start. */
static int64_t sim_topic_setting(const struct simulation *s, const char *topic,
				 enum setting_id id)
{
	for (size_t i = s->n_configured; i-- > 0;) {
		const struct action_plan *a = s->configured[i].plan;

		if (a && action_text_is(a, "topic", topic) &&
		    sim_configured(a, id).source)
			return sim_configured(a, id).value;
	}
	return failover_topic_setting(s->settings, s->plan, topic, id);
}

/* After `a` took effect, or was reverted. */
static void sim_update_topic(struct simulation *s, const struct action_plan *a)
{
	const char *topic = action_text(a, "topic");
	int64_t min = sim_topic_setting(s, topic, SETTING_MIN_ISR);
	bool may_be_unclean = sim_topic_setting(s, topic, SETTING_UNCLEAN_ELECTION);
	bool changes_min = sim_configured(a, SETTING_MIN_ISR).source;

	for (int i = 0; i < s->n_partitions; i++) {
		struct sim_partition *p = &s->partitions[i];

		if (strcmp(p->topic, topic) != 0)
			continue;
		p->may_be_unclean = may_be_unclean;
		p->min_insync = kafka_min_isr(min, (size_t)p->n_replicas,
					      s->settings->version);
		if (changes_min)
			p->eligible = 0;
	}
	if (sim_configured(a, SETTING_UNCLEAN_ELECTION).source)
		s->unclean_ns = s->now_ns +
				sim_between(s, 0, s->settings->unclean_check_ns);
	s->changed_ns = s->now_ns;
}

void sim_configure(struct simulation *s, const struct action_plan *a,
		   UNUSED node_set nodes)
{
	sim_revert_later(s, a, SIM_UNCONFIGURE, (int)s->n_configured);
	GROW(s->configured, s->n_configured)->plan = a;
	sim_update_topic(s, a);
}

void sim_unconfigure(struct simulation *s, size_t number)
{
	const struct action_plan *a = s->configured[number].plan;

	s->configured[number].plan = NULL;
	if (a)
		sim_update_topic(s, a);
}

bool sim_covers_configure(UNUSED const struct action_plan *a, const struct param *p)
{
	const char *key = action_config_key(p);

	return !key ||
	       (kafka_setting_of_key(key) < SETTINGS_OF_TOPICS &&
		kafka_setting_parse(kafka_setting_of_key(key), p->text, SOURCE_ACTION)
			.source);
}
