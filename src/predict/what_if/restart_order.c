#include "predict/what_if/restart_order.h"

#include "base/mem.h"

enum restart_turn { TURN_DOWN, TURN_BROKER, TURN_CONTROLLER, TURN_ACTIVE_CONTROLLER };

struct restart_node {
	int32_t id;
	enum restart_turn turn;
	/* "": it shares no batch */
	const char *rack;
};

static const struct described_node *described_node_by_id(const struct description *d,
							 int32_t id)
{
	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].id == id)
			return &d->nodes[i];
	return NULL;
}

const char *described_rack(const struct description *d, int32_t id)
{
	const struct described_node *n = described_node_by_id(d, id);

	return n ? n->rack : NULL;
}

bool model_node_is_broker(const struct cluster_model *m, const struct model_node *n)
{
	const struct described_node *described = described_node_by_id(m->in->now, n->id);

	return n->has_replica || (described && described->is_broker);
}

/* One rack for all says nothing about which brokers can be spared together. */
static bool has_several_racks(const struct description *d)
{
	const char *first = NULL;

	for (size_t i = 0; i < d->n_nodes; i++) {
		const char *rack = d->nodes[i].rack;

		if (rack && first && strcmp(rack, first) != 0)
			return true;
		first = first ? first : rack;
	}
	return false;
}

static enum restart_turn restart_turn_of(const struct cluster_model *m,
					 const struct model_node *n)
{
	if (model_node_is_down(n))
		return TURN_DOWN;
	if (n->is_voter && n->id == m->in->now->leader)
		return TURN_ACTIVE_CONTROLLER;
	return model_node_is_broker(m, n) ? TURN_BROKER : TURN_CONTROLLER;
}

static int restart_node_compare(const void *x, const void *y)
{
	const struct restart_node *a = x, *b = y;
	int by_rack = strcmp(a->rack, b->rack);

	if (a->turn != b->turn)
		return a->turn < b->turn ? -1 : 1;
	return by_rack ? by_rack : (a->id > b->id) - (a->id < b->id);
}

/* All nodes of the model in their order. Caller frees. */
static struct restart_node *restart_nodes_sorted(const struct cluster_model *m)
{
	struct restart_node *nodes = xcalloc(m->n_nodes + 1, sizeof(*nodes));
	/* If the voters are unknown, a rack may have the majority of them. */
	bool has_batches = m->n_voters > 0 && has_several_racks(m->in->now);

	for (size_t i = 0; i < m->n_nodes; i++) {
		struct restart_node *n = &nodes[i];
		const char *rack = described_rack(m->in->now, m->nodes[i].id);

		n->id = m->nodes[i].id;
		n->turn = restart_turn_of(m, &m->nodes[i]);
		n->rack = has_batches && rack && n->turn == TURN_BROKER ? rack : "";
	}
	qsort(nodes, m->n_nodes, sizeof(*nodes), restart_node_compare);
	return nodes;
}

/* Puts the node into the first batch from `first` on that stays safe with it, or into a new one. */
static void restart_order_place(struct restart_order *o, size_t first,
				struct cluster_model *design, int32_t id)
{
	for (size_t i = first; i < o->len; i++) {
		struct ids *nodes = &o->batches[i].nodes;

		ids_add(nodes, id);
		if (stop_safety(design, nodes) == SAFETY_SAFE)
			return;
		ids_remove(nodes, id);
	}
	ids_add(&GROW(o->batches, o->len)->nodes, id);
}

static void restart_order_group(struct restart_order *o, const struct cluster_model *now)
{
	struct restart_node *nodes = restart_nodes_sorted(now);
	struct what_if_input healthy = *now->in;
	struct cluster_model design;
	size_t first_of_rack = 0;

	healthy.by_design = true;
	cluster_model_make(&design, &healthy);
	for (size_t i = 0; i < now->n_nodes; i++) {
		if (i == 0 || !*nodes[i].rack ||
		    strcmp(nodes[i].rack, nodes[i - 1].rack) != 0)
			first_of_rack = o->len;
		restart_order_place(o, first_of_rack, &design, nodes[i].id);
	}
	cluster_model_release(&design);
	free(nodes);
}

void restart_order_make(struct restart_order *out, const struct what_if_input *in)
{
	struct cluster_model now;

	*out = (struct restart_order){0};
	cluster_model_make(&now, in);
	restart_order_group(out, &now);
	for (size_t i = 0; i < out->len; i++) {
		struct ids nodes = out->batches[i].nodes;

		stop_check(&now, &nodes, &out->batches[i]);
		ids_release(&nodes);
	}
	cluster_model_release(&now);
}

void restart_order_release(struct restart_order *o)
{
	for (size_t i = 0; i < o->len; i++)
		node_loss_release(&o->batches[i]);
	free(o->batches);
	*o = (struct restart_order){0};
}
