#include "predict/what_if/replica_placement.h"

#include "base/mem.h"
#include "predict/what_if/restart_order.h"

static size_t placement_rack_index(struct replica_placement *p, const char **names,
				   const char *rack)
{
	size_t i = 0;

	while (i < p->n_racks && strcmp(names[i], rack) != 0)
		i++;
	if (i == p->n_racks)
		names[p->n_racks++] = rack;
	return i;
}

static void placement_count_replicas(struct replica_placement *p,
				     const struct described_topic *t)
{
	for (size_t i = 0; i < t->n_partitions; i++)
		for (size_t r = 0; r < t->partitions[i].replicas.len; r++)
			p->brokers[model_index(p->model, t->partitions[i].replicas.id[r])]
				.replicas++;
}

void replica_placement_make(struct replica_placement *p, const struct cluster_model *m)
{
	const struct description *d = m->in->now;
	const char **names = xcalloc(m->n_nodes + 1, sizeof(*names));

	*p = (struct replica_placement){
		.model = m,
		.brokers = xcalloc(m->n_nodes + 1, sizeof(*p->brokers)),
		.rack_size = xcalloc(m->n_nodes + 1, sizeof(size_t)),
		.rack_replicas = xcalloc(m->n_nodes + 1, sizeof(size_t))};
	for (size_t i = 0; i < m->n_nodes; i++) {
		const struct model_node *n = &m->nodes[i];
		const char *rack = described_rack(d, n->id);

		if (!n->has_replica &&
		    (model_node_is_down(n) || !model_node_is_broker(m, n)))
			continue;
		p->brokers[i].takes_replicas = true;
		p->brokers[i].rack = placement_rack_index(p, names, rack ? rack : "");
		p->rack_size[p->brokers[i].rack]++;
		p->n_brokers++;
	}
	for (size_t t = 0; t < d->n_topics; t++)
		placement_count_replicas(p, &d->topics[t]);
	free(names);
}

void replica_placement_release(struct replica_placement *p)
{
	free(p->brokers);
	free(p->rack_size);
	free(p->rack_replicas);
	*p = (struct replica_placement){0};
}

bool replica_placement_is_one_rack(const struct replica_placement *p,
				   const struct ids *nodes)
{
	size_t rack = SIZE_MAX;

	for (size_t i = 0; i < nodes->len; i++) {
		const struct placed_broker *b =
			&p->brokers[model_index(p->model, nodes->id[i])];

		if (!b->takes_replicas)
			continue;
		if (rack != SIZE_MAX && b->rack != rack)
			return false;
		rack = b->rack;
	}
	return p->n_racks > 1;
}

bool replica_placement_fits(const struct replica_placement *p, size_t replicas,
			    size_t per_rack)
{
	size_t room = 0;

	for (size_t i = 0; i < p->n_racks; i++)
		room += p->rack_size[i] < per_rack ? p->rack_size[i] : per_rack;
	return room >= replicas;
}

static bool placement_is_better(const struct replica_placement *p, size_t node,
				size_t best)
{
	const struct placed_broker *a = &p->brokers[node], *b = &p->brokers[best];
	bool is_down = model_node_is_down(&p->model->nodes[node]);

	if (is_down != model_node_is_down(&p->model->nodes[best]))
		return !is_down;
	if (p->rack_replicas[a->rack] != p->rack_replicas[b->rack])
		return p->rack_replicas[a->rack] < p->rack_replicas[b->rack];
	return a->replicas < b->replicas;
}

/* SIZE_MAX: there is none. */
static size_t placement_choose(const struct replica_placement *p, const struct ids *taken,
			       size_t per_rack)
{
	size_t best = SIZE_MAX;

	for (size_t i = 0; i < p->model->n_nodes; i++)
		if (p->brokers[i].takes_replicas &&
		    p->rack_replicas[p->brokers[i].rack] < per_rack &&
		    (best == SIZE_MAX || placement_is_better(p, i, best)) &&
		    !ids_has(taken, p->model->nodes[i].id))
			best = i;
	return best;
}

static void placement_add(struct replica_placement *p, size_t node, struct ids *out)
{
	ids_add(out, p->model->nodes[node].id);
	p->brokers[node].replicas++;
	p->rack_replicas[p->brokers[node].rack]++;
}

void replica_placement_fill(struct replica_placement *p, const struct ids *now,
			    size_t wanted, size_t per_rack, struct ids *out)
{
	size_t node;

	*out = (struct ids){0};
	memset(p->rack_replicas, 0, p->n_racks * sizeof(*p->rack_replicas));
	for (size_t i = 0; i < now->len; i++) {
		node = model_index(p->model, now->id[i]);
		p->brokers[node].replicas--;
		if (p->rack_replicas[p->brokers[node].rack] < per_rack)
			placement_add(p, node, out);
	}
	while (out->len < wanted &&
	       (node = placement_choose(p, out, per_rack)) != SIZE_MAX)
		placement_add(p, node, out);
}
