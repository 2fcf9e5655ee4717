/*
 * sidecar.h - a script that runs for a long time in the network of a node, and what its owner must
 * know of the cluster.
 *
 * It has a helper container whose output goes to kchaos only: Docker keeps no log of it. The script
 * must end with its input, which is closed when kchaos ends in any way. Docker then removes the
 * container. The cancel flag of the cluster does not apply here.
 * Owner: the caller. Threads: any, but a sidecar belongs to one at a time. Fails: as cluster.h.
 */
#ifndef CLUSTER_SIDECAR_H
#define CLUSTER_SIDECAR_H

#include "runner/cluster/cluster.h"

/* cluster_up() calls it before it starts the first container, and after each group of containers
 * that start together. NULL: nothing is called. */
void cluster_on_start_step(struct cluster *c, void (*fn)(void *arg), void *arg);

/* Provides the image on the node's host, and reports as cluster_help() does. The other functions
 * must not be used if this one fails. */
int sidecar_prepare(struct cluster *c, const struct node *node, struct err *e);

struct sidecar_job {
	const char *script; /* for `sh -c`, as root */
	const char *caps;
	bool is_on_host;  /* in the network of the node's host instead */
	const char *role; /* of its label; NULL: "helper" */
	void (*output)(void *arg, bool is_stderr, const char *bytes, size_t n);
	void *arg;
};

struct sidecar;

struct sidecar *sidecar_start(struct cluster *c, const struct node *node,
			      const struct sidecar_job *job, struct err *e);
/* Passes on the output that comes within this time. false: it has ended. */
bool sidecar_read(struct sidecar *s, int timeout_ms);
void sidecar_close_input(struct sidecar *s);
void sidecar_remove(struct sidecar *s);
/* Instead of that, for a script that outlasts its input: its container goes with the project. */
void sidecar_leave(struct sidecar *s);
/* Runs `sh -c SCRIPT ARGUMENT` in its container, from any thread. */
int sidecar_exec(const struct sidecar *s, const char *script, const char *argument,
		 struct err *e);

/* When the node's process was started, by the clock of its host; NEVER: it does not run. */
int sidecar_node_start(struct cluster *c, const struct node *node, int64_t *out_wall_ns,
		       struct err *e);
/* Returns when it does not run, within a second after *cancel, or after some seconds. */
void sidecar_await_node_end(struct cluster *c, const struct node *node,
			    const atomic_bool *cancel);

/* The IPv4 and IPv6 addresses in the networks of the project. */
struct project_addresses {
	struct text_list nodes;
	struct pair_list services; /* address: name */
	struct text_list gateways;
};
/* Leaves out the hosts that do not respond. */
void project_addresses_read(struct cluster *c, struct project_addresses *out);
void project_addresses_release(struct project_addresses *a);
/* The name of a service that has run in the network of a node (on an adopted cluster: that runs
 * there), or NULL. Caller frees. */
char *project_service_in_node(struct cluster *c);

#endif
