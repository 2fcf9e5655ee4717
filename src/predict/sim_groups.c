/* sim_groups.c - clients that end or return, consumer groups that give their partitions to others, and transactions that
 * wait for their coordinator. */
#include "base/str.h"
#include "model/action_schedule.h"
#include "model/client_change.h"
#include "model/client_kind.h"
#include "model/coordinator.h"
#include "predict/simulation.h"

#include <string.h>

/* ---- groups ---- */

/* How a workload reads: without a group its partitions are never given to others. */
struct group_kind {
	bool is_group, is_new, is_static; /* new: group.protocol=consumer */
	int64_t session_ns, heartbeat_ns, poll_ns;
};

int64_t sim_client_setting_ns(const struct workload_plan *w, const char *key,
			      int64_t otherwise_ms)
{
	int64_t ms = otherwise_ms;

	(void)str_to_int(params_text(&w->config, key, ""), &ms);
	return ms * NS_PER_MS;
}

static struct group_kind group_kind_of(const struct simulation *s,
				       const struct workload_plan *w)
{
	struct failover_settings own = *s->settings;

	failover_settings_set_workload(&own, w);
	return (struct group_kind){
		.is_group = w->group != NULL,
		.is_new = workload_has_new_group_protocol(w),
		.is_static = params_text(&w->config, "group.instance.id", NULL) != NULL,
		.session_ns = own.group_session_ns,
		.heartbeat_ns = own.group_heartbeat_ns,
		.poll_ns = sim_client_setting_ns(w, "max.poll.interval.ms", 300000)};
}

/* Any share of the same size will do. */
static bool sim_member_has(const struct sim_workload *w, int member, size_t target)
{
	return member == ALL_MEMBERS || (int)target % w->members == member;
}

/* `for_ns` 0: it does not return by itself. */
static void sim_member_ends(struct simulation *s, struct sim_workload *w, int member,
			    enum client_state state, int64_t for_ns)
{
	struct group_kind g = group_kind_of(s, w->plan);
	int64_t back_ns = for_ns ? s->now_ns + for_ns + sim_delay(s, RULE_STATIC_MEMBER)
				 : INT64_MAX;
	int64_t session_ns = s->now_ns + sim_between(s, g.session_ns - g.heartbeat_ns,
						     g.session_ns + g.heartbeat_ns);
	bool is_paused = state == CLIENT_PAUSED;
	enum rule_id why = RULE_MEMBER_KILLED;

	if (!g.is_group || g.is_static || is_paused)
		why = RULE_STATIC_MEMBER;
	if (!g.is_group)
		session_ns = INT64_MAX;
	else if (is_paused &&
		 !client_kind_of(w->plan)->in_container) /* its heartbeats continue */
		session_ns = g.is_new ? session_ns + g.poll_ns
				      : s->now_ns + g.poll_ns +
						sim_between(s, 0, g.heartbeat_ns);
	else if (state == CLIENT_STOPPED && !g.is_static) {
		why = RULE_MEMBER_STOPS;
		session_ns = s->now_ns + (g.is_new ? sim_between(s, 0, g.heartbeat_ns)
						   : sim_delay(s, RULE_MEMBER_STOPS));
	}
	if (why == RULE_STATIC_MEMBER && back_ns < session_ns)
		session_ns = back_ns;
	for (size_t i = 0; i < w->n_targets; i++)
		if (sim_member_has(w, member, i)) {
			w->targets[i].unread_until_ns = session_ns;
			w->targets[i].unread_why = why;
		}
	s->changed_ns = s->now_ns;
}

/* Partitions that move to a new member are not read for a time. */
static void sim_members_join(struct simulation *s, struct sim_workload *w)
{
	int64_t until_ns = s->now_ns +
			   sim_between(s, 0, group_kind_of(s, w->plan).heartbeat_ns);

	for (size_t i = 0; i < w->n_targets; i++)
		if (w->targets[i].unread_until_ns < until_ns) {
			w->targets[i].unread_until_ns = until_ns;
			w->targets[i].unread_why = RULE_MEMBER_JOINS;
		}
	s->changed_ns = s->now_ns;
}

/* Members that return get their partitions back, or the group shares them anew. */
static void sim_members_return(struct simulation *s, struct sim_workload *w, int member)
{
	struct group_kind g = group_kind_of(s, w->plan);
	int64_t at_ns = s->now_ns + sim_delay(s, RULE_STATIC_MEMBER);

	if (g.is_group && !g.is_static) {
		sim_members_join(s, w);
		return;
	}
	for (size_t i = 0; i < w->n_targets; i++)
		if (sim_member_has(w, member, i) && w->targets[i].unread_until_ns > at_ns)
			w->targets[i].unread_until_ns = at_ns;
}

