#include "predict/what_if.h"

#include "base/mem.h"
#include "base/utf8.h"
#include "predict/what_if_model.h"

#include <assert.h>
#include <string.h>

enum { RACK_CHARS_MAX = 200 }; /* of a rack's name */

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

			if (described_topic_is_of_kafka(t) != own ||
			    (int32_t)p->topic == last)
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
	if (!in->by_design)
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
