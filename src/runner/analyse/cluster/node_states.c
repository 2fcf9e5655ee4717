/* node_states.c - the state of each node over time, for timelines. */
#include "base/mem.h"
#include "runner/analyse/cluster/replay.h"

static const char *const names[NODE_STATES] = {
	[NODE_UP] = "up",           [NODE_UNRESPONSIVE] = "silent",
	[NODE_HIT] = "hit",         [NODE_PAUSED] = "paused",
	[NODE_STOPPED] = "stopped", [NODE_UNKNOWN] = "unknown",
};

const char *node_state_name(enum node_condition s)
{
	return (unsigned)s < NODE_STATES ? names[s] : "unknown";
}

struct node_states {
	struct findings *f;
	struct node_span *open; /* of each node: the one that lasts */
	bool *exited; /* since an action has it: when it runs again it is on its way back */
	size_t len;
};

struct node_states *node_states_new(const struct replay *r)
{
	struct node_states *n = xcalloc(1, sizeof(*n));

	n->f = r->f;
	n->len = r->view.len;
	n->open = xcalloc(n->len + 1, sizeof(*n->open));
	n->exited = xcalloc(n->len + 1, sizeof(*n->exited));
	for (size_t i = 0; i < n->len; i++)
		n->open[i] = (struct node_span){
			.from_ns = r->f->begin_ns, .node = i, .state = NODE_UNRESPONSIVE};
	return n;
}

static struct node_span node_state_now(const struct replay *r, size_t i, bool *exited)
{
	const struct node_view *v = &r->view.nodes[i];
	const struct downtime *a = node_uptime_find_downtime(&r->node_uptime, v->id,
							     r->now_ns);
	enum side side = v->roles & ROLE_BROKER ? SIDE_BROKER : SIDE_CONTROLLER;
	bool has_yet_to_join = topology_is_external(&r->f->run->header.topology) &&
			       !v->answers_since[side];
	struct node_span s = {.node = i, .by = a ? a->by : NULL};

	*exited = a && (*exited || v->process == PROCESS_EXITED);
	if (v->process == PROCESS_EXITED)
		s.state = NODE_STOPPED;
	else if (v->process == PROCESS_PAUSED)
		s.state = NODE_PAUSED;
	else if ((v->host_is_unresponsive || has_yet_to_join) && !v->answers[side])
		s.state = NODE_UNKNOWN;
	else if (s.by && !*exited)
		s.state = NODE_HIT;
	else
		s.state = v->answers[side] ? NODE_UP : NODE_UNRESPONSIVE;
	return s;
}

/* Limited to the measurement. */
static void node_span_append(struct node_states *n, struct node_span s, int64_t to_ns)
{
	struct findings *f = n->f;

	s.from_ns = s.from_ns > f->begin_ns ? s.from_ns : f->begin_ns;
	s.to_ns = to_ns < f->end_ns ? to_ns : f->end_ns;
	if (s.from_ns < s.to_ns)
		*GROW(f->node_spans, f->n_node_spans) = s;
}

void node_states_after(struct node_states *n, const struct replay *r)
{
	for (size_t i = 0; i < n->len; i++) {
		struct node_span now = node_state_now(r, i, &n->exited[i]);

		if (now.state == n->open[i].state && now.by == n->open[i].by)
			continue;
		now.from_ns = r->now_ns;
		node_span_append(n, n->open[i], r->now_ns);
		n->open[i] = now;
	}
}

static int by_node(const void *x, const void *y)
{
	const struct node_span *a = x, *b = y;

	if (a->node != b->node)
		return a->node < b->node ? -1 : 1;
	return (a->from_ns > b->from_ns) - (a->from_ns < b->from_ns);
}

void node_states_finish(struct node_states *n)
{
	struct findings *f = n->f;

	for (size_t i = 0; i < n->len; i++)
		node_span_append(n, n->open[i], f->end_ns);
	if (f->n_node_spans)
		qsort(f->node_spans, f->n_node_spans, sizeof(*f->node_spans), by_node);
	free(n->open);
	free(n->exited);
	free(n);
}
