#include "model/failures/what_if.h"

#include "base/mem.h"
#include "model/failures/node_names.h"

#include <string.h>

/* ---- as things stand ---- */

static void what_if_count_brokers(struct what_if *w, const struct cluster_model *m)
{
	const struct description *d = w->in.now;

	for (size_t i = 0; i < d->n_nodes; i++)
		w->n_brokers += d->nodes[i].is_broker &&
				!m->nodes[model_index(m, d->nodes[i].id)].has_replica;
	for (size_t i = 0; i < m->n_nodes; i++)
		w->n_brokers += m->nodes[i].has_replica;
}

static void what_if_current(struct what_if *w, struct cluster_model *m)
{
	what_if_count_brokers(w, m);
	w->n_partitions = m->n_partitions;
	w->not_in_sync = m->not_in_sync;
	w->n_voters = m->n_voters;
	w->n_voters_up = model_voters_up(m, BEST_CASE);
	w->has_quorum = model_has_quorum(m, BEST_CASE);
	w->awaits_fencing = m->awaits_fencing;
	model_current_outages(m, &w->current);
	for (size_t i = 0; i < m->n_nodes; i++) {
		const struct model_node *n = &m->nodes[i];

		if (n->has_lost_vote)
			ids_add(&w->lost_voters, n->id);
		if (model_node_is_down(n))
			ids_add(&w->down, n->id);
		else if (n->is_behind)
			ids_add(&w->behind, n->id);
		else if (n->liveness == LIVENESS_UNKNOWN)
			ids_add(&w->uncertain, n->id);
	}
}

void what_if_make_current(struct what_if *w, const struct what_if_input *in)
{
	what_if_make_steps(w, in, NULL, 0, NULL);
}

/* ---- the table ---- */

static void what_if_nodes(struct what_if *w, struct cluster_model *m)
{
	w->nodes = xcalloc(m->n_nodes + 1, sizeof(*w->nodes));
	for (size_t i = 0; i < m->n_nodes; i++) {
		struct node_loss *l = &w->nodes[w->n_nodes];

		if (model_node_is_down(&m->nodes[i]))
			continue;
		ids_add(&l->nodes, m->nodes[i].id);
		l->name = described_node_title(w->in.now, m->nodes[i].id);
		node_loss_judge(m, l);
		w->n_nodes++;
	}
}

static struct node_loss *what_if_rack(struct what_if *w, const char *rack)
{
	char *name = rack_title(rack);
	struct node_loss *l;

	for (size_t i = 0; i < w->n_racks; i++)
		if (strcmp(w->racks[i].name, name) == 0) {
			free(name);
			return &w->racks[i];
		}
	l = GROW(w->racks, w->n_racks);
	l->name = name;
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
		    !model_node_is_down(&m->nodes[model_index(m, d->nodes[i].id)]))
			ids_add(&what_if_rack(w, d->nodes[i].rack)->nodes,
				d->nodes[i].id);
	if (w->n_racks)
		qsort(w->racks, w->n_racks, sizeof(*w->racks), node_loss_compare);
	for (size_t i = 0; i < w->n_racks; i++)
		node_loss_judge(m, &w->racks[i]);
}

/* Is `a` worse than `b`? What lasts counts more than what waits. */
static bool node_loss_is_worse(const struct node_loss *a, const struct node_loss *b)
{
	if (a->has_quorum != b->has_quorum)
		return !a->has_quorum;
	if (affected_risk(&a->crash) != affected_risk(&b->crash))
		return affected_risk(&a->crash) > affected_risk(&b->crash);
	if (a->crash.offline != b->crash.offline)
		return a->crash.offline > b->crash.offline;
	if (a->crash.refuse != b->crash.refuse)
		return a->crash.refuse > b->crash.refuse;
	if (a->waits.most_ns != b->waits.most_ns)
		return a->waits.most_ns > b->waits.most_ns;
	return a->in_isr > b->in_isr;
}

