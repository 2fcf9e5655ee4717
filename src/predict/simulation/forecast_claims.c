/* forecast_claims.c - where a forecast says "no claim", because there is no rule. */
#include "base/mem.h"
#include "base/str.h"
#include "model/plan/client_kind.h"
#include "predict/simulation/forecast.h"
#include "predict/simulation/simulation.h"

#include <string.h>

/* The first version of Kafka that the rules were tried with. */
enum { OLDEST_VERSION = 303 };

/* ---- actions without a rule ---- */

/* What has no rule, by how long it is in effect. NULL: nothing. */
struct missing_rules {
	char *in_phase, *until_heal, *for_good;
};

static void missing_rule_replace(char **to, const char *what)
{
	free(*to);
	*to = xstrdup_or_null(what);
}

/* Their effect outlasts them, and a cluster that is whole again does not show its end: other voters,
 * other partitions, a consumer's backlog. */
static bool action_leaves_change(const char *kind)
{
	return field_has_keyword(
		&(struct field){
			.choices = "add-voter|remove-voter|add-partitions|slow-client"},
		kind);
}

/* `left_ns`: from the latest start of the action to the end of its phase. */
static void missing_rules_add(struct missing_rules *m, const struct action_plan *a,
			      bool java, int64_t left_ns)
{
	const struct action_type *type = action_type_find(a->kind);
	char *what = sim_missing_rule(a, java);
	int64_t for_ns = action_num(a, "for");

	if (!what)
		return;
	missing_rule_replace(&m->in_phase, what);
	/* The second is, for example, a restart with a setting. */
	if (action_leaves_change(a->kind) ||
	    (type && !type->lasts && sim_has_rule(a->kind)))
		missing_rule_replace(&m->for_good, what);
	else if (!for_ns || for_ns > left_ns)
		missing_rule_replace(&m->until_heal, what);
	free(what);
}

/* Every node responds, and every partition has a leader and all its replicas in sync. */
static bool cluster_is_whole(const struct description *d)
{
	if (!d || !d->topics_told || d->leader < 0)
		return false;
	for (size_t i = 0; i < d->n_nodes; i++)
		if (!(d->nodes[i].is_broker ? d->nodes[i].broker_answers
					    : d->nodes[i].controller_answers ||
						      d->nodes[i].controller_hidden))
			return false;
	for (size_t t = 0; t < d->n_topics; t++)
		for (size_t i = 0; i < d->topics[t].n_partitions; i++) {
			const struct described_partition *p = &d->topics[t].partitions[i];

			if (p->leader < 0 || p->isr.len < p->replicas.len)
				return false;
		}
	return true;
}

/* What such an action leaves behind is unknown, too. So there is a claim again only in a finished
 * run, if the action was reverted and the cluster was whole when the phase began. */
static void missing_rules_begin_phase(struct missing_rules *m,
				      const struct seen_phase *seen)
{
	if (m->for_good || m->until_heal)
		missing_rule_replace(&m->in_phase,
				     m->for_good ? m->for_good : m->until_heal);
	else if (seen && cluster_is_whole(seen->state))
		missing_rule_replace(&m->in_phase, NULL);
	if (seen && seen->failed) {
		free(m->in_phase);
		m->in_phase = xasprintf("%s that has failed", seen->failed);
	}
}

/* A controller that is listed as an observer has no vote, or has had a new directory id. */
static bool state_has_other_voters(const struct description *d, const struct topology *t)
{
	size_t voters = 0;

	if (t->quorum == QUORUM_STATIC)
		return false;
	for (size_t i = 0; i < d->n_replicas; i++) {
		const struct node *n = topology_by_id(t, d->replicas[i].id);

		if (d->replicas[i].is_voter != (n && (n->roles & ROLE_CONTROLLER)))
			return true;
		voters += d->replicas[i].is_voter;
	}
	return voters && voters != topology_voters(t);
}

static bool state_has_other_partitions(const struct description *d,
				       const struct topic_plan *planned)
{
	const struct described_topic *t = description_topic(d, planned->name);

	for (size_t i = 0; t && i < t->n_partitions; i++)
		if ((int)t->partitions[i].replicas.len != planned->replication)
			return true;
	return t && (int)t->n_partitions != planned->partitions;
}

/* What a recorded state has that the simulation cannot adopt, whatever made the change; or NULL. */
static const char *missing_for_state(const struct forecast_input *in, size_t phase)
{
	const struct description *d = in->seen ? in->seen[phase].state : NULL;

	if (d && state_has_other_voters(d, in->topology))
		return "a quorum with other voters than the cluster's controllers";
	for (size_t i = 0; d && i < in->plan->n_topics; i++)
		if (state_has_other_partitions(d, &in->plan->topics[i]))
			return "a topic with other partitions or replicas than the scenario's";
	return NULL;
}

