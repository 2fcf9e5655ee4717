/*
 * sim_schedule.c - plays the actions of a scenario one after the other, with the schedules
 * (model/plan/action_schedule.h) and conditions (selector/condition.h) of a real run.
 */
#include "base/mem.h"
#include "model/cluster/quorum_report.h"
#include "model/plan/action_schedule.h"
#include "predict/simulation/simulation.h"
#include "runner/selector/condition.h"

#include <string.h>

/* ---- conditions ---- */

static bool sim_responds(const struct simulation *s, int node)
{
	return node != NO_INDEX && s->nodes[node].process == PROCESS_RUNNING &&
	       s->nodes[node].serves;
}

static int32_t sim_controller_id(const struct simulation *s)
{
	return s->controller == NO_INDEX ? -1 : s->nodes[s->controller].node->id;
}

static struct condition_partition sim_condition_partition(const struct simulation *s,
							  const struct sim_partition *p)
{
	struct condition_partition out = {
		.has_leader = p->leader != NO_INDEX,
		.leader_responds = sim_responds(s, p->leader),
		.leader_is_preferred = p->leader == p->replicas[0].node,
		.replicas = (size_t)p->n_replicas,
		.in_sync = (size_t)node_set_count(p->isr),
		.is_below_min_isr = node_set_count(p->isr) < p->min_insync};

	for (int i = 0; i < p->n_replicas; i++) {
		int node = p->replicas[i].node;

		out.responding += sim_responds(s, node);
		out.silent_in_sync += !sim_responds(s, node) && (p->isr & node_bit(node));
	}
	return out;
}

/* The caller frees its partitions. */
static struct condition_state sim_condition_state(const struct simulation *s)
{
	struct condition_state state = {.partitions = xcalloc((size_t)s->n_partitions + 1,
							      sizeof(*state.partitions)),
					.controller = sim_controller_id(s),
					.nodes = (size_t)s->n_nodes};
	size_t voters = 0;

	for (int i = 0; i < s->n_nodes; i++) {
		voters += s->nodes[i].is_voter && s->nodes[i].process == PROCESS_RUNNING;
		state.nodes_up += sim_responds(s, i);
		state.any_broker_responds |= s->nodes[i].is_broker && sim_responds(s, i);
	}
	for (int i = 0; i < s->n_partitions; i++)
		if (s->partitions[i].is_planned)
			state.partitions[state.n_partitions++] = sim_condition_partition(
				s, &s->partitions[i]);
	state.can_elect = voters >= quorum_majority(topology_voters(s->topology));
	state.has_no_broker = !state.any_broker_responds;
	return state;
}

static bool sim_cluster_holds(const struct simulation *s, const char *kind,
			      const char *want)
{
	struct condition_state state = sim_condition_state(s);
	bool holds = condition_holds_in(kind, want, &state, NULL);

	free(state.partitions);
	return holds;
}

/* `want`: "all", or the name of a workload. */
static bool sim_clients_are_served(const struct simulation *s, const char *want)
{
	for (size_t i = 0; i < s->n_workloads; i++) {
		const struct sim_workload *w = &s->workloads[i];
		int64_t quiet_ns = w->plan->late_after_ns + 500 * NS_PER_MS;

		if ((strcmp(want, "all") == 0 || strcmp(want, w->plan->name) == 0) &&
		    w->is_measured && s->now_ns - w->obstructed_ns < quiet_ns)
			return false;
	}
	return true;
}

bool sim_has_rule_for(const char *kind)
{
	enum condition c = condition_named(kind);

	return c != CONDITION_WRITTEN && c != CONDITION_REASSIGNMENTS &&
	       !condition_is_told_by(kind, TOLD_BY_OFFSETS);
}

bool sim_condition(const struct simulation *s, const char *kind, const char *want)
{
	if (condition_named(kind) == CONDITION_SERVED)
		return sim_clients_are_served(s, want);
	return sim_cluster_holds(s, kind, want);
}

static bool sim_has_settled(const struct simulation *s, const struct phase_plan *phase)
{
	struct condition_state state = sim_condition_state(s);
	enum failover_stage found = condition_settling_in(&state);

	free(state.partitions);
	for (size_t i = 0; found == FAILOVER_IS_OVER && i < s->n_workloads; i++)
		if (settling_awaits(phase, s->workloads[i].plan) &&
		    !sim_clients_are_served(s, s->workloads[i].plan->name))
			return false;
	return found != FAILOVER_GOES_ON;
}

