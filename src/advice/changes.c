/* changes.c - the setting and the value that make a fix, compared with those of the run. */
#include "advice/evidence.h"

#include "base/mem.h"
#include "base/str.h"

#include <inttypes.h>

/* ---- values that depend on the run; NULL: there is none ---- */

static char *value_of_number(int64_t n)
{
	return n > 0 ? xasprintf("%" PRId64, n) : NULL;
}

static char *value_usual_replicas(const struct advice_search *s,
				  UNUSED const struct workload_plan *w)
{
	return value_of_number((int64_t)advice_usual_replicas(s));
}

static char *value_running_brokers(const struct advice_search *s,
				   UNUSED const struct workload_plan *w)
{
	return value_of_number((int64_t)(topology_brokers(&s->f->run->header.topology) -
					 advice_nodes_down(s, ROLE_BROKER)));
}

static char *value_own_name(UNUSED const struct advice_search *s,
			    const struct workload_plan *w)
{
	return xstrdup(w->name);
}

/* Java's client refuses a timeout below request.timeout.ms. */
static char *value_below_limit(const struct advice_search *s,
			       const struct workload_plan *w)
{
	return w->is_java
		       ? NULL
		       : value_of_number(advice_outage_limit_ns(s->x) / NS_PER_MS - 100);
}

static char *value_fitting_batch(const struct advice_search *s,
				 const struct workload_plan *w)
{
	const struct topic_plan *topic = plan_topic(s->plan, w->topic);
	int64_t limit;

	if (!topic ||
	    !str_to_int(params_text(&topic->config, "max.message.bytes", ""), &limit) ||
	    w->value_bytes >= limit)
		return NULL;
	return value_of_number(limit / 8 * 7);
}

static char *value_cooperative(UNUSED const struct advice_search *s,
			       const struct workload_plan *w)
{
	return xstrdup(
		w->is_java ? "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"
			   : "cooperative-sticky");
}

static char *value_range(UNUSED const struct advice_search *s,
			 const struct workload_plan *w)
{
	return xstrdup(w->is_java ? "org.apache.kafka.clients.consumer.RangeAssignor"
				  : "range");
}

enum change_direction { CHANGE_TO, CHANGE_DOWN_TO, CHANGE_UP_TO };

