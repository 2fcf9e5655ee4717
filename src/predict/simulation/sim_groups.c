/* sim_groups.c - clients that end or return, and consumer groups that give their partitions to others. */
#include "model/plan/action.h"
#include "model/plan/client_kind.h"
#include "model/run/coordinator.h"
#include "predict/simulation/simulation.h"

#include <string.h>

/* How a workload reads: without a group its partitions are never given to others. */
struct group_kind {
	bool is_group, is_new, is_static; /* new: group.protocol=consumer */
	int64_t session_ns, heartbeat_ns, poll_ns;
};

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
		.poll_ns = workload_setting_ns(w, "max.poll.interval.ms", 300000)};
}

/* Any share of the same size will do. */
static bool sim_member_has(const struct sim_workload *w, int member, size_t target)
{
	return member == ALL_MEMBERS ||
	       (w->members && (int)target % w->members == member);
}

static void sim_leave_unread(struct sim_target *t, int64_t until_ns, enum rule_id why)
{
	t->unread_until_ns = until_ns;
	t->unread_why = why;
}

/* When the group gives up on a member that ends or hangs now. */
static int64_t sim_member_expires(struct simulation *s, const struct sim_workload *w,
				  enum client_state state)
{
	struct group_kind g = group_kind_of(s, w->plan);
	int64_t session_ns = sim_between(s, g.session_ns - g.heartbeat_ns,
					 g.session_ns + g.heartbeat_ns);

	if (!g.is_group)
		return INT64_MAX;
	/* The heartbeats of librdkafka continue. */
	if (state == CLIENT_PAUSED && !client_kind_of(w->plan)->in_container)
		return s->now_ns + g.poll_ns +
		       (g.is_new ? session_ns : sim_between(s, 0, g.heartbeat_ns));
	if (state == CLIENT_STOPPED && !g.is_static)
		return s->now_ns + (g.is_new ? sim_between(s, 0, g.heartbeat_ns)
					     : sim_delay(s, RULE_MEMBER_STOPS));
	return s->now_ns + session_ns;
}

static void sim_member_ends(struct simulation *s, struct sim_workload *w, int member,
			    enum client_state state)
{
	struct group_kind g = group_kind_of(s, w->plan);
	int64_t expires_ns = sim_member_expires(s, w, state);
	enum rule_id why = state == CLIENT_STOPPED ? RULE_MEMBER_STOPS
						   : RULE_MEMBER_KILLED;

	if (!g.is_group || state == CLIENT_PAUSED)
		why = RULE_READER_AWAY;
	else if (g.is_static)
		why = RULE_STATIC_MEMBER;
	for (size_t i = 0; i < w->n_targets; i++) {
		struct sim_target *t = &w->targets[i];

		if (!sim_member_has(w, member, i))
			continue;
		t->reader = state;
		t->reader_why = why;
		t->expires_ns = expires_ns;
		sim_leave_unread(t, expires_ns, why);
	}
}

/* RULE_NO_MEMBER. A member without partitions is taken to run, unless all have ended. */
static void sim_note_empty_group(struct sim_workload *w, int member)
{
	if (member != ALL_MEMBERS && (size_t)w->members > w->n_targets)
		return;
	for (size_t i = 0; i < w->n_targets; i++)
		if (w->targets[i].reader == CLIENT_RUNNING)
			return;
	for (size_t i = 0; i < w->n_targets; i++)
		sim_leave_unread(&w->targets[i], INT64_MAX, RULE_NO_MEMBER);
}

/* Partitions that move to a new member are not read for a time. That of a member that is gone
 * moves when its session has ended. */
static void sim_members_join(struct simulation *s, struct sim_workload *w)
{
	int64_t takes_ns = sim_between(s, 0, group_kind_of(s, w->plan).heartbeat_ns);

	for (size_t i = 0; i < w->n_targets; i++) {
		struct sim_target *t = &w->targets[i];

		if (t->unread_why == RULE_NO_MEMBER)
			sim_leave_unread(t, t->expires_ns, t->reader_why);
		if (t->unread_until_ns < s->now_ns + takes_ns)
			sim_leave_unread(t, s->now_ns + takes_ns, RULE_MEMBER_JOINS);
	}
}

/* Members that return get their partitions back, or the group shares them anew. */
static void sim_members_return(struct simulation *s, struct sim_workload *w, int member)
{
	struct group_kind g = group_kind_of(s, w->plan);
	int64_t back_ns = s->now_ns + sim_delay(s, RULE_STATIC_MEMBER);
	bool joins = false;

	for (size_t i = 0; i < w->n_targets; i++) {
		struct sim_target *t = &w->targets[i];

		if (!sim_member_has(w, member, i) || t->reader == CLIENT_RUNNING)
			continue;
		if (s->now_ns < t->expires_ns && t->reader == CLIENT_PAUSED)
			sim_leave_unread(t, s->now_ns, t->reader_why);
		else if (s->now_ns < t->expires_ns && (!g.is_group || g.is_static))
			sim_leave_unread(t, back_ns, t->reader_why);
		else
			joins = true;
		w->needs_bootstrap |= t->reader != CLIENT_PAUSED;
		t->reader = CLIENT_RUNNING;
	}
	if (joins)
		sim_members_join(s, w);
}

