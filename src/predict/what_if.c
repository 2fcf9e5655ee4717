#include "predict/what_if.h"

#include "base/mem.h"
#include "base/utf8.h"
#include "model/topology.h"

#include <assert.h>
#include <string.h>

enum { RACK_CHARS_MAX = 200 }; /* of a rack's name */
enum service { SERVICE_FULL, SERVICE_REFUSES, SERVICE_OFFLINE };

/* Nodes are indices in `nodes` of the model. */
struct model_partition {
	uint32_t topic;
	uint32_t isr_from, isr_len; /* in cluster_model.isr */
	uint32_t leader;            /* NOBODY: none */
	uint32_t min_insync;
	uint32_t visit;   /* number of the last loss that looked at it */
	enum service now; /* before the loss */
};

#define NOBODY UINT32_MAX

struct model_node {
	int32_t id;
	bool is_voter, has_replica;
	bool is_down;   /* and no longer in any ISR */
	bool is_silent; /* down, but no controller could take it out of the ISR */
	bool is_lost;   /* by the loss that is being looked at */
};

struct cluster_model {
	const struct what_if_input *in;
	struct model_node *nodes; /* by id */
	size_t n_nodes;
	struct model_partition *partitions;
	size_t n_partitions;
	uint32_t *isr;
	size_t isr_len;
	/* The partitions with node i in the ISR: node_parts[node_from[i]] up to node_from[i + 1]. */
	uint32_t *node_parts, *node_from;
	size_t missing_voters; /* down, but unknown which */
	size_t not_in_sync;    /* replicas */
	uint32_t visits;
	uint32_t *topic_visit[2]; /* by topic: the last loss that named it */
};

/* ---- building it ---- */

static int model_node_compare(const void *x, const void *y)
{
	const struct model_node *a = x, *b = y;

	return (a->id > b->id) - (a->id < b->id);
}

