/* what_if_liveness.c - which nodes of a described cluster are up, down, or in an unknown state. */
#include "base/mem.h"
#include "model/failures/what_if_model.h"

#include <string.h>

bool described_node_is_down(const struct described_node *n)
{
	return (n->process && strcmp(n->process, "running") != 0 &&
		strcmp(n->process, "unknown") != 0) ||
	       (n->is_broker && n->registered && strcmp(n->registered, "unfenced") != 0);
}

/* Such a node may just have crashed, or be starting while its former session lasts. */
static bool described_node_did_not_answer(const struct described_node *n)
{
	return (n->is_broker && n->why && !n->broker_answers) ||
	       (n->is_controller && !n->controller_hidden && !n->controller_answers);
}

static enum liveness replica_liveness(const struct described_replica *r,
				      const struct described_replica *leader)
{
	static const enum liveness of[] = {[TRUTH_UNKNOWN] = LIVENESS_UNKNOWN,
					   [TRUTH_NO] = LIVENESS_DOWN,
					   [TRUTH_YES] = LIVENESS_UP};

	return of[replica_fetches(r, leader)];
}

static void model_mark_voter(struct cluster_model *m, struct model_node *n)
{
	if (!n->is_voter)
		*GROW(m->voters, m->n_voters) = (uint32_t)(n - m->nodes);
	n->is_voter = true;
}

static void model_add_voters(struct cluster_model *m)
{
	const struct description *d = m->in->now;
	const struct described_replica *leader = quorum_leader(d);

	for (size_t i = 0; i < d->n_replicas; i++) {
		const struct described_replica *r = &d->replicas[i], *successor;
		struct model_node *n;

		if (!r->is_voter)
			continue;
		n = &m->nodes[model_index(m, r->id)];
		model_mark_voter(m, n);
		successor = voter_successor(d, r);
		n->has_lost_vote = successor != NULL;
		n->liveness = replica_liveness(successor ? successor : r, leader);
		n->is_behind = !successor && n->liveness == LIVENESS_UP &&
			       voter_lags_too_long(r, leader,
						   m->in->settings->quorum_fetch_ns /
							   NS_PER_MS);
		if (n->liveness == LIVENESS_UNKNOWN && m->in->evidence.voters_follow &&
		    quorum_time_ms(leader) < 0)
			n->liveness = LIVENESS_UP;
	}
}

/* If no node reports the quorum, the controllers of a Compose project still show its size. */
static void model_add_controllers(struct cluster_model *m)
{
	const struct description *d = m->in->now;

	for (size_t i = 0; i < d->n_nodes; i++) {
		struct model_node *n = &m->nodes[model_index(m, d->nodes[i].id)];

		if (!d->nodes[i].is_controller || n->is_voter)
			continue;
		model_mark_voter(m, n);
		n->liveness = LIVENESS_UNKNOWN;
	}
}

/* A broker is listed once for each disk that it has had within five minutes. */
static void model_add_observers(struct cluster_model *m)
{
	const struct description *d = m->in->now;
	const struct described_replica *leader = quorum_leader(d);

	for (size_t i = 0; i < d->n_replicas; i++) {
		struct model_node *n = &m->nodes[model_index(m, d->replicas[i].id)];

		if (!n->is_voter && n->liveness != LIVENESS_UP)
			n->liveness = replica_liveness(&d->replicas[i], leader);
	}
}

/* A broker that is out of sync everywhere is down or starting. */
static bool model_node_is_out_of_sync(const struct model_node *n)
{
	return n->has_replica && !n->in_isr && !n->observes;
}

/* Brokers about which the quorum says nothing. */
static void model_add_other_brokers(struct cluster_model *m)
{
	for (size_t i = 0; i < m->n_nodes; i++) {
		struct model_node *n = &m->nodes[i];

		if ((n->is_voter && !m->in->evidence.voters_are_stated) ||
		    n->liveness != LIVENESS_UNKNOWN)
			continue;
		if (model_node_is_out_of_sync(n))
			n->liveness = LIVENESS_DOWN;
		else if (n->is_voter ? n->is_in_live_isr
				     : !m->in->evidence.lists_all_brokers)
			n->liveness = LIVENESS_UP;
	}
}

static void model_add_node_states(struct cluster_model *m)
{
	const struct description *d = m->in->now;

	for (size_t i = 0; i < d->n_nodes; i++) {
		struct model_node *n = &m->nodes[model_index(m, d->nodes[i].id)];

		if (described_node_is_down(&d->nodes[i]))
			n->liveness = LIVENESS_DOWN;
		else if (n->liveness == LIVENESS_UP &&
			 described_node_did_not_answer(&d->nodes[i]))
			n->liveness = LIVENESS_UNKNOWN;
	}
}

/* Of the voters that a summary calls missing: those that are known, and then those whose broker is
 * out of sync everywhere. */
static void model_find_missing_voters(struct cluster_model *m)
{
	m->missing_voters = m->in->evidence.missing_voters;
	for (size_t i = 0; i < m->n_nodes && m->missing_voters; i++)
		m->missing_voters -= m->nodes[i].is_voter &&
				     (model_node_is_down(&m->nodes[i]) ||
				      !model_node_votes(&m->nodes[i]));
	for (size_t i = 0; i < m->n_nodes && m->missing_voters; i++) {
		struct model_node *n = &m->nodes[i];

		if (n->is_voter && n->liveness == LIVENESS_UNKNOWN &&
		    model_node_is_out_of_sync(n)) {
			n->liveness = LIVENESS_DOWN;
			m->missing_voters--;
		}
	}
}

void model_find_liveness(struct cluster_model *m)
{
	model_add_voters(m);
	if (!m->n_voters)
		model_add_controllers(m);
	model_add_observers(m);
	model_add_other_brokers(m);
	model_add_node_states(m);
	model_find_missing_voters(m);
	for (size_t i = 0; m->in->by_design && i < m->n_nodes; i++) {
		m->nodes[i].liveness = LIVENESS_UP;
		m->nodes[i].is_behind = false;
	}
}
