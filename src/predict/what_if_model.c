#include "predict/what_if_model.h"

#include "base/mem.h"
#include "model/topology.h"

#include <string.h>

/* ---- building it ---- */

static int model_node_compare(const void *x, const void *y)
{
	const struct model_node *a = x, *b = y;

	return (a->id > b->id) - (a->id < b->id);
}

uint32_t model_index(const struct cluster_model *m, int32_t id)
{
	const struct model_node wanted = {.id = id};
	const struct model_node *at = m->n_nodes ? bsearch(&wanted, m->nodes, m->n_nodes,
							   sizeof(wanted),
							   model_node_compare)
						 : NULL;

	return at ? (uint32_t)(at - m->nodes) : NO_MODEL_NODE;
}

/* Every node that is named anywhere. */
static void model_find_nodes(struct cluster_model *m, const struct description *d)
{
	size_t n = 0;

	for (size_t i = 0; i < d->n_nodes; i++)
		GROW(m->nodes, m->n_nodes)->id = d->nodes[i].id;
	for (size_t i = 0; i < d->n_replicas; i++)
		if (d->replicas[i].is_voter)
			GROW(m->nodes, m->n_nodes)->id = d->replicas[i].id;
	for (size_t t = 0; t < d->n_topics; t++)
		for (size_t i = 0; i < d->topics[t].n_partitions; i++) {
			const struct ids *r = &d->topics[t].partitions[i].replicas;

			for (size_t k = 0; k < r->len; k++)
				GROW(m->nodes, m->n_nodes)->id = r->id[k];
		}
	if (m->n_nodes)
		qsort(m->nodes, m->n_nodes, sizeof(*m->nodes), model_node_compare);
	for (size_t i = 0; i < m->n_nodes; i++)
		if (i == 0 || m->nodes[i].id != m->nodes[n - 1].id)
			m->nodes[n++] = m->nodes[i];
	m->n_nodes = n;
}

static const struct ids *model_isr_of(const struct cluster_model *m,
				      const struct described_partition *p)
{
	return m->in->by_design ? &p->replicas : &p->isr;
}

static void model_add_partition(struct cluster_model *m, size_t topic,
				const struct described_partition *from)
{
	const struct description *d = m->in->now;
	struct model_partition *p = &m->partitions[m->n_partitions++];
	struct setting_value own = described_topic_setting(&d->topics[topic],
							   SETTING_MIN_ISR);
	int min = kafka_min_isr(own.source ? own.value : m->in->settings->min_insync,
				from->replicas.len, m->in->settings->version);
	const struct ids *isr = model_isr_of(m, from);
	int32_t leader = m->in->by_design && isr->len ? isr->id[0] : from->leader;

	*p = (struct model_partition){.topic = (uint32_t)topic,
				      .isr_from = (uint32_t)m->isr_len,
				      .leader = model_index(m, leader),
				      .min_insync = (uint32_t)min};
	for (size_t i = 0; i < isr->len; i++) {
		uint32_t at = model_index(m, isr->id[i]);

		if (at != NO_MODEL_NODE)
			m->isr[m->isr_len++] = at;
	}
	p->isr_len = (uint32_t)m->isr_len - p->isr_from;
	for (size_t i = 0; i < from->replicas.len; i++)
		m->nodes[model_index(m, from->replicas.id[i])].has_replica = true;
	if (from->replicas.len > isr->len)
		m->not_in_sync += from->replicas.len - isr->len;
}

static void model_add_partitions(struct cluster_model *m, const struct description *d)
{
	size_t partitions = 0, isr = 0;

	for (size_t t = 0; t < d->n_topics; t++)
		for (size_t i = 0; i < d->topics[t].n_partitions; i++) {
			partitions++;
			isr += model_isr_of(m, &d->topics[t].partitions[i])->len;
		}
	m->partitions = xcalloc(partitions + 1, sizeof(*m->partitions));
	m->isr = xcalloc(isr + 1, sizeof(*m->isr));
	for (size_t t = 0; t < d->n_topics; t++)
		for (size_t i = 0; i < d->topics[t].n_partitions; i++)
			model_add_partition(m, t, &d->topics[t].partitions[i]);
}

/* A counting sort of the partitions by the nodes in their ISR. */
static void model_index_partitions(struct cluster_model *m)
{
	uint32_t *next;

	m->node_from = xcalloc(m->n_nodes + 2, sizeof(*m->node_from));
	m->node_parts = xcalloc(m->isr_len + 1, sizeof(*m->node_parts));
	for (size_t i = 0; i < m->isr_len; i++)
		m->node_from[m->isr[i] + 1]++;
	for (size_t i = 0; i < m->n_nodes; i++)
		m->node_from[i + 1] += m->node_from[i];
	next = xmemdup(m->node_from, (m->n_nodes + 1) * sizeof(*next));
	for (size_t p = 0; p < m->n_partitions; p++)
		for (uint32_t k = 0; k < m->partitions[p].isr_len; k++)
			m->node_parts[next[m->isr[m->partitions[p].isr_from + k]]++] =
				(uint32_t)p;
	free(next);
}

/* A voter that has not fetched for so long does not count towards the majority. */
#define VOTER_SILENT_MS 10000

