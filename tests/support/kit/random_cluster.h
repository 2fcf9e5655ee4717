/*
 * random_cluster.h - small clusters in random states, what Kafka's tools would print for them, and
 * an oracle that says by brute force whether nodes may be stopped. The oracle uses nothing of src/.
 *
 * Sets of nodes are bits by index. Owner: plain data. Threads: any. Fails: never.
 */
#ifndef TESTS_RANDOM_CLUSTER_H
#define TESTS_RANDOM_CLUSTER_H

#include "base/rng.h"
#include "base/strbuf.h"

enum { RANDOM_NODES_MAX = 11, RANDOM_PARTITIONS_MAX = 9 };

enum random_state {
	RANDOM_UP,
	/* it fetches, but has not caught up for minutes; only voters */
	RANDOM_LAGGING,
	RANDOM_DEAD,
	/* since before the last election */
	RANDOM_NEVER_SEEN,
};

struct random_node {
	int id;
	bool is_voter, is_broker;
	enum random_state state;
};

struct random_partition {
	int topic, number, min_insync;
	/* an index; -1: none */
	int leader;
	unsigned replicas, isr;
};

struct random_cluster {
	struct random_node nodes[RANDOM_NODES_MAX];
	int n_nodes, controller;
	struct random_partition partitions[RANDOM_PARTITIONS_MAX];
	int n_partitions;
};

/* `all_fenced`: no dead broker is still in the ISR of a partition with a leader. */
void random_cluster_make(struct random_cluster *c, struct rng *rng, bool all_fenced);

/* One to three nodes. */
unsigned random_cluster_pick(const struct random_cluster *c, struct rng *rng);

bool oracle_partitions_survive(const struct random_cluster *c, unsigned stopped);
bool oracle_stop_is_safe(const struct random_cluster *c, unsigned stopped);

void random_cluster_print_topics(const struct random_cluster *c, struct strbuf *out);
void random_cluster_print_status(const struct random_cluster *c, struct strbuf *out);
void random_cluster_print_table(const struct random_cluster *c, struct strbuf *out);
void random_cluster_print_racks(const struct random_cluster *c, struct strbuf *out);

#endif
