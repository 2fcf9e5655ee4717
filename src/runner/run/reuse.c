/* reuse.c - leaves a cluster to the next run of a series, in the state in which it started. */
#include "runner/run/reuse.h"

#include "base/file.h"
#include "base/log.h"
#include "base/rng.h"
#include "base/word_list.h"
#include "model/plan/action.h"
#include "model/plan/expectation.h"
#include "model/run/peculiar_setup.h"
#include "runner/admin/new_topics.h"
#include "runner/fault/heal.h"
#include "runner/record/reader.h"
#include "runner/run/running.h"

/* After this time a new cluster is the faster way. */
#define RESET_NS (10 * NS_PER_S)

/* ---- which runs ---- */

/* Nothing of these is left when the faults are reverted and the topics deleted. */
static const char traceless_actions[] =
	"add-partitions burst corrupt-packets delay duplicate-packets elect heal kill kill-client lose-responses loss move note "
	"partition pause pause-client rate reorder-packets repeat restart rolling-restart scale-group slow-client start "
	"start-client stop stop-client storm unpause wait";

static bool action_leaves_trace(const struct action_plan *a)
{
	for (size_t i = 0; action_traits(a->kind) & ACTION_RESTARTS && i < a->params.len;
	     i++)
		if (action_config_key(&a->params.item[i]) ||
		    params_get(&a->params, "image") ||
		    params_num(&a->params, "new_address", 0))
			return true;
	return !word_list_has(traceless_actions, a->kind);
}

/* A command or program of the user can change anything. */
static bool plan_runs_users_code(const struct plan *p)
{
	for (size_t i = 0; i < p->n_expects; i++)
		if (expect_is(&p->expects[i], EXPECT_RUNS_COMMAND))
			return true;
	for (size_t i = 0; i < p->n_workloads; i++)
		if (operation_is_of_application(workload_operation(&p->workloads[i])))
			return true;
	return p->n_setup || p->n_programs;
}

static bool plan_has_existing_topic(const struct plan *p)
{
	for (size_t i = 0; i < p->n_topics; i++)
		if (p->topics[i].existing)
			return true;
	return false;
}

static uint64_t key_with(uint64_t key, const char *text)
{
	struct rng mixed;

	rng_init(&mixed, key, text ? text : "");
	return rng_next(&mixed);
}

static uint64_t key_with_params(uint64_t key, const struct params *p)
{
	for (size_t i = 0; i < p->len; i++)
		key = key_with(key_with(key, p->item[i].name), p->item[i].text);
	return key_with(key, NULL);
}

uint64_t reuse_key(const struct plan *p, const struct topology *t)
{
	uint64_t key = key_with(key_with(cpu_priority_for_plan(p), p->compose), t->image);

	if (!p->compose || t->n_aux_services || t->hosts.len || p->replace.nodes ||
	    p->capture || plan_runs_users_code(p) || plan_has_existing_topic(p) ||
	    plan_first_action(p, action_leaves_trace))
		return 0;
	for (size_t i = 0; i < p->more_compose.len; i++)
		key = key_with(key, p->more_compose.items[i]);
	for (const struct override *o = p->overrides.items;
	     o < p->overrides.items + p->overrides.len; o++)
		if (o->place < OVERRIDE_TOPICS || o->place > OVERRIDE_CLIENTS)
			key = key_with(
				key_with(key_with(key + o->place, o->target), o->name),
				o->value);
	return key_with_params(key, &p->variables) | 1;
}

/* ---- taking it over ---- */

/* What only the start of the cluster has shown, such as Kafka's version. */
void running_inherit_environment(struct running_scenario *r)
{
	struct params *own = &r->header.environment;
	struct run_header earlier = {0};

	if (!r->opts->earlier_dir)
		return;
	params_set(own, SHARED_CLUSTER, path_last(r->opts->earlier_dir), 0);
	if (run_read_header(&earlier, r->opts->earlier_dir, &(struct err){0}) < 0)
		return;
	for (size_t i = 0; i < earlier.environment.len; i++) {
		const struct param *x = &earlier.environment.item[i];

		if (!params_get(own, x->name))
			params_set(own, x->name, x->text, x->num);
	}
	run_header_release(&earlier);
}

/* ---- leaving it ---- */

static bool run_was_orderly(const struct running_scenario *r)
{
	return r->ending == ENDING_USUAL && !r->is_overloaded && !r->is_too_small &&
	       !signals_seen(&r->signals);
}

/* Groups and transactions go with Kafka's internal topics, which the next run creates anew. */
bool running_reset_cluster(struct running_scenario *r)
{
	struct err why = {0};

	/* Only in an empty cluster of kchaos is each topic one that the run has made. */
	if (!run_was_orderly(r) || !r->began_empty)
		return false;
	running_stage(r, "deleting the topics, for the next run");
	if (heal(r->cluster, r->journal, running_log_heal, r, NULL, &why) == 0 &&
	    journal_pending(r->journal) == 0 &&
	    cluster_ready(r->cluster, RESET_NS, NULL, NULL, &why) == 0 &&
	    admin_delete_all_topics(r->cluster, RESET_NS, &why) == 0)
		return true;
	log_debug("run", "the next run gets a new cluster: %s", why.msg);
	return false;
}

void running_note_emptiness(struct running_scenario *r)
{
	r->began_empty = r->opts->out_left_cluster &&
			 !cluster_has_users_logs(r->cluster) &&
			 admin_lacks_topics(r->cluster);
}
