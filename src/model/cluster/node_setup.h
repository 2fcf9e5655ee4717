/*
 * node_setup.h - what analysis and predictions need from the Compose service of a Kafka node. A run records it, so that
 * no report reads the user's files.
 *
 * Owner: the node. Threads: plain data. Fails: never.
 */
#ifndef MODEL_CLUSTER_NODE_SETUP_H
#define MODEL_CLUSTER_NODE_SETUP_H

#include "base/params.h"

struct node_setup {
	/* Otherwise the rest is empty, as for a node that kchaos has not started. */
	bool is_known;
	/* Those of node_setup_key() that the service sets. The others have Kafka's defaults. */
	struct params settings;
	/* A graceful shutdown ends in SIGKILL after this time. */
	int64_t stop_grace_ns;
	/* `initial.controllers` names the node. */
	bool is_initial_voter;
	bool keeps_logs_in_tmpfs;
};

/* Of a service without `stop_grace_period`. */
constexpr int64_t DEFAULT_STOP_GRACE_NS = 10 * NS_PER_S;

/* The keys of the settings that matter, from 0 on; nullptr: there are no more. */
[[nodiscard]] const char *node_setup_key(size_t i);

[[nodiscard]] struct node_setup node_setup_copy(const struct node_setup *from);

#endif
