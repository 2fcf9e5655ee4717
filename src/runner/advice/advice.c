/* advice.c - which search follows each failed expectation. */
#include "runner/advice/fixes.h"

#include "base/mem.h"
#include "model/kafka/image_maker.h"
#include "model/run/health.h"
#include "runner/analyse/subjects/application.h"

/* clang-format off */
/* What is looked for after an expectation failed, and where to look if nothing is found. */
static const struct advice_lookup {
	void (*search)(struct advice_search *s);
	/* MSG_COUNT: no hint, because the expectation's own result says what to do. */
	enum msg_id where;
} advice_lookups[SEARCH_COUNT] = {
	[SEARCH_NOWHERE] = {NULL, MSG_LOOK_AT_REPORT},
	[SEARCH_OUTAGES] = {advise_on_outages, MSG_LOOK_AT_OUTAGES},
	[SEARCH_DELAYS] = {advise_on_outages, MSG_LOOK_AT_LOAD},
	[SEARCH_THROUGHPUT] = {advise_on_throughput, MSG_LOOK_AT_LOAD},
	[SEARCH_GROUPS] = {advise_on_groups, MSG_LOOK_AT_REPORT},
	[SEARCH_STALLS] = {advise_on_stalls, MSG_LOOK_AT_PROGRAMS},
	[SEARCH_QUORUM] = {advise_on_quorum, MSG_LOOK_AT_CONTROLLERS},
	[SEARCH_ELECTIONS] = {advise_on_cluster, MSG_LOOK_AT_CONTROLLERS},
	[SEARCH_CONTROLLERS] = {NULL, MSG_LOOK_AT_CONTROLLERS},
	[SEARCH_REPLICAS] = {advise_on_replica_states, MSG_LOOK_AT_PARTITIONS},
	[SEARCH_LEADERS] = {advise_on_leaders, MSG_LOOK_AT_PARTITIONS},
	[SEARCH_ISR_CHURN] = {advise_on_cluster, MSG_LOOK_AT_PARTITIONS},
	[SEARCH_LOSSES] = {advise_on_losses, MSG_LOOK_AT_RECORDS},
	[SEARCH_RETRIES] = {advise_on_retries, MSG_LOOK_AT_RECORDS},
	[SEARCH_SKIPS] = {advise_on_skips, MSG_LOOK_AT_RECORDS},
	[SEARCH_DESIGN] = {NULL, MSG_COUNT},
	[SEARCH_HEALTH] = {advise_on_health, MSG_LOOK_AT_REPORT},
	[SEARCH_COMMAND] = {NULL, MSG_LOOK_AT_COMMAND},
	[SEARCH_EXITS] = {advise_on_exits, MSG_LOOK_AT_LOGS},
};
/* clang-format on */

const char *advice_scope_name(enum advice_scope s)
{
	return s == ADVICE_OF_NODES   ? "nodes"
	       : s == ADVICE_OF_TOPIC ? "topic"
				      : "workload";
}

static const struct advice_lookup *advice_lookup_of(const struct expect_plan *x)
{
	const struct expect_row *row = expect_row_find(x->kind);

	if (params_get(&x->params, "group"))
		return &advice_lookups[SEARCH_STALLS];
	return &advice_lookups[row ? row->advice : SEARCH_NOWHERE];
}

/* For `has_passed`. A sum may be over its limit although no workload alone is. Caller frees. */
static bool *advice_find_passed(const struct advice_search *s)
{
	bool *has_passed = xcalloc(s->plan->n_workloads + 1, sizeof(*has_passed));
	bool has_culprit = false;

	for (size_t i = 0; i < s->plan->n_workloads; i++) {
		enum verdict alone = expectation_is_about(s->f, s->x, i)
					     ? expectation_verdict_of_workload(s->f, s->x,
									       i)
					     : VERDICT_INCONCLUSIVE;

		has_passed[i] = alone == VERDICT_PASS;
		has_culprit |= alone == VERDICT_FAIL;
	}
	if (has_culprit)
		return has_passed;
	free(has_passed);
	return NULL;
}

bool advice_suspects(const struct advice_search *s, size_t workload)
{
	return expectation_is_about(s->f, s->x, workload) &&
	       !(s->has_passed && s->has_passed[workload]);
}

bool advice_is_about(const struct advice_search *s, size_t workload)
{
	const struct workload_plan *w = &s->plan->workloads[workload];
	bool may_feed = w->kind == WORKLOAD_PRODUCE &&
			params_num(&s->x->params, "end_to_end", 0);

	for (size_t i = 0; may_feed && i < s->plan->n_workloads; i++)
		if (advice_suspects(s, i) &&
		    strcmp(s->plan->workloads[i].topic, w->topic) == 0)
			return true;
	return advice_suspects(s, workload);
}

