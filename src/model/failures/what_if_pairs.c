/*
 * what_if_pairs.c - which pairs of nodes can crash together.
 *
 * 10 000 nodes have 50 million pairs, so these are counted without judging each. A pair leaves an
 * outage if one of its nodes does, or if both are needed by the same partition or by the quorum.
 */
#include "base/mem.h"
#include "model/failures/what_if.h"

#include <string.h>

enum {
	/* With more nodes, only the first pairs with a lasting outage are listed. */
	PAIRS_LISTED_NODES = 400,
	LASTING_PAIRS_LISTED = 1000,
	/* The pairs of 200 nodes can name tens of millions of topics. Above this number, each of
 * their lists has only the first few. */
	PAIR_TOPICS_MOST = 300000,
	PAIR_TOPICS_KEPT = 3,
};

/* Steps in which all pairs can be judged within seconds. */
#define PAIRS_LISTED_STEPS 4e9

/* ---- what cannot be spared once a node is lost ---- */

/* `is_needed`: by index in the model. */
static void partition_mark_needed(struct cluster_model *m,
				  const struct model_partition *p, bool *is_needed)
{
	if (partition_in_sync(m, p, BEST_CASE) > p->min_insync[BEST_CASE])
		return;
	for (uint32_t i = 0; i < p->isr_len + p->standby_len; i++) {
		uint32_t node = m->members[p->members_from + i];

		if (is_needed[node] || m->nodes[node].is_lost)
			continue;
		m->nodes[node].is_lost = true;
		is_needed[node] = partition_service(m, p, false, BEST_CASE) !=
				  SERVICE_FULL;
		m->nodes[node].is_lost = false;
	}
}

/* Voters in the same state count the same, so one of them is tried. */
static void quorum_mark_needed(struct cluster_model *m, enum liveness state,
			       bool *is_needed)
{
	bool is_lost = false;

	for (size_t i = 0; i < m->n_voters; i++) {
		struct model_node *n = &m->nodes[m->voters[i]];

		if (n->is_lost || n->liveness != state || !model_node_votes(n))
			continue;
		n->is_lost = true;
		is_lost = is_lost || !model_has_quorum(m, BEST_CASE);
		n->is_lost = false;
		if (!is_lost)
			return;
		is_needed[m->voters[i]] = true;
	}
}

static void model_mark_needed(struct cluster_model *m, uint32_t lost, bool *is_needed)
{
	m->nodes[lost].is_lost = true;
	for (uint32_t i = m->node_from[lost]; i < m->node_from[lost + 1]; i++)
		partition_mark_needed(m, &m->partitions[m->replicas[i].partition],
				      is_needed);
	quorum_mark_needed(m, LIVENESS_UP, is_needed);
	quorum_mark_needed(m, LIVENESS_UNKNOWN, is_needed);
	m->nodes[lost].is_lost = false;
}

/* ---- counting ---- */

static struct node_loss pair_of(const struct node_loss *a, const struct node_loss *b)
{
	struct node_loss l = {.name = xasprintf("%s + %s", a->name, b->name)};

	ids_add(&l.nodes, a->nodes.id[0]);
	ids_add(&l.nodes, b->nodes.id[0]);
	return l;
}

/* Judging a pair reads all replicas of each partition on its nodes. */
static bool pairs_are_all_listed(const struct what_if *w, const struct cluster_model *m)
{
	double steps = 0;

	for (size_t i = 0; i < m->n_partitions; i++) {
		double replicas = m->partitions[i].isr_len + m->partitions[i].standby_len;

		steps += replicas * replicas * (double)w->n_nodes;
	}
	return w->n_all_pairs <= PAIRS_SHOWN ||
	       (w->in.lists_pairs && w->n_nodes <= PAIRS_LISTED_NODES &&
		steps <= PAIRS_LISTED_STEPS);
}

/* The pairs of row `first` with the later rows. `index`: of each row's node in the model. */
static void pairs_count_row(struct what_if *w, size_t first, const uint32_t *index,
			    const bool *is_needed, bool lists_all)
{
	size_t most = w->in.lists_pairs ? LASTING_PAIRS_LISTED : PAIRS_SHOWN;

	for (size_t k = first + 1; k < w->n_nodes; k++) {
		bool lasts = is_needed[index[first]] || is_needed[index[k]];

		w->n_lasting_pairs += lasts;
		if (lists_all || (lasts && w->n_pairs < most))
			*GROW(w->pairs, w->n_pairs) = pair_of(&w->nodes[first],
							      &w->nodes[k]);
	}
}

static void pairs_count(struct what_if *w, struct cluster_model *m)
{
	uint32_t *index = xcalloc(w->n_nodes, sizeof(*index));
	bool *lasts_alone = xcalloc(m->n_nodes, sizeof(bool));
	bool *is_needed = xcalloc(m->n_nodes, sizeof(bool));
	bool lists_all = pairs_are_all_listed(w, m);

	for (size_t i = 0; i < w->n_nodes; i++) {
		index[i] = model_index(m, w->nodes[i].nodes.id[0]);
		lasts_alone[index[i]] = node_loss_lasts(&w->nodes[i]);
	}
	for (size_t i = 0; i < w->n_nodes; i++) {
		memcpy(is_needed, lasts_alone, m->n_nodes * sizeof(bool));
		if (!lasts_alone[index[i]])
			model_mark_needed(m, index[i], is_needed);
		pairs_count_row(w, i, index, is_needed, lists_all);
	}
	free(index);
	free(lasts_alone);
	free(is_needed);
}

static bool pairs_lack_facts(const struct what_if *w)
{
	for (size_t i = 0; i < w->n_nodes; i++)
		if (w->nodes[i].safety == SAFETY_UNKNOWN)
			return true;
	return w->uncertain.len || (!w->n_voters && !w->in.evidence.brokers_do_not_vote);
}

/* ---- the rows ---- */

static size_t affected_topics(const struct affected *a)
{
	return a->refuse_topics.len + a->offline_topics.len;
}

/* False: they list more than `most` topics, and some are not judged. */
static bool pairs_judge(struct what_if *w, struct cluster_model *m, size_t most)
{
	size_t listed = 0;

	for (size_t i = 0; i < w->n_pairs && listed <= most; i++) {
		struct node_loss *l = &w->pairs[i];

		affected_release(&l->crash);
		affected_release(&l->stop);
		*l = (struct node_loss){.name = l->name, .nodes = l->nodes};
		node_loss_judge(m, l);
		listed += affected_topics(&l->crash) + affected_topics(&l->stop);
	}
	return listed <= most;
}

void what_if_pairs(struct what_if *w, struct cluster_model *m)
{
	if (w->n_nodes < 2)
		return;
	w->n_all_pairs = w->n_nodes * (w->n_nodes - 1) / 2;
	pairs_count(w, m);
	w->pairs_are_uncertain = w->n_lasting_pairs < w->n_all_pairs &&
				 pairs_lack_facts(w);
	if (pairs_judge(w, m, PAIR_TOPICS_MOST))
		return;
	m->topics_listed_most = PAIR_TOPICS_KEPT;
	(void)pairs_judge(w, m, SIZE_MAX);
	m->topics_listed_most = SIZE_MAX;
}