/* The worst that happens to the partition while one of its replicas is down. */
static enum service_level partition_worst_service(struct cluster_model *m,
						  const struct model_partition *p,
						  bool has_quorum,
						  enum unclean_risk *risk)
{
	enum service_level worst = SERVICE_FULL;

	for (uint32_t k = 0; k < p->isr_len; k++) {
		uint32_t node = m->members[p->members_from + k];
		enum service_level s;

		m->nodes[node].is_lost = true;
		s = partition_service(m, p, false, BEST_CASE);
		if (s > worst)
			*risk = partition_unclean_risk(m, p, s, !has_quorum);
		m->nodes[node].is_lost = false;
		worst = s > worst ? s : worst;
	}
	return worst;
}

static void what_if_rolling(struct what_if *w, struct cluster_model *m)
{
	m->visits++;
	for (size_t i = 0; i < m->n_partitions; i++) {
		const struct model_partition *p = &m->partitions[i];
		enum unclean_risk risk = UNCLEAN_NO;
		enum service_level worst = partition_worst_service(m, p, w->has_quorum,
								   &risk);

		if (worst > p->now)
			affected_add(m, &w->rolling, p->topic, worst, risk);
	}
}

/* Topics for which any restart of a broker is an outage: Kafka's own first, for others depend on
 * them. */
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
			else if (p->min_insync[BEST_CASE] == replicas)
				ids_add(&w->no_spare, last);
		}
	}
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
	what_if_current(w, &m);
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
	ids_release(&w->down);
	ids_release(&w->behind);
	ids_release(&w->lost_voters);
	ids_release(&w->uncertain);
	ids_release(&w->one_replica);
	ids_release(&w->no_spare);
	*w = (struct what_if){0};
}

/* ---- answers ---- */

static void model_stop_in_turn(struct cluster_model *m, const struct ids *steps, size_t n,
			       struct node_loss *out)
{
	for (size_t i = 0; i < n; i++) {
		stop_check(m, &steps[i], &out[i]);
		if (i + 1 < n)
			model_keep_down(m, &out[i].nodes, out[i].has_quorum);
	}
}

void what_if_sequence(const struct what_if_input *in, const struct ids *steps, size_t n,
		      struct node_loss *out)
{
	struct cluster_model m;

	cluster_model_make(&m, in);
	model_stop_in_turn(&m, steps, n, out);
	cluster_model_release(&m);
}

void what_if_make_steps(struct what_if *w, const struct what_if_input *in,
			const struct ids *steps, size_t n, struct node_loss *out)
{
	struct cluster_model m;

	*w = (struct what_if){.in = *in};
	cluster_model_make(&m, &w->in);
	what_if_current(w, &m);
	model_stop_in_turn(&m, steps, n, out);
	cluster_model_release(&m);
}

struct what_if_answer what_if_answer_of(const struct what_if *all,
					const struct node_loss *steps, size_t n)
{
	struct what_if_answer a = {.all = all, .steps = steps, .n_steps = n};
	const struct node_loss *stops = n ? steps : all->nodes;
	size_t n_stops = n ? n : all->n_nodes;

	a.safety = n_stops ? SAFETY_SAFE : SAFETY_UNKNOWN;
	a.missing = n_stops ? 0 : 1U << MISSING_NODE_STATES;
	for (size_t i = 0; i < n_stops; i++) {
		a.safety = safety_of_both(a.safety, stops[i].safety);
		a.missing |= stops[i].missing;
		if (affected_risk(&stops[i].stop) > a.risk)
			a.risk = affected_risk(&stops[i].stop);
	}
	/* A rolling restart also reaches the nodes that are down now, which have no row. */
	if (!n && (all->current.offline || all->current.refuse || !all->has_quorum))
		a.safety = SAFETY_UNSAFE;
	if (a.safety != SAFETY_UNKNOWN)
		a.missing = 0;
	return a;
}

bool what_if_rolling_is_outage(const struct what_if *w)
{
	return what_if_answer_of(w, NULL, 0).safety == SAFETY_UNSAFE;
}
