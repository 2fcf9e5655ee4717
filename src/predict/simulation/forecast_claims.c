/* forecast_claims.c - where a forecast says "no claim", because there is no rule. */
#include "base/mem.h"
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
	if (type && !type->lasts &&
	    sim_has_rule(a->kind)) /* as a restart with a setting */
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
	return m->in_phase;
}

static void missing_rules_release(struct missing_rules *m)
{
	free(m->in_phase);
	free(m->until_heal);
	free(m->for_good);
}

/* ---- clusters and clients without a rule ---- */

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
	if (s->invalid_key)
		return xasprintf("the value that the Compose file gives %s",
				 s->invalid_key);
	return NULL;
}

/* The rules know librdkafka and Kafka's Java client, if they write to each partition whatever its
 * state. */
const char *forecast_unknown_workload(const struct workload_plan *w)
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
	if (w->client && !w->is_java && strcmp(w->client, DEFAULT_CLIENT) != 0)
		return "there are rules only for librdkafka and Kafka's Java client";
	if (w->spread == SPREAD_KEY && (is_random || !w->keys))
		return "there is no rule for a client that chooses the partition";
	return NULL;
}

/* ---- the whole ---- */

static void mark_workloads(const struct plan *plan, struct expected_phase *phase,
			   bool knows_java)
{
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];

		phase->workloads[i].is_short = phase->length_ns.most < 300 * NS_PER_MS;
		phase->workloads[i].has_claim =
			!phase->no_claim && !forecast_unknown_workload(w) &&
			(knows_java || !w->is_java ||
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

		if (plan->phases[p].n_actions && !all.for_good)
			all.for_good = missing_for_failures(&f->in);
		if (missing_in_phase(f, p, false, &all))
			missing_rule_replace(&phase->no_claim, all.in_phase);
		mark_workloads(plan, phase, !missing_in_phase(f, p, true, &java));
		has_claims &= !phase->no_claim;
	}
	for (size_t i = 0; !has_claims && i < plan->n_workloads; i++)
		mark_records_unknown(&f->records[i]);
	missing_rules_release(&all);
	missing_rules_release(&java);
}