static uint32_t model_index(const struct cluster_model *m, int32_t id)
{
	const struct model_node wanted = {.id = id};
	const struct model_node *at = m->n_nodes ? bsearch(&wanted, m->nodes, m->n_nodes,
							   sizeof(wanted),
							   model_node_compare)
						 : NULL;

	return at ? (uint32_t)(at - m->nodes) : NOBODY;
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

static void model_add_partition(struct cluster_model *m, size_t topic,
				const struct described_partition *from)
{
	const struct description *d = m->in->now;
	struct model_partition *p = &m->partitions[m->n_partitions++];
	struct setting_value own = described_topic_setting(&d->topics[topic],
							   SETTING_MIN_ISR);
	int min = kafka_min_isr(own.source ? own.value : m->in->settings->min_insync,
				from->replicas.len, m->in->settings->version);

	*p = (struct model_partition){.topic = (uint32_t)topic,
				      .isr_from = (uint32_t)m->isr_len,
				      .leader = model_index(m, from->leader),
				      .min_insync = (uint32_t)min};
	for (size_t i = 0; i < from->isr.len; i++) {
		uint32_t at = model_index(m, from->isr.id[i]);

		if (at != NOBODY)
			m->isr[m->isr_len++] = at;
	}
	p->isr_len = (uint32_t)m->isr_len - p->isr_from;
	for (size_t i = 0; i < from->replicas.len; i++)
		m->nodes[model_index(m, from->replicas.id[i])].has_replica = true;
	if (from->replicas.len > from->isr.len)
		m->not_in_sync += from->replicas.len - from->isr.len;
}

static void model_add_partitions(struct cluster_model *m, const struct description *d)
{
	size_t partitions = 0, isr = 0;

	for (size_t t = 0; t < d->n_topics; t++)
		for (size_t i = 0; i < d->topics[t].n_partitions; i++) {
			partitions++;
			isr += d->topics[t].partitions[i].isr.len;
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

/* A voter that has not fetched for so long has no vote to give. */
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

/* A broker that is out of sync everywhere is down or starting. If it is also a controller, it is the one that does
 * not follow. */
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

/* What clients get from it without the lost nodes. `isr_is_frozen`: no controller can change its ISR or its leader. */
static enum service partition_service(const struct cluster_model *m,
				      const struct model_partition *p, bool isr_is_frozen)
{
	uint32_t alive = 0;
	bool is_silent = false;

	for (uint32_t i = 0; i < p->isr_len; i++) {
		const struct model_node *n = &m->nodes[m->isr[p->isr_from + i]];

		is_silent |= n->is_silent || (isr_is_frozen && n->is_lost);
		alive += !n->is_lost && !n->is_down && !n->is_silent;
	}
	if (p->leader == NOBODY || alive == 0 || m->nodes[p->leader].is_silent ||
	    (isr_is_frozen && m->nodes[p->leader].is_lost))
		return SERVICE_OFFLINE;
	return alive < p->min_insync || is_silent ? SERVICE_REFUSES : SERVICE_FULL;
}

static void model_find_service(struct cluster_model *m)
{
	for (size_t i = 0; i < m->n_partitions; i++)
		m->partitions[i].now = partition_service(m, &m->partitions[i], false);
}

static void cluster_model_make(struct cluster_model *m, const struct what_if_input *in)
{
	*m = (struct cluster_model){.in = in, .missing_voters = in->missing_voters};
	model_find_nodes(m, in->now);
	model_add_states(m, in->now);
	model_add_partitions(m, in->now);
	model_index_partitions(m);
	model_find_down(m);
	model_find_service(m);
	for (size_t i = 0; i < ARRAY_LEN(m->topic_visit); i++)
		m->topic_visit[i] = xcalloc(in->now->n_topics + 1,
					    sizeof(*m->topic_visit[i]));
}

static void cluster_model_release(struct cluster_model *m)
{
	free(m->nodes);
	free(m->partitions);
	free(m->isr);
	free(m->node_parts);
	free(m->node_from);
	for (size_t i = 0; i < ARRAY_LEN(m->topic_visit); i++)
		free(m->topic_visit[i]);
}

static void affected_add(struct cluster_model *m, struct affected *a, uint32_t topic,
			 enum service s)
{
	bool offline = s == SERVICE_OFFLINE;
	uint32_t *seen = &m->topic_visit[offline][topic];

	*(offline ? &a->offline : &a->refuse) += 1;
	if (*seen == m->visits)
		return;
	*seen = m->visits;
	ids_add(offline ? &a->offline_topics : &a->refuse_topics, (int32_t)topic);
}

static void affected_release(struct affected *a)
{
	ids_release(&a->refuse_topics);
	ids_release(&a->offline_topics);
}

/* ---- some nodes ---- */

static size_t model_voters(const struct cluster_model *m)
{
	size_t n = 0;

	for (size_t i = 0; i < m->n_nodes; i++)
		n += m->nodes[i].is_voter;
	return n;
}

static size_t model_voters_up(const struct cluster_model *m)
{
	size_t n = 0;

	for (size_t i = 0; i < m->n_nodes; i++)
		n += m->nodes[i].is_voter && !m->nodes[i].is_down &&
		     !m->nodes[i].is_silent && !m->nodes[i].is_lost;
	return n > m->missing_voters ? n - m->missing_voters : 0;
}

static bool model_has_quorum(const struct cluster_model *m)
{
	size_t voters = model_voters(m);

	return voters == 0 || model_voters_up(m) >= quorum_majority(voters);
}

/* What the loss adds to the outages that exist already. */
static void model_affected(struct cluster_model *m, const struct ids *gone,
			   bool isr_is_frozen, struct affected *out)
{
	m->visits++;
	for (size_t i = 0; i < gone->len; i++) {
		uint32_t node = model_index(m, gone->id[i]);

		for (uint32_t k = m->node_from[node]; k < m->node_from[node + 1]; k++) {
			struct model_partition *p = &m->partitions[m->node_parts[k]];
			enum service s;

			if (p->visit == m->visits)
				continue;
			p->visit = m->visits;
			s = partition_service(m, p, isr_is_frozen);
			if (s > p->now)
				affected_add(m, out, p->topic, s);
		}
	}
}

static void model_count_partitions(const struct cluster_model *m, struct node_loss *l)
{
	for (size_t i = 0; i < l->nodes.len; i++) {
		uint32_t node = model_index(m, l->nodes.id[i]);

		for (uint32_t k = m->node_from[node]; k < m->node_from[node + 1]; k++)
			l->leads += m->partitions[m->node_parts[k]].leader == node;
		l->in_isr += m->node_from[node + 1] - m->node_from[node];
	}
}

/* `l->nodes` are known; fills the rest but the name. */
static void model_lose(struct cluster_model *m, struct node_loss *l)
{
	bool had_quorum = model_has_quorum(m);

	assert(m->nodes || !l->nodes.len); /* each is in the description */
	for (size_t i = 0; i < l->nodes.len; i++) {
		m->nodes[model_index(m, l->nodes.id[i])].is_lost = true;
		l->has_controller |= l->nodes.id[i] == m->in->now->leader;
	}
	l->has_quorum = model_has_quorum(m);
	model_count_partitions(m, l);
	if (l->in_isr && l->has_quorum)
		l->waits = rule_crash_delay(m->in->settings, l->has_controller);
	model_affected(m, &l->nodes, !l->has_quorum, &l->crash);
	/* One node leaves the ISR before it stops to vote; of several, the last one may not. */
	model_affected(m, &l->nodes, !had_quorum || (!l->has_quorum && l->nodes.len > 1),
		       &l->stop);
	for (size_t i = 0; i < l->nodes.len; i++)
		m->nodes[model_index(m, l->nodes.id[i])].is_lost = false;
}

void node_loss_release(struct node_loss *l)
{
	free(l->name);
	ids_release(&l->nodes);
	affected_release(&l->crash);
	affected_release(&l->stop);
	*l = (struct node_loss){0};
}

bool node_loss_is_outage(const struct node_loss *l)
{
	return l->stop.refuse || l->stop.offline || !l->has_quorum;
}

bool what_if_rolling_is_outage(const struct what_if *w)
{
	for (size_t i = 0; i < w->n_nodes; i++)
		if (!w->nodes[i].has_quorum)
			return true;
	return w->rolling.offline || w->rolling.refuse;
}

static char *titles_joined(const struct description *d, const struct ids *nodes)
{
	struct strbuf out = STRBUF_INIT;

	for (size_t i = 0; i < nodes->len; i++) {
		char *title = described_node_title(d, nodes->id[i]);

		strbuf_addf(&out, "%s%s", i ? " + " : "", title);
		free(title);
	}
	return strbuf_detach(&out);
}

/* ---- the whole ---- */

static void what_if_nodes(struct what_if *w, struct cluster_model *m)
{
	w->nodes = xcalloc(m->n_nodes + 1, sizeof(*w->nodes));
	for (size_t i = 0; i < m->n_nodes; i++) {
		struct node_loss *l = &w->nodes[w->n_nodes];

		if (m->nodes[i].is_down)
			continue;
		ids_add(&l->nodes, m->nodes[i].id);
		l->name = described_node_title(w->in.now, m->nodes[i].id);
		model_lose(m, l);
		w->n_nodes++;
	}
}

static void what_if_pairs(struct what_if *w, struct cluster_model *m)
{
	w->pairs = xcalloc(w->n_nodes * (w->n_nodes + 1) / 2 + 1, sizeof(*w->pairs));
	for (size_t i = 0; i < w->n_nodes; i++)
		for (size_t k = i + 1; k < w->n_nodes; k++) {
			struct node_loss *l = &w->pairs[w->n_pairs++];

			ids_add(&l->nodes, w->nodes[i].nodes.id[0]);
			ids_add(&l->nodes, w->nodes[k].nodes.id[0]);
			l->name = titles_joined(w->in.now, &l->nodes);
			model_lose(m, l);
		}
}

static struct node_loss *what_if_rack(struct what_if *w, const char *rack)
{
	struct strbuf name = STRBUF_INIT;
	struct node_loss *l;

	strbuf_addstr(&name, "rack ");
	utf8_add_escaped(&name, rack, RACK_CHARS_MAX);
	for (size_t i = 0; i < w->n_racks; i++)
		if (strcmp(w->racks[i].name, strbuf_text(&name)) == 0) {
			strbuf_release(&name);
			return &w->racks[i];
		}
	l = GROW(w->racks, w->n_racks);
	l->name = strbuf_detach(&name);
	return l;
}

static int node_loss_compare(const void *x, const void *y)
{
	const struct node_loss *a = x, *b = y;

	return strcmp(a->name, b->name);
}

static void what_if_racks(struct what_if *w, struct cluster_model *m)
{
	const struct description *d = w->in.now;

	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].rack && *d->nodes[i].rack &&
		    !m->nodes[model_index(m, d->nodes[i].id)].is_down)
			ids_add(&what_if_rack(w, d->nodes[i].rack)->nodes,
				d->nodes[i].id);
	if (w->n_racks)
		qsort(w->racks, w->n_racks, sizeof(*w->racks), node_loss_compare);
	for (size_t i = 0; i < w->n_racks; i++)
		model_lose(m, &w->racks[i]);
}

/* Is `a` worse than `b`? What lasts counts more than what waits. */
static bool node_loss_is_worse(const struct node_loss *a, const struct node_loss *b)
{
	if (a->has_quorum != b->has_quorum)
		return !a->has_quorum;
	if (a->crash.offline != b->crash.offline)
		return a->crash.offline > b->crash.offline;
	if (a->crash.refuse != b->crash.refuse)
		return a->crash.refuse > b->crash.refuse;
	if (a->waits.most_ns != b->waits.most_ns)
		return a->waits.most_ns > b->waits.most_ns;
	return a->in_isr > b->in_isr;
}

/* The worst that happens to the partition while one of its replicas is down. */
static enum service partition_worst_service(struct cluster_model *m,
					    const struct model_partition *p)
{
	enum service worst = SERVICE_FULL;

	for (uint32_t k = 0; k < p->isr_len; k++) {
		uint32_t node = m->isr[p->isr_from + k];
		enum service s;

		m->nodes[node].is_lost = true;
		s = partition_service(m, p, false);
		m->nodes[node].is_lost = false;
		worst = s > worst ? s : worst;
	}
	return worst;
}

static void what_if_rolling(struct what_if *w, struct cluster_model *m)
{
	m->visits++;
	for (size_t i = 0; i < m->n_partitions; i++)
		if (m->partitions[i].now != SERVICE_FULL)
			affected_add(m, &w->current, m->partitions[i].topic,
				     m->partitions[i].now);
	m->visits++;
	for (size_t i = 0; i < m->n_partitions; i++) {
		const struct model_partition *p = &m->partitions[i];
		enum service worst = partition_worst_service(m, p);

		if (worst > p->now)
			affected_add(m, &w->rolling, p->topic, worst);
	}
}

static bool topic_is_of_kafka(const struct described_topic *t)
{
	return t->is_internal || strncmp(t->name, "__", 2) == 0;
}

/* Topics for which any restart of a broker is an outage: Kafka's own first, for others depend on them. */
static void what_if_fragile(struct what_if *w, const struct cluster_model *m)
{
	const struct description *d = w->in.now;

	for (int own = 1; own >= 0; own--) {
		int32_t last = -1;

		for (size_t i = 0; i < m->n_partitions; i++) {
			const struct model_partition *p = &m->partitions[i];
			const struct described_topic *t = &d->topics[p->topic];
			size_t replicas = t->partitions[0].replicas.len;

			if (topic_is_of_kafka(t) != own || (int32_t)p->topic == last)
				continue;
			last = (int32_t)p->topic;
			if (replicas == 1)
				ids_add(&w->one_replica, last);
			else if (p->min_insync == replicas)
				ids_add(&w->no_spare, last);
		}
	}
}

static void what_if_counts(struct what_if *w, const struct cluster_model *m)
{
	const struct description *d = w->in.now;

	for (size_t i = 0; i < d->n_nodes;
	     i++) /* those without replicas are brokers, too */
		w->n_brokers += d->nodes[i].is_broker &&
				!m->nodes[model_index(m, d->nodes[i].id)].has_replica;
	for (size_t i = 0; i < m->n_nodes; i++)
		w->n_brokers += m->nodes[i].has_replica;
	w->n_partitions = m->n_partitions;
	w->not_in_sync = m->not_in_sync;
	w->n_voters = model_voters(m);
	w->n_voters_up = model_voters_up(m);
}

static bool node_loss_is_harmful(const struct node_loss *l)
{
	return !l->has_quorum || l->waits.most_ns || l->crash.offline || l->crash.refuse;
}

void what_if_make(struct what_if *w, const struct what_if_input *in)
{
	struct cluster_model m;

	*w = (struct what_if){.in = *in};
	cluster_model_make(&m, &w->in);
	what_if_counts(w, &m);
	what_if_nodes(w, &m);
	what_if_racks(w, &m);
	what_if_pairs(w, &m);
	what_if_rolling(w, &m);
	what_if_fragile(w, &m);
	w->worst = w->n_nodes;
	for (size_t i = 0; i < w->n_nodes; i++)
		if (node_loss_is_harmful(&w->nodes[i]) &&
		    (w->worst == w->n_nodes ||
		     node_loss_is_worse(&w->nodes[i], &w->nodes[w->worst])))
			w->worst = i;
	cluster_model_release(&m);
}

static void node_losses_release(struct node_loss *l, size_t n)
{
	for (size_t i = 0; i < n; i++)
		node_loss_release(&l[i]);
	free(l);
}

void what_if_release(struct what_if *w)
{
	node_losses_release(w->nodes, w->n_nodes);
	node_losses_release(w->racks, w->n_racks);
	node_losses_release(w->pairs, w->n_pairs);
	affected_release(&w->current);
	affected_release(&w->rolling);
	ids_release(&w->one_replica);
	ids_release(&w->no_spare);
	*w = (struct what_if){0};
}

/* The nodes stay down. While there is a controller, they leave the ISR and others lead. */
static void model_keep_down(struct cluster_model *m, const struct node_loss *l)
{
	for (size_t i = 0; i < l->nodes.len; i++) {
		uint32_t node = model_index(m, l->nodes.id[i]);

		*(l->has_quorum ? &m->nodes[node].is_down
				: &m->nodes[node].is_silent) = true;
	}
	for (size_t i = 0; l->has_quorum && i < m->n_partitions; i++) {
		struct model_partition *p = &m->partitions[i];

		for (uint32_t k = 0;
		     k < p->isr_len && p->leader != NOBODY && m->nodes[p->leader].is_down;
		     k++)
			if (!m->nodes[m->isr[p->isr_from + k]].is_down)
				p->leader = m->isr[p->isr_from + k];
	}
}

void what_if_sequence(const struct what_if_input *in, const struct ids *steps, size_t n,
		      struct node_loss *out)
{
	struct cluster_model m;

	cluster_model_make(&m, in);
	for (size_t i = 0; i < n; i++) {
		out[i] = (struct node_loss){.name = titles_joined(in->now, &steps[i])};
		ids_copy(&out[i].nodes, &steps[i]);
		model_lose(&m, &out[i]);
		model_keep_down(&m, &out[i]);
		model_find_service(&m);
	}
	cluster_model_release(&m);
}