static bool described_voter_is_up(const struct description *d,
				  const struct described_replica *voter)
{
	int64_t leader_ms = -1;

	for (size_t i = 0; i < d->n_replicas; i++)
		if (d->replicas[i].id == d->leader)
			leader_ms = d->replicas[i].last_fetch_wall_ms;
	return leader_ms < 0 || voter->last_fetch_wall_ms < 0 ||
	       leader_ms - voter->last_fetch_wall_ms < VOTER_SILENT_MS;
}

static bool described_node_is_down(const struct described_node *n)
{
	return (n->process && strcmp(n->process, "running") != 0 &&
		strcmp(n->process, "unknown") != 0) ||
	       (n->is_broker && n->registered && strcmp(n->registered, "unfenced") != 0);
}

static void model_add_states(struct cluster_model *m, const struct description *d)
{
	for (size_t i = 0; i < d->n_nodes; i++)
		m->nodes[model_index(m, d->nodes[i].id)].is_down = described_node_is_down(
			&d->nodes[i]);
	for (size_t i = 0; i < d->n_replicas; i++) {
		struct model_node *n;

		if (!d->replicas[i].is_voter)
			continue;
		n = &m->nodes[model_index(m, d->replicas[i].id)];
		n->is_voter = true;
		n->is_down |= !described_voter_is_up(d, &d->replicas[i]);
	}
}

/* A broker that is out of sync everywhere is down or starting. If it is also a controller, it is
 * the one that does not follow. */
static void model_find_down(struct cluster_model *m)
{
	for (size_t i = 0; i < m->n_nodes; i++) {
		struct model_node *n = &m->nodes[i];

		if (!n->has_replica || n->is_down ||
		    m->node_from[i + 1] > m->node_from[i])
			continue;
		if (n->is_voter && !m->missing_voters)
			continue; /* its replicas are behind, but it votes */
		m->missing_voters -= n->is_voter;
		n->is_down = true;
	}
}

/* ---- one partition ---- */

enum service partition_service(const struct cluster_model *m,
			       const struct model_partition *p, bool isr_is_frozen)
{
	uint32_t alive = 0;
	bool is_silent = false;

	for (uint32_t i = 0; i < p->isr_len; i++) {
		const struct model_node *n = &m->nodes[m->isr[p->isr_from + i]];

		is_silent |= n->is_silent || (isr_is_frozen && n->is_lost);
		alive += !n->is_lost && !n->is_down && !n->is_silent;
	}
	if (p->leader == NO_MODEL_NODE || alive == 0 || m->nodes[p->leader].is_silent ||
	    (isr_is_frozen && m->nodes[p->leader].is_lost))
		return SERVICE_OFFLINE;
	return alive < p->min_insync || is_silent ? SERVICE_REFUSES : SERVICE_FULL;
}

void model_find_service(struct cluster_model *m)
{
	for (size_t i = 0; i < m->n_partitions; i++)
		m->partitions[i].now = partition_service(m, &m->partitions[i], false);
}

void cluster_model_make(struct cluster_model *m, const struct what_if_input *in)
{
	*m = (struct cluster_model){.in = in, .missing_voters = in->missing_voters};
	model_find_nodes(m, in->now);
	model_add_states(m, in->now);
	model_add_partitions(m, in->now);
	model_index_partitions(m);
	model_find_down(m);
	for (size_t i = 0; in->by_design && i < m->n_nodes; i++)
		m->nodes[i].is_down = false;
	model_find_service(m);
	for (size_t i = 0; i < ARRAY_LEN(m->topic_visit); i++)
		m->topic_visit[i] = xcalloc(in->now->n_topics + 1,
					    sizeof(*m->topic_visit[i]));
}

void cluster_model_release(struct cluster_model *m)
{
	free(m->nodes);
	free(m->partitions);
	free(m->isr);
	free(m->node_parts);
	free(m->node_from);
	for (size_t i = 0; i < ARRAY_LEN(m->topic_visit); i++)
		free(m->topic_visit[i]);
}

/* ---- the quorum ---- */

size_t model_voters(const struct cluster_model *m)
{
	size_t n = 0;

	for (size_t i = 0; i < m->n_nodes; i++)
		n += m->nodes[i].is_voter;
	return n;
}

size_t model_voters_up(const struct cluster_model *m)
{
	size_t n = 0;

	for (size_t i = 0; i < m->n_nodes; i++)
		n += m->nodes[i].is_voter && !m->nodes[i].is_down &&
		     !m->nodes[i].is_silent && !m->nodes[i].is_lost;
	return n > m->missing_voters ? n - m->missing_voters : 0;
}

bool model_has_quorum(const struct cluster_model *m)
{
	size_t voters = model_voters(m);

	return voters == 0 || model_voters_up(m) >= quorum_majority(voters);
}

void model_keep_down(struct cluster_model *m, const struct node_loss *l)
{
	for (size_t i = 0; i < l->nodes.len; i++) {
		uint32_t node = model_index(m, l->nodes.id[i]);

		*(l->has_quorum ? &m->nodes[node].is_down
				: &m->nodes[node].is_silent) = true;
	}
	for (size_t i = 0; l->has_quorum && i < m->n_partitions; i++) {
		struct model_partition *p = &m->partitions[i];

		for (uint32_t k = 0; k < p->isr_len && p->leader != NO_MODEL_NODE &&
				     m->nodes[p->leader].is_down;
		     k++)
			if (!m->nodes[m->isr[p->isr_from + k]].is_down)
				p->leader = m->isr[p->isr_from + k];
	}
}
