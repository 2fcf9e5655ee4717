/*
 * what_if.h - what happens to the clients of a running cluster if some of its nodes fail or are stopped.
 *
 * Computed from a description of the cluster as it is now (model/description.h); nothing is requested or changed.
 * The time is proportional to the number of partitions and, for pairs, of nodes.
 *
 * Owner: the caller of what_if_make(); the description and the settings are borrowed until what_if_release().
 * Threads: one, then const. Fails: never.
 */
#ifndef PREDICT_WHAT_IF_H
#define PREDICT_WHAT_IF_H

#include "model/description.h"
#include "predict/rules.h"

/* Partitions that have an outage, and their topics. */
struct affected {
	size_t refuse;                            /* no writes with acks=all */
	size_t offline;                           /* no reads and writes at all */
	struct ids refuse_topics, offline_topics; /* indices in the description */
};

/* Some nodes are lost at the same time. */
struct node_loss {
	char *name; /* "kafka2", "rack a", "kafka1 + kafka2" */
	struct ids nodes;
	bool has_controller;  /* one of them is the active controller */
	bool has_quorum;      /* a majority of the voters remains */
	size_t leads, in_isr; /* partitions */
	struct delay
		waits; /* after a crash, for acks=all; 0 to 0: no partition is affected */
	/* Until a node is back; outages that exist already do not count. */
	struct affected crash, stop;
};

struct what_if_input {
	const struct description *now;
	const struct failover_settings *settings;
	size_t missing_voters; /* that are known to be down, but not which ones */
	/* As if all nodes were up and all replicas in sync. The result has no pairs. */
	bool by_design;
};

struct what_if {
	struct what_if_input in;
	size_t n_partitions, n_brokers;
	size_t n_voters, n_voters_up; /* 0: unknown */
	struct affected current;      /* outages as things stand */
	size_t not_in_sync;           /* replicas */
	struct node_loss *nodes, *racks, *pairs;
	size_t n_nodes, n_racks, n_pairs;
	size_t worst;            /* index in `nodes`; n_nodes: none */
	struct affected rolling; /* while each node is stopped and started in turn */
	struct ids one_replica;  /* topics; those of Kafka itself first */
	struct ids no_spare;     /* topics with as many replicas as min.insync.replicas */
};

void what_if_make(struct what_if *w, const struct what_if_input *in);
void what_if_release(struct what_if *w);

/* The nodes of each step are lost after those of the steps before have left the ISR. The caller releases
 * each of the `n` results. */
void what_if_sequence(const struct what_if_input *in, const struct ids *steps, size_t n,
		      struct node_loss *out);
void node_loss_release(struct node_loss *l);

/* Is it an outage for some client if the nodes are stopped in an orderly way? */
bool node_loss_is_outage(const struct node_loss *l);

/* Would stopping and starting each node in turn be one, as things stand? */
bool what_if_rolling_is_outage(const struct what_if *w);

void what_if_text(const struct what_if *w, struct strbuf *out);
void what_if_sequence_text(const struct what_if_input *in, const struct node_loss *steps,
			   size_t n, struct strbuf *out);

#endif
