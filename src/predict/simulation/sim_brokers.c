/* sim_brokers.c - processes, sessions and registrations of the nodes. */
#include "predict/simulation/simulation.h"

void sim_fence(struct simulation *s, int node, enum leader_change how, bool is_unclean)
{
	s->nodes[node].is_fenced = true;
	for (int i = 0; i < s->n_partitions; i++) {
		struct sim_partition *p = &s->partitions[i];

		if (((p->isr | p->eligible) & node_bit(node)) || p->leader == node)
			sim_leave(s, p, node_bit(node), is_unclean ? node_bit(node) : 0,
				  how);
	}
	s->changed_ns = s->now_ns;
}

static void sim_end(struct simulation *s, int node, bool orderly)
{
	struct sim_node *n = &s->nodes[node];

	if (n->process == PROCESS_EXITED)
		return;
	if (n->traits.keeps_logs_in_tmpfs)
		sim_give_up(s, "the end of a node whose data is in a tmpfs");
	n->process = PROCESS_EXITED;
	if (n->loses_tail)
		sim_damage(s, node, NULL);
	n->serves = n->loses_tail = false;
	n->ended_orderly = orderly;
	n->ends_ns = n->killed_ns = n->dies_ns = n->frozen_ns = NEVER;
	if (!orderly)
		n->crashed_ns = s->now_ns;
	if (n->restarts_after_ns != NEVER)
		sim_at(s, s->now_ns + n->restarts_after_ns + 300 * NS_PER_MS, SIM_START,
		       node);
	n->restarts_after_ns = NEVER;
	s->changed_ns = s->now_ns;
}

void sim_crash(struct simulation *s, int node)
{
	sim_end(s, node, false);
}

void sim_end_orderly(struct simulation *s, int node)
{
	sim_end(s, node, true);
}

/* Controller and broker are one process: if one of them starts slowly, so does the other. */
static void sim_draw_start(struct simulation *s, struct sim_node *n)
{
	struct delay voter = rule_delay(RULE_VOTER_STARTS, s->settings);
	struct delay broker = rule_delay(RULE_BROKER_STARTS, s->settings);
	int64_t permille = sim_between(s, 0, 200) + sim_mostly_short(s, 0, 800);

	n->votes_ns = s->now_ns + voter.least_ns +
		      (voter.most_ns - voter.least_ns) * permille / 1000;
	n->fetches_ns = s->now_ns + broker.least_ns +
			(broker.most_ns - broker.least_ns) * permille / 1000;
	n->register_ns = n->fetches_ns;
}

void sim_start(struct simulation *s, int node, bool new_disk)
{
	struct sim_node *n = &s->nodes[node];

	if (n->process != PROCESS_EXITED)
		return;
	n->process = PROCESS_RUNNING;
	sim_draw_start(s, n);
	n->serves = n->is_registered = !n->is_broker;
	n->saw_controller = false;
	n->moves_ns = NEVER;
	n->has_new_disk = new_disk;
	n->changes = n->requests = (struct sim_route){NO_INDEX, NO_INDEX, NEVER};
	s->changed_ns = s->now_ns;
}

/* RULE_BROKER_STOPS; without a controller RULE_STOP_HANGS */
static void sim_stopping_step(struct simulation *s, int node)
{
	struct sim_node *n = &s->nodes[node];

	if (s->controller != NO_INDEX && n->moves_ns != NEVER &&
	    s->now_ns >= n->moves_ns && !n->is_fenced) {
		sim_fence(s, node, LEADER_STOPPED, false);
		n->contact_ns = s->now_ns;
	}
	if (n->is_fenced && n->serves && s->now_ns >= n->ends_ns - n->closes_before_ns) {
		n->serves = false;
		s->changed_ns = s->now_ns;
	}
	if (s->now_ns >= n->ends_ns && n->is_fenced)
		sim_end_orderly(s, node);
	else if (s->now_ns >= n->killed_ns)
		sim_end(s, node, n->is_fenced);
}

static void sim_unfence(struct simulation *s, int node, int64_t least_ns)
{
	struct sim_node *n = &s->nodes[node];

	n->is_registered = n->serves = true;
	n->is_fenced = false;
	n->contact_ns = n->unfenced_ns = s->changed_ns = s->now_ns;
	n->rejoins_ns = s->now_ns + least_ns + sim_delay(s, RULE_REPLICA_RETURNS);
	sim_elect_absent(s);
}

static bool sim_session_ended(const struct simulation *s, const struct sim_node *n)
{
	return s->now_ns - n->contact_ns > s->settings->session_ns;
}

/* RULE_BROKER_FENCED: the controller looks at the sessions from time to time. */
static void sim_session_step(struct simulation *s, int node)
{
	int checks = kafka_series_rows[s->settings->series].session_checks;

	if (sim_session_ended(s, &s->nodes[node]) &&
	    (!checks ||
	     sim_ticked(s, s->session_offset_ns, s->settings->session_ns / checks)))
		sim_fence(s, node, LEADER_FENCED, false);
}

/* RULE_OLD_SESSION */
static void sim_registration_step(struct simulation *s, int node, bool reaches)
{
	struct sim_node *n = &s->nodes[node];
	bool waits = kafka_series_rows[s->settings->series].keeps_session_after_stop ||
		     !n->ended_orderly;

	if (n->has_new_disk && reaches) {
		sim_fence(s, node, LEADER_RESTARTED, false);
		n->has_new_disk = false;
	}
	if (!reaches || s->now_ns < n->register_ns)
		return;
	if (waits && !sim_session_ended(s, n)) {
		n->register_ns = s->now_ns + s->settings->heartbeat_ns;
		return;
	}
	if (!n->ended_orderly)
		sim_fence(s, node, LEADER_RESTARTED, true);
	sim_unfence(s, node, 200 * NS_PER_MS);
	n->changes = n->requests = (struct sim_route){s->controller, NO_INDEX, NEVER};
}

static void sim_broker_step(struct simulation *s, int node)
{
	struct sim_node *n = &s->nodes[node];
	bool is_up, reaches;

	if (n->ends_ns != NEVER)
		sim_stopping_step(s, node);
	is_up = n->process == PROCESS_RUNNING && s->now_ns >= n->fetches_ns;
	if (s->controller == NO_INDEX)
		return;
	if (is_up && !n->saw_controller) {
		n->saw_controller = true;
		s->changed_ns = s->now_ns;
	}
	reaches = is_up && sim_linked(s, node, s->controller) &&
		  s->now_ns >= n->heartbeats_back_ns;
	if (n->is_registered && reaches &&
	    (n->ends_ns == NEVER || n->traits.ignores_sigterm)) {
		if (n->is_fenced)
			sim_unfence(s, node, 0);
		else if (sim_ticked(s, n->heartbeat_offset_ns, s->settings->heartbeat_ns))
			n->contact_ns = s->now_ns;
	}
	if (!n->is_fenced)
		sim_session_step(s, node);
	if (!n->is_registered)
		sim_registration_step(s, node, reaches);
}

void sim_brokers_step(struct simulation *s)
{
	for (int i = 0; i < s->n_nodes; i++) {
		struct sim_node *n = &s->nodes[i];

		if (n->dies_ns != NEVER && s->now_ns >= n->dies_ns)
			sim_crash(s, i);
		if (n->is_broker)
			sim_broker_step(s, i);
		else if (n->ends_ns != NEVER && s->now_ns >= n->ends_ns)
			sim_end(s, i, !n->traits.ignores_sigterm);
	}
}
