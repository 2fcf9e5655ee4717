/*
 * workload_setup.c - completes the plan with what only the running cluster tells: the partitions
 * and ends of existing topics, and the bootstrap servers of workloads.
 */
#include "base/mem.h"
#include "model/kafka/java_keys.h"
#include "runner/admin/cluster_description.h"
#include "runner/admin/new_topics.h"
#include "runner/run/running.h"
#include "runner/selector/selector.h"

/* A service of the Compose file may create a topic only when the brokers are ready. */
#define CREATED_NS (60 * NS_PER_S)
/* for what is there already to be reported */
#define REPORTED_NS (5 * NS_PER_S)
#define ANSWERED_NS (60 * NS_PER_S)
#define AGAIN_NS    (250 * NS_PER_MS)
enum { CALL_MS = 5000 };

/* `index`: of a topic or a workload of the plan. */
typedef int setup_attempt_fn(struct running_scenario *r, size_t index, struct err *e);

/* Fails with the error of the last attempt. */
static int setup_attempt(struct running_scenario *r, setup_attempt_fn *attempt,
			 size_t index, int64_t patience_ns, struct err *e)
{
	int64_t until_ns = clock_now(&r->clock) + patience_ns;

	for (;;) {
		struct err why = {0};

		if (attempt(r, index, &why) == 0)
			return 0;
		if (clock_now(&r->clock) >= until_ns) {
			*e = why;
			return -1;
		}
		if (running_wait_until(r, clock_now(&r->clock) + AGAIN_NS, e) < 0)
			return -1;
	}
}

/* ---- existing topics ---- */

static int existing_await(struct running_scenario *r, size_t index, struct err *e)
{
	const char *name = r->plan->topics[index].name;
	bool is_there = false;

	if (admin_has_topic(r->cluster, name, REPORTED_NS, &is_there, e) < 0)
		return -1;
	return is_there
		       ? 0
		       : err_set(e, CODE_EXISTING_TOPIC,
				 "topic '%s' has 'existing: true', but project '%s' has no such topic, or the user may not see it: correct the name, or leave out 'existing' to let the run create it",
				 name, r->topology->project);
}

static int existing_read(struct running_scenario *r, struct topic_plan *t,
			 const struct described_topic *found, struct err *e)
{
	const char *policy = described_config(found, "cleanup.policy");

	if (policy && strstr(policy, "compact") && plan_writes_to(r->plan, t->name))
		return err_set(
			e, CODE_EXISTING_TOPIC,
			"topic '%s' is compacted: test records could replace its records, and removed ones could not be told from lost ones; use another topic",
			t->name);
	t->partitions = (int)found->n_partitions;
	t->replication = INT32_MAX;
	for (size_t i = 0; i < found->n_partitions; i++)
		if ((int)found->partitions[i].replicas.len < t->replication)
			t->replication = (int)found->partitions[i].replicas.len;
	return 0;
}

static int existing_describe(struct running_scenario *r, size_t index, struct err *e)
{
	struct topic_plan *t = &r->plan->topics[index];
	const struct described_topic *found = NULL;
	SCOPED(description_release) struct description d = {0};

	cluster_read_description(r->cluster, REPORTED_NS, &d);
	for (size_t i = 0; i < d.n_topics; i++)
		if (strcmp(d.topics[i].name, t->name) == 0)
			found = &d.topics[i];
	return found && found->n_partitions && found->configs_told
		       ? existing_read(r, t, found, e)
		       : err_set(e, CODE_EXISTING_TOPIC,
				 "no broker reports the partitions and settings of topic '%s': check that the user may describe it",
				 t->name);
}

/* The highest partition that the scenario requires of the workload's topic. */
static int64_t workload_last_partition(const struct plan *plan,
				       const struct workload_plan *w)
{
	int64_t last = w->kind == WORKLOAD_CONSUME ? w->members - 1 : w->partition;

	for (size_t i = 0; i < plan->n_expects; i++) {
		const struct params *p = &plan->expects[i].params;

		if (strcmp(params_text(p, "workload", ""), w->name) == 0 &&
		    params_num(p, "partition", 0) > last)
			last = params_num(p, "partition", 0);
	}
	return last;
}

/* Members of the run would take partitions from the user's consumers, and move their offsets. */
static int existing_check_group(struct running_scenario *r, const struct workload_plan *w,
				struct err *e)
{
	bool is_there = false;

	if (admin_has_group(r->cluster, w->group, ANSWERED_NS, &is_there, e) < 0)
		return -1;
	return is_there
		       ? err_set(e, CODE_EXISTING_TOPIC,
				 "consumer group '%s' exists already, and workload '%s' would take its partitions and move its offsets: give the workload another 'group'",
				 w->group, w->name)
		       : 0;
}

static int existing_fit_workload(struct running_scenario *r, struct workload_plan *w,
				 struct err *e)
{
	const struct topic_plan *t = plan_topic(r->plan, w->topic);
	int64_t last = workload_last_partition(r->plan, w);

