/* placement_world.h - the cluster that placements.c plays on, and how selectors see it. */
#ifndef TESTS_PLACEMENT_WORLD_H
#define TESTS_PLACEMENT_WORLD_H

#include "runner/fault/action.h"

enum { NODES_MOST = 15, ROLES_MOST = 8, LABELS_MOST = 6 };
enum { CONTROLLER, NOT_PLACED = 0, NOWHERE = UINT16_MAX };

#define BUSIEST "busiest"

/* Bit i is the node with index i. */
typedef uint16_t nodeset;

/* One possible course so far. It has no padding, so memcmp() compares two. */
struct placed_course {
	nodeset stopped, paused, cut;
	/* They were stopped when no quorum was left to take their roles away. */
	nodeset unfenced;
	/* Their faults end by themselves. */
	nodeset timed;
	nodeset previous, former_controller;
	nodeset holder[ROLES_MOST], replicas[ROLES_MOST];
	nodeset labelled[LABELS_MOST];
};

struct placed_courses {
	struct placed_course *at;
	size_t len;
};

/* The leader of a partition; with partition -1, the coordinator of a group. */
struct named_role {
	char *name;
	int32_t partition;
};

struct placement_player {
	const struct plan *plan;
	const struct topology *t;
	unsigned rules;
	struct strbuf *problem;
	nodeset voters, brokers;
	struct named_role roles[ROLES_MOST];
	size_t n_roles;
	struct text_list labels;
	struct placed_courses courses;
	const char *phase;
	int64_t now_ns, timed_until_ns;
	const struct action_plan *previous;
};

/* One action in all courses. */
struct played_action {
	struct placement_player *x;
	const struct action_plan *a;
	const struct action_row *row;
	/* `node` or `to`, and `from` */
	const char *text;
	struct selector these, others;
	unsigned needed_roles;
	struct placed_courses next;
	int taken;
	/* the one that is being resolved */
	const struct placed_course *course;
};

static inline int size_of(unsigned nodes)
{
	return __builtin_popcount(nodes);
}

static inline struct ids ids_of_set(const struct placement_player *x, unsigned nodes)
{
	struct ids ids = {0};

	for (size_t i = 0; i < x->t->len; i++)
		if (nodes >> i & 1U)
			ids_add(&ids, x->t->nodes[i].id);
	return ids;
}

static inline nodeset set_of_ids(const struct placement_player *x, const struct ids *ids)
{
	unsigned nodes = 0;

	for (size_t i = 0; i < x->t->len; i++)
		nodes |= (unsigned)ids_has(ids, x->t->nodes[i].id) << i;
	return (nodeset)nodes;
}

static inline int32_t id_of_holder(const struct placement_player *x, nodeset holder)
{
	return holder && holder != NOWHERE ? x->t->nodes[__builtin_ctz(holder)].id : -1;
}

static inline nodeset nodes_away(const struct placed_course *c)
{
	return c->stopped | c->paused | c->cut;
}

static inline bool has_quorum(const struct placement_player *x,
			      const struct placed_course *c)
{
	return 2 * size_of(x->voters & ~nodes_away(c)) > size_of(x->voters);
}

/* The roles that these terms ask for, as bits by their index in x->roles. */
unsigned placement_roles_of(struct placement_player *x, const struct selector_term *terms,
			    size_t n);

/* Of m->course. The caller calls view_release(). */
void placement_view(const struct played_action *m, struct view *v);

/* Their `arg` is the struct played_action. */
extern const struct selector_queries placement_queries;

#endif