/* Of several rows for one fix, the first that changes something counts. */
/* clang-format off */
static const struct change_row {
	enum msg_id fix;
	enum advice_scope scope;
	const char *setting;
	enum change_direction direction;
	/* one of both */
	const char *value;
	char *(*find_value)(const struct advice_search *s, const struct workload_plan *w);
	/* The default, where it is already as far as the value. */
	const char *usual;
} change_rows[] = {
	{MSG_REMEDY_OFFSETS_REPLICAS, ADVICE_OF_NODES, "offsets.topic.replication.factor",
		CHANGE_UP_TO, NULL, value_usual_replicas, NULL},
	{MSG_REMEDY_FIRST_GROUP, ADVICE_OF_NODES, "offsets.topic.replication.factor",
		CHANGE_DOWN_TO, NULL, value_running_brokers, NULL},
	{MSG_REMEDY_TRANSACTION_REPLICAS, ADVICE_OF_NODES, "transaction.state.log.replication.factor",
		CHANGE_UP_TO, NULL, value_usual_replicas, NULL},
	{MSG_REMEDY_TRANSACTION_ISR, ADVICE_OF_NODES, "transaction.state.log.replication.factor",
		CHANGE_UP_TO, NULL, value_usual_replicas, NULL},
	{MSG_REMEDY_TRANSACTION_ISR, ADVICE_OF_NODES, "transaction.state.log.min.isr",
		CHANGE_DOWN_TO, NULL, value_running_brokers, NULL},
	{MSG_REMEDY_BACKOFF, ADVICE_OF_NODES, "replica.fetch.backoff.ms",
		CHANGE_DOWN_TO, "100", NULL, NULL},
	{MSG_REMEDY_FOLLOWER_LATE, ADVICE_OF_NODES, "replica.fetch.wait.max.ms",
		CHANGE_DOWN_TO, "100", NULL, NULL},
	{MSG_REMEDY_INITIAL_DELAY, ADVICE_OF_NODES, "group.initial.rebalance.delay.ms",
		CHANGE_TO, "0", NULL, NULL},
	{MSG_REMEDY_OFFSETS_EXPIRED, ADVICE_OF_NODES, "offsets.retention.minutes",
		CHANGE_UP_TO, "10080", NULL, NULL},
	{MSG_REMEDY_REGISTRATION, ADVICE_OF_NODES, "initial.broker.registration.timeout.ms",
		CHANGE_UP_TO, "300000", NULL, NULL},
	{MSG_REMEDY_PREFERRED, ADVICE_OF_NODES, "auto.leader.rebalance.enable",
		CHANGE_TO, "true", NULL, NULL},
	{MSG_REMEDY_PREFERRED, ADVICE_OF_NODES, "leader.imbalance.check.interval.seconds",
		CHANGE_DOWN_TO, "5", NULL, NULL},
	{MSG_USUAL_ALREADY_UNCLEAN, ADVICE_OF_NODES, "unclean.leader.election.interval.ms",
		CHANGE_DOWN_TO, "1000", NULL, NULL},
	{MSG_NEXT_SKIP_TRUNCATION, ADVICE_OF_TOPIC, "unclean.leader.election.enable",
		CHANGE_TO, "false", NULL, NULL},
	{MSG_NEXT_SKIP_TRUNCATION, ADVICE_OF_TOPIC, "min.insync.replicas",
		CHANGE_UP_TO, "2", NULL, NULL},
	{MSG_REMEDY_LINGER, ADVICE_OF_WORKLOAD, "linger.ms",
		CHANGE_UP_TO, "100", NULL, NULL},
	{MSG_REMEDY_TOO_LARGE, ADVICE_OF_WORKLOAD, "batch.size",
		CHANGE_DOWN_TO, NULL, value_fitting_batch, NULL},
	{MSG_REMEDY_FAIL_SOONER, ADVICE_OF_WORKLOAD, "message.timeout.ms",
		CHANGE_DOWN_TO, NULL, value_below_limit, NULL},
	{MSG_REMEDY_COORDINATOR_BACKOFF, ADVICE_OF_WORKLOAD, "reconnect.backoff.max.ms",
		CHANGE_DOWN_TO, "1000", NULL, NULL},
	{MSG_REMEDY_OWN_ID, ADVICE_OF_WORKLOAD, "transactional.id",
		CHANGE_TO, NULL, value_own_name, NULL},
	{MSG_REMEDY_LONGER_TRANSACTIONS, ADVICE_OF_WORKLOAD, "transaction.timeout.ms",
		CHANGE_UP_TO, "60000", NULL, "60000"},
	{MSG_REMEDY_NO_OFFSET, ADVICE_OF_WORKLOAD, "auto.offset.reset",
		CHANGE_TO, "earliest", NULL, NULL},
	{MSG_NEXT_SKIP_RESET, ADVICE_OF_WORKLOAD, "auto.offset.reset",
		CHANGE_TO, "earliest", NULL, NULL},
	{MSG_NEXT_SKIP_UNFINISHED, ADVICE_OF_WORKLOAD, "enable.auto.offset.store",
		CHANGE_TO, "false", NULL, NULL},
	{MSG_REMEDY_NEVER_COMMITS, ADVICE_OF_WORKLOAD, "enable.auto.commit",
		CHANGE_TO, "true", NULL, NULL},
	{MSG_REMEDY_FIND_PARTITIONS, ADVICE_OF_WORKLOAD, "topic.metadata.refresh.interval.ms",
		CHANGE_DOWN_TO, "1000", NULL, NULL},
	{MSG_REMEDY_DEAD_MEMBER, ADVICE_OF_WORKLOAD, "group.instance.id",
		CHANGE_TO, NULL, value_own_name, NULL},
	{MSG_REMEDY_STATIC_MEMBERS, ADVICE_OF_WORKLOAD, "group.instance.id",
		CHANGE_TO, NULL, value_own_name, NULL},
	{MSG_REMEDY_STATIC_STAYS, ADVICE_OF_WORKLOAD, "session.timeout.ms",
		CHANGE_DOWN_TO, "6000", NULL, NULL},
	{MSG_REMEDY_LONGER_SESSION, ADVICE_OF_WORKLOAD, "session.timeout.ms",
		CHANGE_UP_TO, "45000", NULL, "45000"},
	{MSG_REMEDY_POLL_OVERDUE, ADVICE_OF_WORKLOAD, "max.poll.interval.ms",
		CHANGE_UP_TO, "300000", NULL, "300000"},
	{MSG_USUAL_HANDOVER, ADVICE_OF_WORKLOAD, "heartbeat.interval.ms",
		CHANGE_DOWN_TO, "300", NULL, NULL},
	{MSG_USUAL_REBALANCE, ADVICE_OF_WORKLOAD, "partition.assignment.strategy",
		CHANGE_TO, NULL, value_cooperative, NULL},
	{MSG_REMEDY_COMMIT_COOPERATIVE, ADVICE_OF_WORKLOAD, "partition.assignment.strategy",
		CHANGE_TO, NULL, value_range, NULL},
};
/* clang-format on */

