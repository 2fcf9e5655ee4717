#include "model/failures/what_if_model.h"

#include "base/mem.h"
#include "model/cluster/topology.h"

#include <string.h>

struct what_if_input what_if_input_of(const struct cluster_state *s)
{
	return (struct what_if_input){
		.now = &s->now, .settings = &s->settings, .evidence = s->evidence};
}

/* ---- nodes ---- */

static int model_node_compare(const void *x, const void *y)
{
	const struct model_node *a = x, *b = y;

	return (a->id > b->id) - (a->id < b->id);
}

/* Among the first `n` nodes, which are sorted. */
static uint32_t nodes_index(const struct cluster_model *m, size_t n, int32_t id)
{
	const struct model_node wanted = {.id = id}, *at;
	uint32_t hint = m->node_hints[(uint32_t)id % NODE_HINTS];

	if (!n)
		return NO_MODEL_NODE;
	if (m->nodes[hint].id == id)
		return hint;
	at = bsearch(&wanted, m->nodes, n, sizeof(wanted), model_node_compare);
	return at ? (uint32_t)(at - m->nodes) : NO_MODEL_NODE;
}

uint32_t model_index(const struct cluster_model *m, int32_t id)
{
	return nodes_index(m, m->n_nodes, id);
}

/* Returns their number. */
static size_t model_sort_nodes(struct cluster_model *m)
{
	size_t n = 0;

	if (m->n_nodes)
		qsort(m->nodes, m->n_nodes, sizeof(*m->nodes), model_node_compare);
	for (size_t i = 0; i < m->n_nodes; i++)
		if (i == 0 || m->nodes[i].id != m->nodes[n - 1].id)
			m->nodes[n++] = m->nodes[i];
	m->n_nodes = n;
	for (size_t i = 0; i < n; i++)
		m->node_hints[(uint32_t)m->nodes[i].id % NODE_HINTS] = (uint32_t)i;
	return n;
}

/* The first `*sorted` nodes are sorted. Those behind them are sorted in when they are as many. */
static void model_add_node(struct cluster_model *m, int32_t id, size_t *sorted)
{
	if (nodes_index(m, *sorted, id) != NO_MODEL_NODE)
		return;
	GROW(m->nodes, m->n_nodes)->id = id;
	if (m->n_nodes > 2 * *sorted)
		*sorted = model_sort_nodes(m);
}

/* Every node that is named anywhere. */
static void model_find_nodes(struct cluster_model *m, const struct description *d)
{
	size_t sorted = 0;

	for (size_t i = 0; i < d->n_nodes; i++)
		model_add_node(m, d->nodes[i].id, &sorted);
	for (size_t i = 0; i < d->n_replicas; i++)
		model_add_node(m, d->replicas[i].id, &sorted);
	for (size_t t = 0; t < d->n_topics; t++)
		for (size_t i = 0; i < d->topics[t].n_partitions; i++) {
			const struct ids *r = &d->topics[t].partitions[i].replicas;

			for (size_t k = 0; k < r->len; k++)
				model_add_node(m, r->id[k], &sorted);
		}
	(void)model_sort_nodes(m);
}

bool model_node_is_down(const struct model_node *n)
{
	return n->liveness == LIVENESS_DOWN || n->liveness == LIVENESS_STUCK;
}

bool model_node_votes(const struct model_node *n)
{
	return n->is_voter && !n->is_behind && !n->has_lost_vote;
}

bool model_node_serves(const struct model_node *n, enum outlook outlook)
{
	return !n->is_lost && (n->liveness == LIVENESS_UP ||
			       (n->liveness == LIVENESS_UNKNOWN && outlook == BEST_CASE));
}

/* ---- partitions ---- */

const struct described_partition *model_described(const struct cluster_model *m,
						  const struct model_partition *p)
{
	return &m->in->now->topics[p->topic].partitions[p->index];
}

/* Returns how many of `ids` are replicas of `from`, and were added. */
static uint32_t model_add_members(struct cluster_model *m, const struct ids *ids,
				  const struct described_partition *from)
{
	size_t before = m->n_members;

	for (size_t i = 0; i < ids->len; i++)
		if (ids_has(&from->replicas, ids->id[i]))
			*GROW(m->members, m->n_members) = model_index(m, ids->id[i]);
	return (uint32_t)(m->n_members - before);
}

