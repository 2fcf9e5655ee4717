/* story_external.c - when the nodes of an external cluster went away and returned. No Docker daemon tells it. */
#include "runner/report/sections/story_lines.h"

enum { ABSENCES_SHOWN = 9 };

/* The node has joined the cluster, and has not responded yet. */
static bool is_first_silence(const struct findings *f, const struct node_span *x)
{
	return x > f->node_spans && x < f->node_spans + f->n_node_spans &&
	       x[-1].node == x->node && x[-1].state == NODE_UNKNOWN &&
	       x->state == NODE_UNRESPONSIVE && !x->by;
}

static bool absence_is_told(const struct findings *f, const struct node_span *x)
{
	const struct node *n = &f->run->header.topology.nodes[x->node];

	/* A dedicated controller is also silent while no broker gets an answer from the quorum. */
	return x->state != NODE_UP && (x->by || n->roles & ROLE_BROKER) &&
	       (x->state != NODE_UNKNOWN || x->to_ns < f->end_ns) &&
	       !is_first_silence(f, x + 1);
}

static void story_add_absence(struct story *s, const struct findings *f,
			      const struct node_span *x)
{
	const char *name = f->run->header.topology.nodes[x->node].name;
	bool has_ended = x->to_ns < f->end_ns;

	if (x->state == NODE_UNKNOWN)
		(void)story_add(s, x->to_ns, MESSAGE(NODE_JOINED, name));
	else if (is_first_silence(f, x))
		(void)story_add(s, x->from_ns,
				has_ended
					? MESSAGE(NODE_JOINED_EARLY, name,
						  message_duration(x->to_ns - x->from_ns))
					: MESSAGE(NODE_JOINED_SILENT, name));
	else if (!x->by)
		(void)story_add(s, x->from_ns,
				has_ended
					? MESSAGE(NODE_WAS_AWAY, name,
						  message_duration(x->to_ns - x->from_ns))
					: MESSAGE(NODE_STAYED_AWAY, name));
	else if (has_ended)
		(void)story_add(s, x->to_ns, MESSAGE(NODE_RETURNED, name));
}

void story_add_external_nodes(struct story *s, const struct findings *f)
{
	size_t n = 0;

	if (!topology_is_external(&f->run->header.topology) || !f->n_node_spans)
		return;
	for (size_t i = 0; i < f->n_node_spans; i++)
		if (absence_is_told(f, &f->node_spans[i]) && n++ < ABSENCES_SHOWN)
			story_add_absence(s, f, &f->node_spans[i]);
	if (n > ABSENCES_SHOWN)
		(void)story_add(s, f->end_ns, MESSAGE(MORE_ABSENCES, n - ABSENCES_SHOWN));
	if (!n)
		(void)story_add(s, f->end_ns, MESSAGE_PLAIN(NO_BROKER_AWAY));
}
