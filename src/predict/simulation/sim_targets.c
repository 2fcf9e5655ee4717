/* sim_targets.c - resolves the selectors of a scenario by the simulated state, with the code of a real run. */
#include "base/mem.h"
#include "model/run/coordinator.h"
#include "predict/simulation/simulation.h"

#include <string.h>

static void sim_view_nodes(const struct simulation *s, struct view *v)
{
	for (int i = 0; i < s->n_nodes; i++) {
		const struct sim_node *n = &s->nodes[i];
		bool is_up = n->process == PROCESS_RUNNING;
		struct event broker = EVENT(REACH, s->now_ns);
		struct event controller = EVENT(REACH, s->now_ns);
		struct event metadata = EVENT(METADATA, s->now_ns);

		broker.node = controller.node = metadata.node = n->node->id;
		broker.side = SIDE_BROKER;
		broker.up = n->is_broker && is_up && n->serves;
		controller.side = SIDE_CONTROLLER;
		controller.up = n->is_voter && is_up;
		metadata.offset = i == s->controller ? 2 : 1;
		view_apply(v, &broker);
		view_apply(v, &controller);
		if (broker.up)
			view_apply(v, &metadata);
	}
}

static void sim_view_claim(const struct simulation *s, struct view *v, int node,
			   int epoch)
{
	struct event claim = EVENT(CLAIM, s->now_ns);

	if (node == NO_INDEX)
		return;
	claim.node = s->nodes[node].node->id;
	claim.up = true;
	claim.epoch = epoch;
	claim.offset = epoch;
	view_apply(v, &claim);
}

/* As one broker shows them: in the simulation, all have the same metadata. */
static void sim_view_partitions(const struct simulation *s, struct view *v,
				int32_t teller)
{
	for (int i = 0; i < s->n_partitions; i++) {
		const struct sim_partition *p = &s->partitions[i];
		struct event ev = EVENT(PARTITION, s->now_ns);

		ev.node = teller;
		ev.topic = xstrdup(p->topic);
		ev.partition = p->number;
		ev.leader = p->leader == NO_INDEX ? -1 : s->nodes[p->leader].node->id;
		for (int k = 0; k < p->n_replicas; k++) {
			int32_t id = s->nodes[p->replicas[k].node].node->id;

			ids_add(&ev.replicas, id);
			if (p->isr & node_bit(p->replicas[k].node))
				ids_add(&ev.isr, id);
		}
		view_apply(v, &ev);
		event_release(&ev);
	}
}

/* Any broker, if none is up: then its last view counts. */
static int32_t sim_teller(const struct simulation *s, const struct view *v)
{
	int32_t id = view_freshest(v);

	for (int i = 0; id < 0 && i < s->n_nodes; i++)
		if (s->nodes[i].is_broker)
			id = s->nodes[i].node->id;
	return id;
}

static int sim_find_coordinator(void *arg, const char *group, int32_t *out, struct err *e)
{
	struct simulation *s = arg;
	int at = sim_coordinator_of(s, OFFSETS_TOPIC, group);
	const struct sim_partition *p = at == NO_INDEX ? NULL : &s->partitions[at];

	if (!p || p->leader == NO_INDEX)
		return err_set(e, CODE_NO_LEADER, "the group has no coordinator");
	*out = s->nodes[p->leader].node->id;
	return 0;
}

static int sim_find_lags(UNUSED void *arg, UNUSED const char *topic,
			 UNUSED int32_t partition, const struct ids *of, int64_t *out,
			 UNUSED struct err *e)
{
	for (size_t i = 0; i < of->len; i++)
		out[i] = (int64_t)i;
	return 0;
}

static int sim_find_min_insync(void *arg, const char *topic, int *out, struct err *e)
{
	const struct simulation *s = arg;

	for (int i = 0; i < s->n_partitions; i++)
		if (strcmp(s->partitions[i].topic, topic) == 0) {
			*out = s->partitions[i].min_insync;
			return 0;
		}
	return err_set(e, CODE_CANNOT_ASK, "there is no topic '%s'", topic);
}

node_set sim_node_set(const struct simulation *s, const struct ids *ids)
{
	node_set out = 0;

	for (int i = 0; i < s->n_nodes; i++)
		if (ids_has(ids, s->nodes[i].node->id))
			out |= node_bit(i);
	return out;
}

/* To describe thousands of partitions takes longer than a whole simulation. */
static bool sim_terms_need_partitions(const struct selector_term *terms, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		const struct selector_term *t = &terms[i];

		for (const struct selector_row *row = selector_rows; row->name; row++)
			if (row->kind == t->kind &&
			    (row->syntax == SYNTAX_PARTITION ||
			     row->syntax == SYNTAX_TOPIC || row->syntax == SYNTAX_GROUP))
				return true;
		if (sim_terms_need_partitions(t->of, t->of != NULL) ||
		    sim_terms_need_partitions(t->except, t->n_except))
			return true;
	}
	return false;
}

node_set sim_select(struct simulation *s, const char *selector, struct ids *out_ids)
{
	static const struct selector_queries queries = {
		.coordinator = sim_find_coordinator,
		.lags = sim_find_lags,
		.min_insync = sim_find_min_insync};
	struct ids stopped = {0}, paused = {0}, picked = {0};
	struct strbuf seen = STRBUF_INIT;
	struct selector parsed = {0};
	struct selector_place place;
	struct err e = {0};
	struct view view;
	node_set out;
	struct selector_world w = {.topology = s->topology,
				   .view = &view,
				   .now_ns = s->now_ns,
				   .stopped = &stopped,
				   .paused = &paused,
				   .node_labels = &s->labels,
				   .rng = &s->rng,
				   .plan = s->plan,
				   .aux_services = true,
				   .ask = &queries,
				   .ask_arg = s};

	for (int i = 0; i < s->n_nodes; i++)
		if (s->nodes[i].process != PROCESS_RUNNING)
			ids_add(s->nodes[i].process == PROCESS_PAUSED ? &paused
								      : &stopped,
				s->nodes[i].node->id);
	view_init(&view, s->topology);
	sim_view_nodes(s, &view);
	sim_view_claim(s, &view, s->former_controller, 1);
	sim_view_claim(s, &view, s->controller, 2);
	if (selector_parse(selector, &parsed, &place, &e) == 0) {
		if (sim_terms_need_partitions(parsed.terms, parsed.len))
			sim_view_partitions(s, &view, sim_teller(s, &view));
		if (selector_resolve(&parsed, &w, &picked, &seen, &e) < 0)
			ids_release(&picked);
	}
	out = sim_node_set(s, &picked);
	if (out_ids)
		ids_copy(out_ids, &picked);
	selector_release(&parsed);
	view_release(&view);
	strbuf_release(&seen);
	ids_release(&stopped);
	ids_release(&paused);
	ids_release(&picked);
	return out;
}