/* Returns their number, which may include some that are in the ISR by now. */
static size_t model_add_observer_replicas(struct cluster_model *m,
					  struct model_partition *p)
{
	const struct evidence *e = &m->in->evidence;
	const struct described_partition *from = model_described(m, p);
	const struct observer_replicas wanted = {
		.topic = m->in->now->topics[p->topic].name, .partition = from->partition};
	const struct observer_replicas *o =
		e->n_observers ? bsearch(&wanted, e->observers, e->n_observers,
					 sizeof(wanted), observer_replicas_compare)
			       : NULL;
	struct ids outside = {0};
	size_t n;

	for (size_t i = 0; o && i < o->nodes.len; i++)
		if (!ids_has(&from->isr, o->nodes.id[i]) &&
		    ids_has(&from->replicas, o->nodes.id[i])) {
			ids_add(&outside, o->nodes.id[i]);
			/* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): each replica is a node */
			m->nodes[model_index(m, o->nodes.id[i])].observes = true;
		}
	/* Below the minimum they would have been promoted already, if they could. */
	if (o && o->are_promoted && p->isr_len >= p->min_insync[WORST_CASE])
		p->standby_len = model_add_members(m, &outside, from);
	n = outside.len;
	ids_release(&outside);
	return n;
}

static void model_add_partition(struct cluster_model *m, struct model_partition p,
				struct setting_value min_insync)
{
	const struct described_partition *from = model_described(m, &p);
	const struct ids *isr = m->in->by_design ? &from->replicas : &from->isr;
	size_t replicas = from->replicas.len, expected;
	int min = kafka_min_isr(min_insync.value, replicas, m->in->settings->version);

	p.min_insync[BEST_CASE] = min_insync.source ? (uint32_t)min : 1;
	p.min_insync[WORST_CASE] = min_insync.source ? (uint32_t)min : (uint32_t)replicas;
	p.leader = model_index(m,
			       m->in->by_design && isr->len ? isr->id[0] : from->leader);
	p.members_from = (uint32_t)m->n_members;
	p.isr_len = model_add_members(m, isr, from);
	expected = replicas - model_add_observer_replicas(m, &p);
	m->not_in_sync += expected > p.isr_len ? expected - p.isr_len : 0;
	for (uint32_t i = 0; i < p.isr_len; i++) {
		struct model_node *n = &m->nodes[m->members[p.members_from + i]];

		/* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): each member is a node */
		n->in_isr++;
		n->is_in_live_isr |= p.leader != NO_MODEL_NODE;
	}
	m->partitions[m->n_partitions++] = p;
}

static void model_add_partitions(struct cluster_model *m, const struct description *d)
{
	size_t partitions = 0;

	for (size_t t = 0; t < d->n_topics; t++)
		partitions += d->topics[t].n_partitions;
	m->partitions = xcalloc(partitions + 1, sizeof(*m->partitions));
	m->hits = xcalloc(partitions + 1, sizeof(*m->hits));
	for (size_t t = 0; t < d->n_topics; t++) {
		struct setting_value min_insync = described_topic_setting(
			&d->topics[t], SETTING_MIN_ISR);
		struct model_partition p = {
			.topic = (uint32_t)t,
			.is_ignored = m->in->ignored && m->in->ignored[t],
			.allows_unclean = (uint8_t)what_if_allows_unclean(m->in,
									  &d->topics[t])};

		for (; p.index < d->topics[t].n_partitions; p.index++)
			model_add_partition(m, p, min_insync);
	}
}