void sim_settle(struct simulation *s, const struct phase_plan *phase)
{
	const int64_t deadline_ns = s->now_ns + rule_settling_limit_ns(s->settings);

	sim_run_until(s, s->now_ns + phase->for_ns);
	while (s->now_ns < deadline_ns && !sim_has_settled(s, phase))
		sim_step(s);
}

/* ---- one action ---- */

static bool sim_is_busy(const struct simulation *s, const struct action_plan *a,
			node_set nodes)
{
	bool restarts = action_traits(a->kind) & ACTION_RESTARTS;

	for (int i = 0; i < s->n_nodes; i++) {
		const struct sim_node *n = &s->nodes[i];

		if ((nodes & node_bit(i)) && (n->ends_ns != NEVER || n->loses_tail ||
					      (restarts && n->process == PROCESS_EXITED)))
			return true;
	}
	return s->election.plan == a;
}

/* Returns when the next action would begin. */
static void sim_await_action(struct simulation *s, const struct action_plan *a,
			     node_set nodes)
{
	/* The time limit of others ends the process itself. */
	int64_t until_ns = action_traits(a->kind) & ACTION_KILLS
				   ? s->now_ns + action_num(a, "timeout")
				   : INT64_MAX;

	sim_run_until(s, s->now_ns + 200 * NS_PER_MS);
	while (s->now_ns < until_ns && sim_is_busy(s, a, nodes))
		sim_step(s);
}

/* The nodes that a fault is pending on. */
static node_set sim_under_fault(const struct simulation *s)
{
	node_set nodes = 0;

	for (int i = 0; i < s->n_nodes; i++) {
		const struct sim_node *n = &s->nodes[i];

		if (n->process != PROCESS_RUNNING || n->ends_ns != NEVER ||
		    n->dies_ns != NEVER || n->too_slow_ns != NEVER)
			nodes |= node_bit(i);
	}
	for (size_t i = 0; i < s->n_cuts; i++)
		nodes |= s->cuts[i].these;
	return nodes;
}

/* ---- struct schedule_ops; `arg` is the chain ---- */

struct sim_chain {
	struct simulation *s;
	/* It skips faults that select no node, or more than `at_once`: see schedule_storm_limit(). */
	bool is_storm;
	size_t at_once;
	/* An inner action was played. */
	bool has_played;
};

static bool sim_play(struct simulation *s, const struct action_plan *a,
		     const struct sim_chain *outer);

static int64_t sim_chain_now(void *arg)
{
	return ((struct sim_chain *)arg)->s->now_ns;
}

static int sim_chain_sleep_until(void *arg, int64_t at_ns, UNUSED struct err *e)
{
	sim_run_until(((struct sim_chain *)arg)->s, at_ns);
	return 0;
}

static bool sim_chain_holds(void *arg, const char *kind, const char *want,
			    UNUSED struct strbuf *seen)
{
	struct simulation *s = ((struct sim_chain *)arg)->s;

	if (sim_has_rule_for(kind))
		return sim_condition(s, kind, want);
	sim_give_up(s, "a wait for '%s'", kind);
	return true;
}

static int sim_chain_run(void *arg, const struct action_plan *a, struct err *e)
{
	struct sim_chain *c = arg;

	if (++c->s->inner_actions <= SIM_INNER_ACTIONS_MAX) {
		bool ok = sim_play(c->s, a, c);

		c->has_played |= ok;
		return !ok;
	}
	sim_give_up(c->s, "an action made of more than %d others", SIM_INNER_ACTIONS_MAX);
	return err_set(e, CODE_INTERRUPTED, "too many actions");
}

static int sim_chain_is_down(void *arg, int32_t id, UNUSED struct err *e)
{
	const struct simulation *s = ((struct sim_chain *)arg)->s;

	for (int i = 0; i < s->n_nodes; i++)
		if (s->nodes[i].node->id == id)
			return s->nodes[i].process == PROCESS_EXITED;
	return 0;
}

static int sim_chain_controller(void *arg, int32_t *out, UNUSED struct err *e)
{
	*out = sim_controller_id(((struct sim_chain *)arg)->s);
	return 0;
}

