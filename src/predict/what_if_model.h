/*
 * what_if_model.h - a described cluster, indexed so that the loss of a node costs time only for its
 * partitions: which nodes are up, and what each partition can serve. Private to what_if.c.
 *
 * Owner: the caller of cluster_model_make(); the input is borrowed. Threads: one. Fails: never.
 */
#ifndef PREDICT_WHAT_IF_MODEL_H
#define PREDICT_WHAT_IF_MODEL_H

#include "predict/what_if.h"

enum service { SERVICE_FULL, SERVICE_REFUSES, SERVICE_OFFLINE };

/* Nodes are indices in `nodes` of the model. */
struct model_partition {
	uint32_t topic;
	uint32_t isr_from, isr_len; /* in cluster_model.isr */
	uint32_t leader;            /* NO_MODEL_NODE: none */
	uint32_t min_insync;
	uint32_t visit;   /* number of the last loss that looked at it */
	enum service now; /* before the loss */
};

#define NO_MODEL_NODE UINT32_MAX

struct model_node {
	int32_t id;
	bool is_voter, has_replica;
	bool is_down;   /* and no longer in any ISR */
	bool is_silent; /* down, but no controller could take it out of the ISR */
	bool is_lost;   /* by the loss that is being looked at */
};

struct cluster_model {
	const struct what_if_input *in;
	struct model_node *nodes; /* by id */
	size_t n_nodes;
	struct model_partition *partitions;
	size_t n_partitions;
	uint32_t *isr;
	size_t isr_len;
	/* The partitions with node i in the ISR: node_parts[node_from[i]] up to
	 * node_from[i + 1]. */
	uint32_t *node_parts, *node_from;
	size_t missing_voters; /* down, but unknown which */
	size_t not_in_sync;    /* replicas */
	uint32_t visits;
	uint32_t *topic_visit[2]; /* by topic: the last loss that named it */
};

void cluster_model_make(struct cluster_model *m, const struct what_if_input *in);
void cluster_model_release(struct cluster_model *m);

/* NO_MODEL_NODE: the description does not name it. */
uint32_t model_index(const struct cluster_model *m, int32_t id);

/* What clients get from it without the lost nodes. `isr_is_frozen`: no controller can change its
 * ISR or its leader. */
enum service partition_service(const struct cluster_model *m,
			       const struct model_partition *p, bool isr_is_frozen);

/* Sets `now` of all partitions. */
void model_find_service(struct cluster_model *m);

size_t model_voters(const struct cluster_model *m);
size_t model_voters_up(const struct cluster_model *m);
bool model_has_quorum(const struct cluster_model *m);

/* The nodes stay down. While there is a controller, they leave the ISR and others lead. */
void model_keep_down(struct cluster_model *m, const struct node_loss *l);

#endif