/* A counting sort of the partitions by the nodes of their replicas. */
static void model_index_replicas(struct cluster_model *m)
{
	uint32_t *nodes = NULL, *next;
	size_t n = 0;

	m->node_from = xcalloc(m->n_nodes + 2, sizeof(*m->node_from));
	for (size_t i = 0; i < m->n_partitions; i++) {
		const struct ids *r = &model_described(m, &m->partitions[i])->replicas;

		for (size_t k = 0; k < r->len; k++) {
			uint32_t node = model_index(m, r->id[k]);

			*GROW(nodes, n) = node;
			m->nodes[node].has_replica = true;
			m->node_from[node + 1] += !m->partitions[i].is_ignored;
		}
	}
	for (size_t i = 0; i < m->n_nodes; i++)
		m->node_from[i + 1] += m->node_from[i];
	m->replicas = xcalloc(n + 1, sizeof(*m->replicas));
	next = xmemdup(m->node_from, (m->n_nodes + 1) * sizeof(*next));
	for (size_t i = 0, at = 0; at < n; i++) {
		size_t end = at + model_described(m, &m->partitions[i])->replicas.len;

		for (; at < end && at < n; at++)
			if (!m->partitions[i].is_ignored)
				m->replicas[next[nodes[at]]++].partition = (uint32_t)i;
	}
	free(next);
	free(nodes);
}

static uint32_t members_serving(const struct cluster_model *m, uint32_t from, uint32_t n,
				enum outlook outlook)
{
	uint32_t serving = 0;

	for (uint32_t i = from; i < from + n; i++)
		serving += model_node_serves(&m->nodes[m->members[i]], outlook);
	return serving;
}

uint32_t partition_in_sync(const struct cluster_model *m, const struct model_partition *p,
			   enum outlook outlook)
{
	return members_serving(m, p->members_from, p->isr_len, outlook);
}

static bool model_node_is_stuck(const struct model_node *n, bool isr_is_frozen)
{
	return n->liveness == LIVENESS_STUCK || (isr_is_frozen && n->is_lost);
}

/* Replicas are eligible only while the ISR is below its minimum, which one of them does not reach. */
static enum service_level partition_service_without_isr(const struct cluster_model *m,
							const struct model_partition *p,
							bool isr_is_frozen)
{
	struct elected_leader next = partition_successor(m, p, isr_is_frozen);

	return next.node >= 0 && !next.is_unclean ? SERVICE_REFUSES : SERVICE_OFFLINE;
}

enum service_level partition_service(const struct cluster_model *m,
				     const struct model_partition *p, bool isr_is_frozen,
				     enum outlook outlook)
{
	uint32_t in_sync = 0;
	bool waits = false;

	if (p->is_ignored)
		return SERVICE_FULL;
	for (uint32_t i = 0; i < p->isr_len; i++) {
		const struct model_node *n = &m->nodes[m->members[p->members_from + i]];

		waits |= model_node_is_stuck(n, isr_is_frozen);
		in_sync += model_node_serves(n, outlook);
	}
	if (in_sync == 0)
		return partition_service_without_isr(m, p, isr_is_frozen);
	if (p->leader == NO_MODEL_NODE ||
	    model_node_is_stuck(&m->nodes[p->leader], isr_is_frozen))
		return SERVICE_OFFLINE;
	in_sync += members_serving(m, p->members_from + p->isr_len, p->standby_len,
				   outlook);
	return in_sync < p->min_insync[outlook] || waits ? SERVICE_REFUSES : SERVICE_FULL;
}

/* It is below UINT8_MAX, so that `hits` can count beyond it. */
static uint8_t partition_spare(const struct cluster_model *m,
			       const struct model_partition *p)
{
	uint32_t in_sync = partition_in_sync(m, p, WORST_CASE);
	uint32_t spare = in_sync - p->min_insync[WORST_CASE];

	if (in_sync < p->min_insync[WORST_CASE] ||
	    partition_service(m, p, false, WORST_CASE) != SERVICE_FULL)
		return 0;
	return spare < UINT8_MAX ? (uint8_t)spare : UINT8_MAX - 1;
}

/* Sets all that follows from the states of the nodes and from the leaders. */
static void model_find_service(struct cluster_model *m)
{
	uint8_t *spare = xcalloc(m->n_partitions + 1, sizeof(*spare));

	for (size_t i = 0; i < m->n_nodes; i++)
		m->nodes[i].leads = 0;
	for (size_t i = 0; i < m->n_partitions; i++) {
		struct model_partition *p = &m->partitions[i];

		p->now = partition_service(m, p, false, BEST_CASE);
		spare[i] = partition_spare(m, p);
		if (p->leader != NO_MODEL_NODE)
			m->nodes[p->leader].leads++;
	}
	for (uint32_t i = 0; i < m->node_from[m->n_nodes]; i++)
		m->replicas[i].spare = spare[m->replicas[i].partition];
	free(spare);
}