static bool sim_chain_is_back(void *arg, int32_t id, UNUSED struct strbuf *seen)
{
	const struct simulation *s = ((struct sim_chain *)arg)->s;

	for (int i = 0; i < s->n_nodes; i++)
		if (s->nodes[i].node->id == id &&
		    (!sim_responds(s, i) ||
		     (s->nodes[i].is_voter && s->controller == NO_INDEX)))
			return false;
	return sim_cluster_holds(s, "isr", "full");
}

static bool sim_chain_is_spared(void *arg, int32_t id, UNUSED struct strbuf *seen)
{
	const struct simulation *s = ((struct sim_chain *)arg)->s;
	size_t voters = 0, others = 0;

	for (int i = 0; i < s->n_nodes; i++) {
		if (s->nodes[i].node->id == id && !s->nodes[i].is_voter)
			return true;
		voters += s->nodes[i].is_voter;
		others += s->nodes[i].is_voter && s->nodes[i].node->id != id &&
			  sim_responds(s, i);
	}
	return quorum_allows_restart(voters, others);
}

/* A schedule that fails ends its action, and the phase goes on, as in a run. */
static bool sim_play_schedule(struct simulation *s, const struct action_plan *a,
			      struct ids *nodes)
{
	static const struct schedule_ops ops = {.now = sim_chain_now,
						.sleep_until = sim_chain_sleep_until,
						.holds = sim_chain_holds,
						.is_back = sim_chain_is_back,
						.is_spared = sim_chain_is_spared,
						.run = sim_chain_run,
						.is_down = sim_chain_is_down,
						.controller = sim_chain_controller};
	struct sim_chain c = {.s = s};
	struct action_schedule schedule = {
		.ops = &ops, .arg = &c, .topology = s->topology};
	struct strbuf seen = STRBUF_INIT;
	struct err e = {0};
	int rc = 0;

	/* Each simulation has another seed, so a forecast holds for all. */
	if (a->n_inner)
		schedule.seed = rng_next(&s->rng);
	switch (sim_schedule_of(a->kind)) {
	case SIM_STORM:
		c.is_storm = true;
		c.at_once = schedule_storm_limit(a, s->topology);
		rc = schedule_storm(&schedule, a, &e);
		if (!c.has_played)
			sim_give_up(s, "a storm that skips all its faults");
		break;
	case SIM_REPEAT: rc = schedule_repeat(&schedule, a, &seen, &e); break;
	case SIM_CRASH_LOOP: rc = schedule_crash_loop(&schedule, a, nodes, &e); break;
	case SIM_ROLLING: rc = schedule_rolling_restart(&schedule, a, nodes, &e); break;
	case SIM_WAIT: rc = schedule_wait(&schedule, a, &seen, &e); break;
	case SIM_AT_ONCE: break;
	}
	strbuf_release(&seen);
	return rc == 0 && !schedule.has_failed;
}

/* False: the action has failed, or a storm has skipped it. */
static bool sim_play(struct simulation *s, const struct action_plan *a,
		     const struct sim_chain *outer)
{
	const char *selector = action_text(a, "node");
	SCOPED(ids_release) struct ids ids = {0};
	node_set nodes = selector ? sim_select(s, selector, &ids) : 0;
	bool ok = !selector || ids.len;

	if (!ok && !outer->is_storm)
		sim_give_up(s, "%s of '%s', which selects no node", a->kind, selector);
	if (nodes && outer->at_once)
		ok = (size_t)node_set_count(nodes | sim_under_fault(s)) <= outer->at_once;
	if (ok && sim_schedule_of(a->kind) != SIM_AT_ONCE) {
		ok = sim_play_schedule(s, a, &ids);
	} else if (ok) {
		sim_run_until(s, s->now_ns + sim_action_lead_ns(s, a));
		sim_begin_action(s, a, nodes);
		sim_await_action(s, a, nodes);
	}
	if (ok && a->label)
		node_labels_set(&s->labels, a->label, &ids);
	return ok;
}

void sim_play_action(struct simulation *s, const struct action_plan *a)
{
	s->inner_actions = 0;
	(void)sim_play(s, a, &(struct sim_chain){.s = s});
}