/* Returns what there is no rule for in this phase; valid until the next call. */
static const char *missing_in_phase(const struct forecast *f, size_t phase, bool java,
				    struct missing_rules *m)
{
	const struct phase_plan *p = &f->in.plan->phases[phase];
	int64_t begins_ns = 0;

	missing_rules_begin_phase(m, f->in.seen ? &f->in.seen[phase] : NULL);
	for (size_t i = 0; i < p->n_actions; i++) {
		const struct action_plan *a = &p->actions[i];
		int64_t takes_ns = sim_schedule_of(a->kind) != SIM_AT_ONCE
					   ? action_num(a, "for")
					   : 0,
			left_ns;

		begins_ns = a->at_ns > begins_ns ? a->at_ns : begins_ns;
		left_ns = f->phases[phase].length_ns.least - begins_ns;
		begins_ns += takes_ns;
		if (action_traits(a->kind) & ACTION_REVERTS_ALL)
			missing_rule_replace(&m->until_heal, NULL);
		missing_rules_add(m, a, java, left_ns);
		/* Without `for`, the last round may be at any time. */
		for (size_t k = 0; k < a->n_inner; k++)
			missing_rules_add(m, &a->inner[k], java,
					  takes_ns ? left_ns - takes_ns : 0);
	}
	if (!m->in_phase && !f->phases[phase].no_claim)
		missing_rule_replace(&m->in_phase, missing_for_state(&f->in, phase));
	return m->in_phase;
}

static void missing_rules_release(struct missing_rules *m)
{
	free(m->in_phase);
	free(m->until_heal);
	free(m->for_good);
}

/* ---- clusters without a rule ---- */

/* Of a cluster that cannot be simulated at all. Caller frees. */
static char *missing_for_cluster(const struct forecast_input *in)
{
	if (in->topology->len > SIM_NODES_MAX)
		return xasprintf("a cluster of more than %d nodes", SIM_NODES_MAX);
	for (size_t i = 0; i < in->plan->n_topics; i++)
		if (!topic_is_known(&in->plan->topics[i]))
			return xstrdup(
				"an existing topic, whose replicas and settings only the running cluster tells");
	return NULL;
}

bool forecast_knows_voters(const struct forecast_input *in)
{
	const struct description *first = in->seen ? in->seen[0].state : NULL;

	if (first && first->n_replicas)
		return !state_has_other_voters(first, in->topology);
	for (size_t i = 0; in->traits && i < in->topology->len; i++)
		if (in->traits[i].may_lack_vote)
			return false;
	return true;
}

/* Of a cluster whose reaction to a failure is unknown. Caller frees. */
static char *missing_for_failures(const struct forecast_input *in)
{
	const struct failover_settings *s = in->settings;

	if (!failover_version_is_known(s))
		return xstrdup(
			"an unknown version of Kafka; give the image a tag such as 4.3.1");
	if (s->version < OLDEST_VERSION)
		return xasprintf("Kafka %d.%d", (int)(s->version / 100),
				 (int)(s->version % 100));
	if (!forecast_knows_voters(in))
		return xstrdup(
			"a dynamic quorum in which some controller may have no vote");
	if (s->invalid_key)
		return xasprintf("the value that the Compose file gives %s",
				 s->invalid_key);
	return NULL;
}

/* ---- topics whose records Kafka removes ---- */

/* A run keeps its records for this much longer than its phases last: warm-up and read-back. */
#define AROUND_PHASES_NS (300 * NS_PER_S)

static int64_t forecast_length_ms(const struct forecast *f)
{
	int64_t ns = AROUND_PHASES_NS;

	for (size_t i = 0; i < f->in.plan->n_phases; i++)
		ns += f->phases[i].length_ns.most;
	return ns / NS_PER_MS;
}

/* As the cluster reported it, or else as the scenario declares it. NULL: the brokers' default. */
static const char *forecast_topic_config(const struct forecast *f, const char *topic,
					 const char *key)
{
	const struct description *d = f->in.seen ? f->in.seen[0].state : NULL;
	const struct described_topic *seen = d ? description_topic(d, topic) : NULL;
	const struct topic_plan *planned = plan_topic(f->in.plan, topic);

	if (seen && described_config(seen, key))
		return described_config(seen, key);
	return planned ? params_text(&planned->config, key, NULL) : NULL;
}

static bool limit_is_below(const char *text, int64_t value)
{
	int64_t n = 0;

	return str_to_int(text, &n) && n >= 0 && n < value;
}

static const char *topic_removal_on(const struct forecast *f, const char *topic,
				    const struct node_traits *broker)
{
	const char *policy = forecast_topic_config(f, topic, "cleanup.policy");
	const char *ms = forecast_topic_config(f, topic, "retention.ms");
	const char *bytes = forecast_topic_config(f, topic, "retention.bytes");
	int64_t length_ms = forecast_length_ms(f);
	bool expires = ms ? limit_is_below(ms, length_ms)
			  : broker->retention_ms && broker->retention_ms < length_ms;

	if (policy ? strstr(policy, "compact") != NULL : broker->compacts)
		return "there is no rule for which records compaction removes";
	if (expires || (bytes ? limit_is_below(bytes, INT64_MAX) : broker->limits_bytes))
		return "there is no rule for which records retention removes";
	return NULL;
}