void sim_resume_client(struct simulation *s, size_t workload, int member)
{
	struct sim_workload *w = &s->workloads[workload];

	w->needs_bootstrap |= w->is_absent && !w->is_paused;
	w->is_absent = false;
	if (w->operation == OPERATION_CONSUME)
		sim_members_return(s, w, member);
}

static void sim_set_members(struct simulation *s, struct sim_workload *w, int members)
{
	for (int m = members; m < w->members; m++)
		sim_member_ends(s, w, m, CLIENT_STOPPED);
	if (members == 0)
		sim_note_empty_group(w, ALL_MEMBERS);
	if (members > w->members)
		sim_members_join(s, w);
	for (size_t i = 0; members > 0 && members != w->members && i < w->n_targets; i++)
		w->targets[i].reader = CLIENT_RUNNING;
	w->members = members;
}

void sim_rescale_group(struct simulation *s, size_t workload)
{
	struct sim_workload *w = &s->workloads[workload];

	sim_set_members(s, w, w->plan->members);
}

static void sim_client_ends(struct simulation *s, struct sim_workload *w, int member,
			    enum client_state state)
{
	if (w->operation == OPERATION_CONSUME) {
		for (int m = 0; m < w->members; m++)
			if (member == ALL_MEMBERS || member == m)
				sim_member_ends(s, w, m, state);
		sim_note_empty_group(w, member);
		return;
	}
	w->is_absent = true;
	w->is_paused = state == CLIENT_PAUSED;
	if (workload_is_transactional(w->plan) && state != CLIENT_STOPPED)
		sim_abandon_transaction(s, w);
}

static void sim_change_workload(struct simulation *s, const struct action_plan *a,
				size_t workload)
{
	struct sim_workload *w = &s->workloads[workload];
	int member = (int)action_num_or(a, "member", ALL_MEMBERS);
	int64_t reverts_ns = sim_revert_time(s, a);
	const struct action_type *type = action_type_find(a->kind);

	if (type->traits & ACTION_STOPS_CLIENTS) {
		sim_client_ends(s, w, member, type->clients);
		if (reverts_ns != NEVER)
			sim_at(s, reverts_ns, SIM_RESUME_CLIENT, (int)workload)->member =
				member;
	} else if (type->traits & ACTION_STARTS_CLIENTS) {
		sim_resume_client(s, workload, member);
	} else {
		sim_set_members(s, w, (int)action_num(a, "members"));
		if (reverts_ns != NEVER)
			(void)sim_at(s, reverts_ns, SIM_RESCALE, (int)workload);
	}
}

void sim_change_clients(struct simulation *s, const struct action_plan *a,
			UNUSED node_set nodes)
{
	for (size_t i = 0; i < s->n_workloads; i++)
		if (action_text_is(a, "workload", s->workloads[i].plan->name))
			sim_change_workload(s, a, i);
}

/* ---- the coordinator ---- */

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
	return first + coordinator_partition(name, n);
}

/* RULE_SESSION_EXPIRES. Heartbeats need only the coordinator; to join again, members also need
 * its replicas. Kafka's Java client reads on without a coordinator. */
void sim_session_look(struct simulation *s, struct sim_workload *w)
{
	struct sim_session *session = &w->session;
	bool has_expired = session->expires_ns != NEVER &&
			   !sim_before(s, session->expires_ns);

	if (w->coordinator_at == NO_INDEX || workload_is_java(w->plan))
		return;
	if (sim_partition_obstacle(s, &s->partitions[w->coordinator_at],
				   has_expired ? USE_REQUEST : USE_FIRST_RECORD,
				   w) != RULE_NONE) {
		struct group_kind g = group_kind_of(s, w->plan);

		if (session->expires_ns == NEVER)
			session->expires_ns = s->now_ns + g.session_ns -
					      sim_between(s, 0, g.heartbeat_ns);
		session->found_ns = NEVER;
	} else if (session->expires_ns != NEVER) {
		if (session->found_ns == NEVER)
			session->found_ns = s->now_ns +
					    sim_short_delay(s, RULE_SESSION_EXPIRES);
		if (!sim_before(s, session->found_ns))
			*session = (struct sim_session){NEVER, NEVER};
	}
	if (session->expires_ns == NEVER || sim_before(s, session->expires_ns))
		return;
	for (size_t i = 0; i < w->n_targets; i++)
		if (w->targets[i].obstacle == RULE_NONE)
			w->targets[i].obstacle = RULE_SESSION_EXPIRES;
}
