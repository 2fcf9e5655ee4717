/*
 * select_nodes.h - selecting nodes by role, location and state. Private to selector/.
 *
 * Each select_...() appends to an empty selection, or fails. Owner: the caller. Threads: none.
 */
#ifndef SELECTOR_SELECT_NODES_H
#define SELECTOR_SELECT_NODES_H

#include "runner/selector/selector.h"

/* The nodes of one term, and why they were selected: ", epoch 5". */
struct selection {
	struct ids ids;
	struct strbuf note;
};
void selection_release(struct selection *s);

bool selector_node_is_stopped(const struct selector_world *w, int32_t id);
bool selector_node_is_down(const struct selector_world *w, int32_t id); /* or paused */

void ids_sort(struct ids *s); /* by id */
void ids_shuffle(struct ids *s, struct rng *rng);
void ids_move_to_back(struct ids *s, int32_t id);

int select_term(const struct selector_world *w, const struct selector_term *t,
		struct selection *out, struct err *e);
/* Appends "controller: node 2 (kafka2), epoch 5". */
void select_describe(const struct selector_world *w, const struct selector_term *t,
		     const struct selection *selected, struct strbuf *out);

int select_coordinator(const struct selector_world *w, const char *group,
		       struct selection *out, struct err *e);

/* select_traffic.c: by what the user's application does. */
int select_busiest_leader(const struct selector_world *w, struct selection *out,
			  struct err *e);
int select_any_transaction(const struct selector_world *w, struct selection *out,
			   struct err *e);
int select_busiest_coordinator(const struct selector_world *w, struct selection *out,
			       struct err *e);

/* place.c: by host and rack. */
bool selector_kind_is_place(enum selector_kind kind); /* about hosts or racks? */
int place_check(const struct selector_term *t, const struct topology *topo,
		struct err *e);
int select_by_place(const struct selector_world *w, const struct selector_term *t,
		    struct selection *out, struct err *e);
int select_by_places(const struct selector_world *w, const struct selector_term *t,
		     struct selection *out, struct err *e);

/* select_partitions.c: of one partition, and of all partitions of a topic. */
int select_by_partition(const struct selector_world *w, const struct selector_term *t,
			struct selection *out, struct err *e);
int select_laggard(const struct selector_world *w, const struct selector_term *t,
		   struct selection *out, struct err *e);
int select_leader_of_most(const struct selector_world *w, const struct selector_term *t,
			  struct selection *out, struct err *e);
/* isr-below-min and leaderless: nodes whose failure has this effect on a partition. */
int select_by_loss(const struct selector_world *w, const struct selector_term *t,
		   struct selection *out, struct err *e);

#endif
