/* sim_adopt.c - gives the simulated cluster the state that a real one had. */
#include "predict/simulation/simulation.h"

#include <string.h>

static int sim_find_node(const struct simulation *s, int32_t id)
{
	for (int i = 0; i < s->n_nodes; i++)
		if (s->nodes[i].node->id == id)
			return i;
	return NO_INDEX;
}

static void sim_adopt_node(struct simulation *s, const struct described_node *d)
{
	int at = sim_find_node(s, d->id);
	struct sim_node *n = at == NO_INDEX ? NULL : &s->nodes[at];

	if (!n)
		return;
	if (d->controller_answers && n->process == PROCESS_RUNNING &&
	    n->votes_ns > s->now_ns)
		n->votes_ns = s->now_ns;
	if (!n->is_broker)
		return;
	if (d->registered) {
		bool is_fenced = strcmp(d->registered, "unfenced") != 0;

		if (is_fenced && !n->is_fenced)
			sim_fence(s, at, LEADER_FENCED, false);
		if (!is_fenced && (n->is_fenced || !n->is_registered))
			n->unfenced_ns = s->now_ns;
		n->is_fenced = is_fenced;
	}
	if (!d->broker_answers || n->process != PROCESS_RUNNING)
		return;
	n->is_registered = n->serves = n->saw_controller = true;
	if (n->fetches_ns > s->now_ns)
		n->fetches_ns = s->now_ns;
}

static void sim_adopt_partition(struct simulation *s, struct sim_partition *p,
				const struct described_partition *d)
{
	int leader = sim_find_node(s, d->leader);

	if (!d->replicas.len || (int)d->replicas.len != p->n_replicas)
		return;
	for (int i = 0; i < p->n_replicas; i++) {
		int node = sim_find_node(s, d->replicas.id[i]);

		if (node == NO_INDEX)
			return;
		if (p->replicas[i].node != node)
			p->replicas[i] = (struct sim_replica){
				.node = node, .silent_ns = NEVER, .back_ns = NEVER};
	}
	p->isr = sim_node_set(s, &d->isr);
	p->eligible = sim_node_set(s, &d->elr);
	if (d->last_known_elr.len == 1)
		p->last_leader = sim_find_node(s, d->last_known_elr.id[0]);
	if (!s->is_disturbed)
		p->written_to = leader;
	if (leader == p->leader)
		return;
	if (p->moved_ns != NEVER)
		p->former_leader = p->leader;
	p->leader = leader;
}

/* The partitions of a topic follow each other, by their numbers. */
static void sim_adopt_topic(struct simulation *s, const struct described_topic *d)
{
	int first = 0, n = 0;

	while (first < s->n_partitions &&
	       strcmp(s->partitions[first].topic, d->name) != 0)
		first++;
	while (first + n < s->n_partitions && s->partitions[first + n].number == n)
		n++;
	for (size_t i = 0; i < d->n_partitions; i++)
		if (d->partitions[i].partition >= 0 && d->partitions[i].partition < n)
			sim_adopt_partition(
				s, &s->partitions[first + d->partitions[i].partition],
				&d->partitions[i]);
}

static void sim_adopt_controller(struct simulation *s, const struct description *d)
{
	int leader = sim_find_node(s, d->leader);
	bool any_answers = false;

	for (size_t i = 0; i < d->n_nodes; i++)
		any_answers |= d->nodes[i].controller_answers;
	if (leader == s->controller || (leader == NO_INDEX && !any_answers))
		return;
	if (s->controller == NO_INDEX) { /* the real election was faster */
		sim_elect_controller(s, leader);
		s->had_majority = true;
		return;
	}
	s->former_controller = s->elected_controller = s->controller;
	s->controller = leader;
	s->elected_ns = NEVER;
	s->lost_ns = leader == NO_INDEX ? s->now_ns : NEVER;
	s->had_majority = true;
	if (s->is_disturbed)
		return;
	for (int i = 0; i < s->n_nodes; i++)
		s->nodes[i].changes = s->nodes[i].requests = (struct sim_route){
			leader, NO_INDEX, NEVER};
}

void sim_adopt_state(struct simulation *s, const struct description *d)
{
	if (!d->topics_told)
		return; /* no broker answered */
	for (size_t i = 0; i < d->n_nodes; i++)
		sim_adopt_node(s, &d->nodes[i]);
	for (size_t t = 0; t < d->n_topics; t++)
		sim_adopt_topic(s, &d->topics[t]);
	sim_adopt_controller(s, d);
	s->changed_ns = s->now_ns;
}
