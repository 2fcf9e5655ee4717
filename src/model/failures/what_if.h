/*
 * what_if.h - what happens to the clients of a running cluster if some of its nodes fail or are
 * stopped: each node, rack and pair, a rolling restart, or a sequence.
 *
 * Computed from a description of the cluster as it is now (model/cluster/description.h); nothing is
 * requested or changed. The time is proportional to the number of partitions and, for pairs, of
 * nodes.
 *
 * Owner: the caller of what_if_make(); the input is borrowed until what_if_release().
 * Threads: one, then const. Fails: never.
 */
#ifndef MODEL_FAILURES_WHAT_IF_H
#define MODEL_FAILURES_WHAT_IF_H

#include "model/failures/stop_check.h"

struct what_if {
	struct what_if_input in;

	/* ---- as things stand ---- */
	size_t n_partitions, n_brokers;
	/* 0: unknown. Those that are up: in the best case. */
	size_t n_voters, n_voters_up;
	bool has_quorum;
	struct affected current;
	/* number of replicas */
	size_t not_in_sync;
	/* ids of the nodes that are down, of voters that lag, and of nodes in an unknown state */
	struct ids down, behind, uncertain;
	/* ids of the voters that came back with a new directory id */
	struct ids lost_voters;
	bool awaits_fencing;

	/* ---- the table ---- */
	struct node_loss *nodes, *racks, *pairs;
	size_t n_nodes, n_racks, n_pairs;
	/* If `pairs` has fewer than all, it has the first ones with a lasting outage. */
	size_t n_all_pairs, n_lasting_pairs;
	/* further pairs may have one */
	bool pairs_are_uncertain;
	/* index in `nodes`; n_nodes: none */
	size_t worst;
	/* while each node is stopped and started in turn */
	struct affected rolling;
	/* topics; those of Kafka itself first */
	struct ids one_replica;
	/* topics with as many replicas as min.insync.replicas */
	struct ids no_spare;
};

void what_if_make(struct what_if *w, const struct what_if_input *in);
/* Only how things stand, without the table. */
void what_if_make_current(struct what_if *w, const struct what_if_input *in);
void what_if_release(struct what_if *w);

/* The nodes of each step are lost after those of the steps before have left the ISR. The caller
 * releases each of the `n` results. */
void what_if_sequence(const struct what_if_input *in, const struct ids *steps, size_t n,
		      struct node_loss *out);
/* what_if_make_current() and what_if_sequence() in half the time. */
void what_if_make_steps(struct what_if *w, const struct what_if_input *in,
			const struct ids *steps, size_t n, struct node_loss *out);

/* Would stopping and starting each node in turn be known to be an outage, as things stand? */
bool what_if_rolling_is_outage(const struct what_if *w);

/* The number of voters that are down or behind, and so may come back by themselves. */
static inline size_t what_if_voters_away(const struct what_if *w)
{
	return w->n_voters - w->n_voters_up - w->lost_voters.len;
}

/* The answer to one call. Everything is borrowed. */
struct what_if_answer {
	const struct what_if *all;
	/* none: the question is a rolling restart */
	const struct node_loss *steps;
	size_t n_steps;
	/* NULL: nothing */
	const char *assumed;
	enum safety safety;
	/* the worst of its graceful shutdowns */
	enum unclean_risk risk;
	/* as in struct node_loss */
	unsigned missing;
};

struct what_if_answer what_if_answer_of(const struct what_if *all,
					const struct node_loss *steps, size_t n);

/* ---- what_if_pairs.c ---- */

/* So many pairs always have a row. */
enum { PAIRS_SHOWN = 6 };

/* The step of what_if_make() behind the single nodes. */
void what_if_pairs(struct what_if *w, struct cluster_model *m);

#endif