/* A partition without a leader keeps its last replica in the ISR for good. */
static bool model_awaits_fencing(const struct cluster_model *m)
{
	for (size_t i = 0; i < m->n_partitions; i++) {
		const struct model_partition *p = &m->partitions[i];

		if (!p->is_ignored && p->leader != NO_MODEL_NODE &&
		    partition_in_sync(m, p, BEST_CASE) < p->isr_len)
			return true;
	}
	return false;
}

/* ---- the whole ---- */

void cluster_model_make(struct cluster_model *m, const struct what_if_input *in)
{
	*m = (struct cluster_model){.in = in, .topics_listed_most = SIZE_MAX};
	model_find_nodes(m, in->now);
	model_add_partitions(m, in->now);
	model_index_replicas(m);
	model_find_liveness(m);
	model_find_service(m);
	m->awaits_fencing = model_awaits_fencing(m);
	for (size_t i = 0; i < ARRAY_LEN(m->topic_visit); i++)
		m->topic_visit[i] = xcalloc(in->now->n_topics + 1,
					    sizeof(*m->topic_visit[i]));
}

void cluster_model_release(struct cluster_model *m)
{
	free(m->nodes);
	free(m->voters);
	free(m->partitions);
	free(m->members);
	free(m->replicas);
	free(m->node_from);
	free(m->hits);
	for (size_t i = 0; i < ARRAY_LEN(m->topic_visit); i++)
		free(m->topic_visit[i]);
}

/* ---- the quorum ---- */

size_t model_voters_up(const struct cluster_model *m, enum outlook outlook)
{
	size_t up = 0, missing = m->missing_voters;

	for (size_t i = 0; i < m->n_voters; i++) {
		const struct model_node *n = &m->nodes[m->voters[i]];

		if (!model_node_votes(n))
			continue;
		if (model_node_serves(n, outlook))
			up++;
		else if (n->liveness == LIVENESS_UNKNOWN && missing)
			missing--; /* it is not counted, and may be the missing one */
	}
	return up > missing ? up - missing : 0;
}

bool model_has_quorum(const struct cluster_model *m, enum outlook outlook)
{
	if (m->in->evidence.has_no_leader)
		return false;
	if (!m->n_voters)
		return outlook == BEST_CASE;
	return model_voters_up(m, outlook) >= quorum_majority(m->n_voters);
}

static void partition_move_leader(const struct cluster_model *m,
				  struct model_partition *p)
{
	for (uint32_t k = 0; k < p->isr_len && p->leader != NO_MODEL_NODE &&
			     m->nodes[p->leader].liveness == LIVENESS_DOWN;
	     k++)
		if (m->nodes[m->members[p->members_from + k]].liveness != LIVENESS_DOWN)
			p->leader = m->members[p->members_from + k];
}

/* The new leader is alone in the ISR. */
static void partition_replace_isr(struct cluster_model *m, struct model_partition *p)
{
	int next;

	if (p->now == SERVICE_OFFLINE || !p->isr_len ||
	    partition_in_sync(m, p, BEST_CASE))
		return;
	next = partition_successor(m, p, false).node;
	if (next < 0)
		return;
	p->leader = m->members[p->members_from] = (uint32_t)next;
	p->isr_len = 1;
	p->standby_len = 0;
	m->nodes[next].in_isr++;
}

void model_keep_down(struct cluster_model *m, const struct ids *nodes, bool has_quorum)
{
	for (size_t i = 0; i < nodes->len; i++) {
		struct model_node *n = &m->nodes[model_index(m, nodes->id[i])];

		if (n->is_voter && n->liveness == LIVENESS_UNKNOWN && m->missing_voters)
			m->missing_voters--;
		if (!model_node_is_down(n))
			n->liveness = has_quorum ? LIVENESS_DOWN : LIVENESS_STUCK;
	}
	for (size_t i = 0; has_quorum && i < m->n_partitions; i++) {
		partition_move_leader(m, &m->partitions[i]);
		partition_replace_isr(m, &m->partitions[i]);
	}
	model_find_service(m);
}