/* Of the nodes' settings, a run knows those that predictions use, and those of `--set`. "": unknown. Caller frees. */
static char *change_recorded_value(const struct advice_search *s,
				   const struct workload_plan *w,
				   const struct change_row *row)
{
	enum setting_id id = kafka_setting_of_key(row->setting);
	struct setting_value has;

	if (w && row->scope == ADVICE_OF_WORKLOAD)
		return xstrdup(params_text(&w->config, row->setting,
					   row->usual ? row->usual : ""));
	for (size_t i = 0; id == SETTING_COUNT && i < s->plan->overrides.len; i++)
		if (strcmp(s->plan->overrides.items[i].name, row->setting) == 0)
			return xstrdup(override_value(&s->plan->overrides.items[i]));
	if (id == SETTING_COUNT)
		return xstrdup("");
	has = w && row->scope == ADVICE_OF_TOPIC
		      ? topic_setting_at(&s->f->run->settings, w->topic, id,
					 s->scope.to_ns)
		      : cluster_setting_at(&s->f->run->settings, id, s->scope.to_ns);
	if (has.source == SOURCE_UNKNOWN)
		return xstrdup("");
	return advice_setting_text(id, has.value);
}

char *advice_setting_text(enum setting_id id, int64_t value)
{
	if (!kafka_setting_rows[id].unit)
		return xstrdup(value ? "true" : "false");
	return xasprintf("%" PRId64, value / kafka_setting_rows[id].unit);
}

static bool change_is_made(enum change_direction direction,
			   const struct advised_setting *c)
{
	int64_t now, advised;

	if (direction == CHANGE_TO || !str_to_int(c->value, &now) ||
	    !str_to_int(c->advised, &advised))
		return strcmp(c->value, c->advised) == 0;
	return direction == CHANGE_UP_TO ? now >= advised : now <= advised;
}

/* `w` may be NULL for a setting of the nodes. */
static struct next_step change_step(const struct advice_search *s,
				    const struct workload_plan *w,
				    const struct change_row *row)
{
	struct advised_setting c = {row->setting, change_recorded_value(s, w, row),
				    row->value ? xstrdup(row->value)
					       : row->find_value(s, w)};

	if (!w || row->scope == ADVICE_OF_NODES)
		return next_step_of_change(row->scope, NULL, c);
	return next_step_of_change(row->scope,
				   row->scope == ADVICE_OF_TOPIC ? w->topic : w->name, c);
}

/* A number can go further than its row, so its fix stays in words. */
bool advise_client(struct advice_search *s, const struct workload_plan *w,
		   struct message fix)
{
	bool is_in_effect = false, has_settings = w && (w->kind == WORKLOAD_PRODUCE ||
							w->kind == WORKLOAD_CONSUME);

	for (size_t i = 0; fix.en && i < ARRAY_LEN(change_rows); i++) {
		const struct change_row *row = &change_rows[i];
		struct next_step step;

		if (row->fix != fix.id ||
		    (row->scope != ADVICE_OF_NODES && !has_settings))
			continue;
		step = change_step(s, w, row);
		if (step.changes->advised &&
		    !change_is_made(row->direction, step.changes)) {
			advise_step(s, step, fix);
			return true;
		}
		is_in_effect = row->direction == CHANGE_TO && row->value;
		next_step_release(&step);
	}
	if (is_in_effect || !fix.en)
		return false;
	advise_step(s, NEXT_STEP_IN_WORDS, fix);
	return true;
}

void advise_in_words(struct advice_search *s, struct message fix)
{
	(void)advise_client(s, NULL, fix);
}