	if (!t || !t->existing)
		return 0;
	if (topic_lacks_partition(t, last))
		return err_set(
			e, CODE_EXISTING_TOPIC,
			"topic '%s' has %d partition%s, and workload '%s' needs %lld: lower its 'members' or 'partition'",
			t->name, t->partitions, t->partitions == 1 ? "" : "s", w->name,
			(long long)last + 1);
	if (workload_is_java(w) && w->kind == WORKLOAD_PRODUCE && !w->keys)
		w->keys = java_fewest_keys(t->partitions);
	return w->group ? existing_check_group(r, w, e) : 0;
}

int running_find_existing_topics(struct running_scenario *r, struct err *e)
{
	bool may_come = !cluster_is_adopted(r->cluster) &&
			r->topology->n_aux_services > 0;

	for (size_t i = 0; i < r->plan->n_topics; i++) {
		if (!r->plan->topics[i].existing)
			continue;
		running_stage(r, "looking for topic '%s'", r->plan->topics[i].name);
		if (setup_attempt(r, existing_await, i,
				  may_come ? CREATED_NS : REPORTED_NS, e) < 0 ||
		    setup_attempt(r, existing_describe, i, REPORTED_NS, e) < 0)
			return -1;
	}
	for (size_t i = 0; i < r->plan->n_workloads; i++)
		if (existing_fit_workload(r, &r->plan->workloads[i], e) < 0)
			return -1;
	return 0;
}

static int existing_find_start(struct running_scenario *r, size_t index, struct err *e)
{
	int64_t wall_ms = clock_to_wall(&r->clock, clock_now(&r->clock)) / NS_PER_MS;

	return load_find_start_offsets(&r->plan->topics[index], r->topology, wall_ms,
				       CALL_MS, e);
}

static int existing_begin(struct running_scenario *r, size_t index, struct err *e)
{
	const struct topic_plan *t = &r->plan->topics[index];

	if (setup_attempt(r, existing_find_start, index, ANSWERED_NS, e) < 0)
		return -1;
	if (plan_writes_to(r->plan, t->name))
		running_announce(r, FACT(TOPIC_EXISTS, t->name));
	return 0;
}

/* ---- bootstrap servers and groups ---- */

static int bootstrap_select(struct running_scenario *r, const struct workload_plan *w,
			    struct ids *out, struct err *e)
{
	struct selector s = {0};
	struct selector_place place;
	SCOPED(strbuf_release) struct strbuf seen = STRBUF_INIT;
	struct view view;
	struct rng rng;
	struct selector_world world = {.topology = r->topology,
				       .view = &view,
				       .now_ns = clock_now(&r->clock),
				       .rng = &rng,
				       .plan = r->plan,
				       .ask = &selector_cluster_queries,
				       .ask_arg = r->cluster};
	int rc;

	if (selector_parse(w->bootstrap, &s, &place, e) < 0)
		return -1;
	rng_init(&rng, r->plan->seed, w->name);
	observer_view(r->observer, &view);
	rc = selector_resolve(&s, &world, out, &seen, e);
	view_release(&view);
	selector_release(&s);
	return rc;
}

/* The observer may not have seen a new topic yet. */
static int bootstrap_resolve(struct running_scenario *r, size_t index, struct err *e)
{
	struct workload_plan *w = &r->plan->workloads[index];
	struct ids selected = {0};
	int rc = bootstrap_select(r, w, &selected, e);

	for (size_t i = 0; i < r->topology->len; i++) {
		const struct node *n = &r->topology->nodes[i];

		if ((n->roles & ROLE_BROKER) && n->broker.host &&
		    ids_has(&selected, n->id))
			ids_add(&w->bootstrap_nodes, n->id);
	}
	ids_release(&selected);
	if (rc == 0 && !w->bootstrap_nodes.len)
		rc = err_set(e, CODE_PICKED_WRONG,
			     "it selects no broker that clients can reach");
	return rc < 0 ? err_wrap(e, "'bootstrap: %s' of workload '%s'", w->bootstrap,
				 w->name)
		      : 0;
}

static int group_position(struct running_scenario *r, size_t index, struct err *e)
{
	return load_position_group(r->plan, &r->plan->workloads[index], r->topology,
				   CALL_MS, e);
}

int running_prepare_workloads(struct running_scenario *r, struct err *e)
{
	for (size_t i = 0; i < r->plan->n_topics; i++)
		if (r->plan->topics[i].existing && existing_begin(r, i, e) < 0)
			return -1;
	for (size_t i = 0; i < r->plan->n_workloads; i++) {
		if (r->plan->workloads[i].bootstrap &&
		    setup_attempt(r, bootstrap_resolve, i, REPORTED_NS, e) < 0)
			return -1;
		if (setup_attempt(r, group_position, i, ANSWERED_NS, e) < 0)
			return -1;
	}
	return 0;
}