static const char *topic_removal(const struct forecast *f, const char *topic)
{
	static const struct node_traits defaults;
	const char *why = NULL;

	for (size_t i = 0; !why && i < f->in.topology->len; i++)
		if (f->in.topology->nodes[i].roles & ROLE_BROKER)
			why = topic_removal_on(
				f, topic, f->in.traits ? &f->in.traits[i] : &defaults);
	return why;
}

const char *forecast_unknown_records(const struct forecast *f,
				     const struct workload_plan *w)
{
	return w->kind == WORKLOAD_PRODUCE ? topic_removal(f, w->topic) : NULL;
}

/* ---- clients without a rule ---- */

/* It starts late itself, or reads what such a producer writes. */
static bool workload_load_starts_late(const struct plan *plan,
				      const struct workload_plan *w)
{
	for (size_t i = 0; w->kind == WORKLOAD_CONSUME && i < plan->n_workloads; i++) {
		const struct workload_plan *p = &plan->workloads[i];

		if (p->kind == WORKLOAD_PRODUCE && p->starts_late &&
		    strcmp(p->topic, w->topic) == 0)
			return true;
	}
	return w->starts_late;
}

static bool workload_shares_group(const struct plan *plan, const struct workload_plan *w)
{
	size_t n = 0;

	for (size_t i = 0; i < plan->n_workloads; i++)
		n += workloads_read_together(w, &plan->workloads[i]);
	return n > 1;
}

/* The rules know librdkafka and Kafka's Java client, if they write to each partition whatever its
 * state. */
const char *forecast_unknown_workload(const struct forecast *f,
				      const struct workload_plan *w)
{
	enum operation operation = workload_operation(w);
	bool is_random = strcmp(params_text(&w->config, "partitioner", ""), "random") ==
			 0;

	if (operation_is_of_application(operation))
		return "the clients of an application are unknown";
	if (!workload_has_due_times(w))
		return "without a rate, outages are not measured";
	if (operation == OPERATION_PRODUCE && w->acks == ACKS_NONE)
		return "with acks=0, outages are not measured";
	if (w->client && !workload_is_java(w) && strcmp(w->client, DEFAULT_CLIENT) != 0)
		return "there are rules only for librdkafka and Kafka's Java client";
	if (w->spread == SPREAD_KEY && (is_random || !w->keys))
		return "there is no rule for a client that chooses the partition";
	if (workload_load_starts_late(f->in.plan, w))
		return "there is no rule for load that begins with start-client";
	if (workload_shares_group(f->in.plan, w))
		return "there is no rule for a group of several workloads";
	if (w->commit == COMMIT_SYNC)
		return "there is no rule for a consumer that waits for its commits";
	if (w->each_record_ns)
		return "there is no rule for the backlog of a consumer with each_record";
	return w->kind == WORKLOAD_CONSUME ? topic_removal(f, w->topic) : NULL;
}

/* ---- the whole ---- */

static void mark_workloads(const struct forecast *f, struct expected_phase *phase,
			   bool knows_java)
{
	const struct plan *plan = f->in.plan;

	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];

		phase->workloads[i].is_short = phase->length_ns.most < 300 * NS_PER_MS;
		phase->workloads[i].has_claim =
			!phase->no_claim && !forecast_unknown_workload(f, w) &&
			(knows_java || !workload_is_java(w) ||
			 workload_operation(w) != OPERATION_CONSUME);
	}
}

static void mark_records_unknown(struct expected_records *r)
{
	if (r->may_lose <= 0) {
		r->loss_is_unknown = true;
		r->may_lose = 1;
	}
	if (r->may_repeat <= 0) {
		r->repeat_is_unknown = true;
		r->may_repeat = 1;
	}
}

void forecast_mark_unknown(struct forecast *f)
{
	const struct plan *plan = f->in.plan;
	struct missing_rules all = {.for_good = missing_for_cluster(&f->in)}, java = {0};
	bool has_claims = true;

	for (size_t p = 0; p < plan->n_phases; p++) {
		struct expected_phase *phase = &f->phases[p];

		if (p >= plan_first_fault_phase(plan) && !all.for_good)
			all.for_good = missing_for_failures(&f->in);
		if (missing_in_phase(f, p, false, &all))
			missing_rule_replace(&phase->no_claim, all.in_phase);
		mark_workloads(f, phase, !missing_in_phase(f, p, true, &java));
		has_claims &= !phase->no_claim;
	}
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (!has_claims || forecast_unknown_records(f, &plan->workloads[i]))
			mark_records_unknown(&f->records[i]);
	missing_rules_release(&all);
	missing_rules_release(&java);
}