static void sim_set_members(struct simulation *s, struct sim_workload *w, int members)
{
	for (int m = members; m < w->members; m++)
		sim_member_ends(s, w, m, CLIENT_STOPPED, 0);
	if (members > w->members)
		sim_members_join(s, w);
	w->members = members;
}

static enum client_state sim_client_state(const char *action)
{
	if (strcmp(action, "kill-client") == 0)
		return CLIENT_KILLED;
	return strcmp(action, "pause-client") == 0 ? CLIENT_PAUSED : CLIENT_STOPPED;
}

static void sim_change_members(struct simulation *s, const struct action_plan *a,
			       size_t workload)
{
	struct sim_workload *w = &s->workloads[workload];
	int member = (int)action_num_or(a, "member", ALL_MEMBERS);
	int64_t for_ns = schedule_revert_after(a);

	if (strcmp(a->kind, "scale-group") == 0) {
		sim_set_members(s, w, (int)action_num(a, "members"));
		if (for_ns)
			sim_at(s, s->now_ns + for_ns, SIM_RESCALE, (int)workload);
	} else if (strcmp(a->kind, "start-client") == 0) {
		sim_members_return(s, w, member);
	} else {
		for (int m = 0; m < w->members; m++)
			if (member == ALL_MEMBERS || member == m)
				sim_member_ends(s, w, m, sim_client_state(a->kind),
						for_ns);
	}
}

/* What a producer does not send is not missed. */
void sim_change_clients(struct simulation *s, const struct action_plan *a,
			UNUSED node_set nodes)
{
	const char *name = action_text(a, "workload");

	for (size_t i = 0; i < s->n_workloads; i++)
		if (s->workloads[i].operation == OPERATION_CONSUME &&
		    strcmp(s->workloads[i].plan->name, name) == 0)
			sim_change_members(s, a, i);
}

void sim_rescale_group(struct simulation *s, size_t workload)
{
	struct sim_workload *w = &s->workloads[workload];

	sim_set_members(s, w, w->plan->members);
}

void sim_add_unread(const struct simulation *s, struct sim_target *t)
{
	if (t->obstacle == RULE_NONE && s->now_ns < t->unread_until_ns)
		t->obstacle = t->unread_why;
}

/* ---- transactions ---- */

/* The topic exists as soon as there is a transactional producer. */
bool sim_has_transactions(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (workload_is_transactional(&p->workloads[i]))
			return true;
	return false;
}

int sim_coordinator_of(struct simulation *s, const char *topic, const char *name)
{
	int n = 0, first = NO_INDEX;

	for (int i = 0; i < s->n_partitions; i++)
		if (strcmp(s->partitions[i].topic, topic) == 0) {
			first = first == NO_INDEX ? i : first;
			n++;
		}
	if (!n)
		return NO_INDEX;
	return first + (name ? coordinator_partition(name, n)
			     : (int)rng_below(&s->rng, (uint64_t)n));
}

static enum rule_id sim_coordinator_obstacle(const struct simulation *s,
					     const struct sim_workload *w, int partition)
{
	return partition == NO_INDEX ||
			       sim_partition_obstacle(s, &s->partitions[partition],
						      USE_WRITE_ALL, w->plan) == RULE_NONE
		       ? RULE_NONE
		       : RULE_COMMIT_WAITS;
}

/* While a commit waits, the producer sends nothing to any partition. */
void sim_transaction_step(struct simulation *s, struct sim_workload *w)
{
	enum rule_id why = sim_coordinator_obstacle(s, w, w->transactions_at);

	if (why == RULE_NONE && w->plan->source)
		why = sim_coordinator_obstacle(s, w, w->offsets_at);
	for (size_t i = 0; i < w->n_targets && why == RULE_NONE; i++)
		if (w->targets[i].obstacle != RULE_NONE)
			why = RULE_WHOLE_TRANSACTION;
	if (why != RULE_NONE) {
		w->commit_why = why;
		w->commits_ns = s->now_ns + w->commit_delay_ns;
	} else if (s->now_ns < w->commits_ns) {
		why = w->commit_why;
	} else {
		w->commit_delay_ns = sim_short_delay(s, RULE_COMMIT_WAITS);
	}
	for (size_t i = 0; i < w->n_targets; i++)
		if (w->targets[i].obstacle == RULE_NONE)
			w->targets[i].obstacle = why;
}