const struct scheduled_load *advice_load(const struct advice_search *s, size_t workload)
{
	const struct workload_finding *w = &s->f->workloads[workload];

	return s->x->phase < 0 ? &w->run : &w->phases[s->x->phase];
}

static bool advise_on_lost_voter(struct advice_search *s)
{
	const struct ids *lost = &changes_voters_at(&s->f->changes,
						    s->f->phases[s->x->phase].end_ns)
					  ->lost;
	const struct node *n = lost->len ? topology_by_id(&s->f->run->header.topology,
							  lost->id[0])
					 : NULL;

	return n && advise_by_rank((struct fix_case){s, FIX_CLUSTER, SEARCH_QUORUM,
						     .name = n->name},
				   RANK_PRECEDES, RANK_PRECEDES);
}

/* Removes advice about the canary topic, which kchaos has deleted. Returns whether there was any. */
static bool advice_drop_canary(struct advice_search *s)
{
	const struct topic_plan *canary = plan_canary(s->plan);
	size_t kept = 0, before = s->found.len;

	for (size_t i = 0; i < before; i++)
		if (canary && s->found.at[i].scope == ADVICE_OF_TOPIC &&
		    str_is(s->found.at[i].of, canary->name))
			next_step_release(&s->found.at[i]);
		else
			s->found.at[kept++] = s->found.at[i];
	s->found.len = kept;
	return kept < before;
}

int advice_older_kafka(const struct findings *f)
{
	struct setting_value has = cluster_setting_at(&f->run->settings, SETTING_VERSION,
						      f->begin_ns);

	return has.source != SOURCE_UNKNOWN &&
			       has.value < image_kafka_version(NEWEST_KAFKA_IMAGE)
		       ? (int)has.value
		       : 0;
}

static void advise_on_version(struct advice_search *s)
{
	int version = advice_older_kafka(s->f);

	/* The last release but one is hardly ever the reason. */
	if (version && version + 1 < image_kafka_version(NEWEST_KAFKA_IMAGE) &&
	    run_has_started_nodes(&s->f->run->header))
		advise_hint(
			s, MESSAGE(HINT_OLD_KAFKA,
				   message_textf("%d.%d", version / 100, version % 100)));
}

struct next_steps next_steps_of(const struct findings *f, const struct expect_result *j)
{
	const struct expect_plan *x = j->expect;
	const struct advice_lookup *lookup = advice_lookup_of(x);
	struct advice_search s = {.f = f,
				  .plan = &f->run->header.plan,
				  .x = x,
				  .scope = {f->begin_ns, f->end_ns}};

	if (j->verdict != VERDICT_FAIL)
		return s.found;
	/* The report's list of the cluster's weaknesses already names the setting and its fix. */
	if (expect_is(x, EXPECT_OF_ALL_PARTITIONS) && f->design.n_weaknesses)
		return s.found;
	if (expect_is(x, EXPECT_OF_QUORUM) && x->phase >= 0 && advise_on_lost_voter(&s))
		return s.found;
	if (advise_on_user_data(&s, j))
		return s.found;
	if (x->phase >= 0)
		s.scope = (struct span){f->phases[x->phase].begin_ns,
					f->phases[x->phase].end_ns};
	if (lookup->search == advise_on_outages && !params_get(&x->params, "workload"))
		s.has_passed = advice_find_passed(&s);
	if (lookup->search)
		lookup->search(&s);
	free(s.has_passed);
	s.has_passed = NULL;
	if (advice_drop_canary(&s))
		return s.found;
	if (application_explains(f, x) || expect_is(x, EXPECT_IS_INVARIANT))
		return s.found;
	advise_on_ids(&s);
	if (s.found.len == 0 && lookup->where != MSG_COUNT) {
		advise_hint(&s, MESSAGE(HINT_NO_SETTING, x->kind,
					message_make(lookup->where, NULL)));
		advise_on_version(&s);
	}
	return s.found;
}

struct next_steps next_steps_of_problem(const struct findings *f,
					const struct application_client *c,
					const struct client_problem *p)
{
	struct advice_search s = {
		.f = f, .plan = &f->run->header.plan, .scope = {f->begin_ns, f->end_ns}};

	(void)advise((struct fix_case){&s, FIX_PROBLEM, (int)p->kind,
				       c->connector ? c->connector->name : "NAME",
				       .application = c, .problem = p});
	return s.found;
}
