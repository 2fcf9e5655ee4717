/*
 * docker_cluster.h - the cluster made of containers; private to cluster/.
 *
 * Threads: functions for a node from any thread, each with its own connection; functions that change struct
 * docker_cluster (up, join, recall) from one thread, while no other call is in progress.
 */
#ifndef CLUSTER_DOCKER_CLUSTER_H
#define CLUSTER_DOCKER_CLUSTER_H

#include "compose/service.h"
#include "runner/cluster/cluster_ops.h"
#include "runner/cluster/engines.h"

/* How a node was when the cluster was adopted. */
struct adopted_state {
	int32_t node;
	char *container; /* its id */
	enum process_state state;
	/* What connecting again needs, and in `ipv4` the address it had; "" while it did not run. */
	struct endpoint_list saved_endpoints;
};
struct adopted_states {
	struct adopted_state *items;
	size_t len;
	/* one node at a time is given its addresses */
	pthread_mutex_t ip_reservation_lock;
};

struct docker_cluster {
	struct cluster base;     /* first */
	struct compose *compose; /* borrowed; NULL: attached */
	struct engines engines;
	char **missing; /* as the engines: why one did not respond, NULL: it did */
	struct cluster_opts opts; /* engine and run_id are owned copies */
	char *image_used;         /* what the first node was made from, NULL before */
	/* Ends a long call: set when the progress function returns false, or from base.cancel. */
	atomic_bool stop;
	char *aux_services; /* of a project that is adopted: "web-ui, app"; else NULL */
	struct adopted_states found;
	struct known_log_dirs *log_dirs; /* log_dirs.c */
	/* as the engines; NULL before cluster_up() */
	struct cpu_priority *cpu_priorities;
	struct published_address {
		char *host;
		int port;
	} * published; /* of two listeners of each node, while their own addresses are used; or NULL */
	/* NULL: other processes need not see that the cluster is in use */
	struct docker_lock *lock;
	struct port_reservations *kept_ports; /* of docker_keep_ports(), or NULL */
};

/* ---- docker_cluster.c: what every call for a node needs ---- */

struct docker_cluster *docker_cluster_of(struct cluster *c);

/* For nodes that were running before: no other kchaos takes their ports while a fault has them down. */
void docker_keep_ports(struct docker_cluster *d);

/* Of the engine that the node is on. */
struct engine_pool *docker_pool(struct docker_cluster *d, const struct node *n);

/* A connection to that engine, or NULL; docker_put() in either case. */
struct engine *docker_take(struct cluster *c, const struct node *n, struct err *e);

/* Puts the connection back. If `rc` is negative, adds to the error: "cannot unpause node 2 (kafka2) on host b: ...". */
int docker_put(struct cluster *c, const struct node *n, struct engine *en,
	       const char *verb, int rc, struct err *e);

/* An engine's result for a node's container: done, or it was so before. */
int docker_result_to_rc(enum engine_result result, const struct node *n, struct err *e);

/* The state of a node's container: 0 and *out to be released, or -1 also when there is none. */
int docker_inspect_container(struct engine *en, const struct node *n,
			     struct container_state *out, struct err *e);

/* The same over a connection of its own, with the error of docker_put(). */
int docker_read_state(struct cluster *c, const struct node *n, const char *verb,
		      struct container_state *out, struct err *e);

/* ---- members of struct cluster_ops, with the types of cluster.h ---- */

/* docker_up.c, ready.c */
int docker_up(struct cluster *c, const struct progress *p, struct err *e);
int docker_ready(struct cluster *c, int64_t timeout_ns, const struct progress *p,
		 struct err *e);

/* helper_container.c */
enum { HELP_OUTPUT_MAX = 64 * 1024, HELP_TIMEOUT_S = 30 };
typeof(cluster_help) docker_help;
/* The same for a thread that outlasts the cancel flag. */
typeof(cluster_help) docker_help_to_end;
typeof(cluster_exec) docker_exec;
typeof(cluster_exec_streamed) docker_exec_streamed;
typeof(cluster_read_dir) docker_read_dir;
/* Drops every capability but `caps`, as in struct helper_job. */
void helper_put_rights(struct container_spec *s, const char *caps);

/* docker_disconnect.c */
typeof(cluster_addresses) docker_addresses;
typeof(cluster_saved_endpoints) docker_saved_endpoints;
typeof(cluster_disconnect) docker_disconnect;
typeof(cluster_reconnect) docker_reconnect;
typeof(cluster_shares_network) docker_shares_network;
typeof(cluster_network_count) docker_network_count;

/* docker_faults.c */
typeof(cluster_limits) docker_limits;
typeof(cluster_can) docker_can;
typeof(cluster_limit_cpu) docker_limit_cpu;
typeof(cluster_limit_memory) docker_limit_memory;

/* docker_data.c */
typeof(cluster_disk) docker_disk;

/* storage.c */
typeof(cluster_data_owner) docker_data_owner;

/* docker_stop.c */
typeof(cluster_stop) docker_stop_node;
typeof(cluster_kill) docker_kill_node;

/* docker_recreate.c */
#define SUCCESSOR_SUFFIX "-kchaos-next" /* of a container that has not all data yet */
typeof(cluster_can_recreate) docker_can_recreate;
typeof(cluster_recreate) docker_recreate;

/* docker_adopted.c */
typeof(cluster_remember) docker_remember;
typeof(cluster_recall) docker_recall;
typeof(cluster_restore) docker_restore;

/* docker_join.c */
typeof(cluster_plan_join) docker_plan_join;
typeof(cluster_join_network) docker_join_network;
typeof(cluster_leave_network) docker_leave_network;

/* ---- nodes keep their addresses: docker_adopted.c, docker_ip_reservation.c ---- */

void adopted_states_release(struct adopted_states *l);

/* A node that was not adopted gets the addresses again that it has now. */
void docker_keep_address(struct docker_cluster *d, const struct node *n,
			 const struct container_state *s);

/* NULL: it was not adopted. */
const struct adopted_state *docker_adopted_state(const struct docker_cluster *d,
						 int32_t node);

/* What it had in a network (by name); NULL: nothing, or it was not adopted (`f` NULL). */
const struct endpoint *adopted_state_endpoint(const struct adopted_state *f,
					      const char *network);

/* The address it had in a network (by name), or NULL: none, or one that the engine assigns again by itself. */
const char *adopted_state_address(const struct adopted_state *f, const char *network);

/* As container_start() and network_connect(), and the node gets its former address. If it gets another one, this is
 * only logged; docker_restore() checks it again. An engine that has just started needs some seconds to join its swarm
 * and to have the networks, so on several hosts a start is retried for half a minute. */
enum engine_result ip_reservation_start(struct docker_cluster *d, struct engine *en,
					const struct node *n, struct err *e);
enum engine_result ip_reservation_connect(struct docker_cluster *d, struct engine *en,
					  const struct node *n, const struct endpoint *p,
					  struct err *e);

/* The node is in the network with another address: a container of kchaos that has its address leaves. */
int ip_reservation_reclaim(struct docker_cluster *d, struct engine *en,
			   const struct node *n, const struct endpoint *p, struct err *e);

/* Adds what connecting again needs, the main network first. */
void docker_copy_endpoints(const struct container_state *s, struct endpoint_list *to);

/* ---- attach.c ---- */

/* Fills `out` with the project and its nodes, known from the containers with the project's label on every engine
 * except those that `missing` has a text for (NULL: none is missing). Returns the number of nodes, or -1. With
 * `aux_services`, which gets the names of the other services, the project is to be adopted: nodes are then identified
 * by the ids of their containers, and it fails if a run could not use them. */
int attach_topology(struct engines *engines, char *const *missing /* or NULL */,
		    const char *project, const struct client_config *client /* or NULL */,
		    struct strbuf *aux_services /* or NULL */, struct topology *out,
		    struct err *e);

/* The services of a running project, as far as its containers tell. Networks but its `own` are external.
 * NULL: it failed. Caller calls compose_free(). */
struct compose *attach_model(struct engines *engines, const char *project,
			     const struct network_list *own, struct err *e);

/* ---- docker_image.c: the image to use for one that is named ---- */

struct image_choice {
	char *named;
	char *use;    /* "kchaos/kafka:4.3.1": the same, or one that stands for it */
	char *id;     /* "sha256:..." */
	int32_t host; /* on which it is */
};
struct image_request {
	const char *named;
	const char *platform; /* "linux/arm64"; NULL: the engine's own */
	bool is_node;         /* of a Kafka node: `--image` can replace it */
	bool no_pull;         /* not to be fetched */
};

/* `stop` is the cancel flag of `en`, set when the progress function returns false. */
int image_choose(struct engine *en, const struct image_request *request,
		 const struct progress *p, atomic_bool *stop, struct image_choice *out,
		 struct err *e);
/* The same without fetching. 1: found; 0: it is not here. */
int image_find(struct engine *en, const char *named, const struct progress *p,
	       struct image_choice *out, struct err *e);
int image_is_here(struct engine *en, const char *named, struct err *e); /* likewise */
/* Only pulls it; the error has the cause, and no advice. */
int image_fetch(struct engine *en, const struct image_request *request,
		const struct progress *p, atomic_bool *stop, struct err *e);
void image_choice_release(struct image_choice *i);

/* ---- project.c ---- */

/* Removes everything with a label "key=value", on every engine; never cancelled. An engine that does not respond is the
 * failure; what the others have is removed all the same. */
struct project_removed;
int remove_labelled(struct engines *engines, const char *label, bool keep_volumes,
		    const struct progress *p, struct project_removed *out, struct err *e);

/* Removes the containers of a project that have this role, and counts them. */
int engines_remove_role(struct engines *engines, const char *name, const char *role,
			size_t *out_n, struct err *e);

/* Everything, by a project's name; reports what was removed. */
int engines_remove_project(struct engines *engines, const char *name, bool keep_volumes,
			   const struct progress *p, struct project_removed *out,
			   struct err *e);

/* ---- docker_join.c: kchaos in a container, which may not reach published ports ---- */

/* Back to the published addresses. Not joined: nothing happens. */
void docker_restore_addresses(struct docker_cluster *d);

/* Guests leave a network that is to be removed, and so does the container that this process runs in. */
void docker_disconnect_guests(struct engine *en, const char *network);

/*
 * ---- docker_lock.c: the lock on a cluster ----
 *
 * One more container on its engine, PROJECT-lock, that runs only as long as the process that made it
 * (container_hold()). Its labels name the owner. When the engine was restarted, the lock is made again.
 */
struct docker_lock;

/* `dir`: the run directory. `is_successor`: of a process that had the lock and was killed. Makes nothing yet. */
struct docker_lock *docker_lock_new(const char *project, const char *dir,
				    bool is_successor);

/* `image` is on that engine; it needs `sh`, `cat` and `sleep`. Borrows the pool. Returns at once. */
void docker_lock_begin(struct docker_lock *l, struct engine_pool *pool,
		       const char *image);

/* Waits for it, a few seconds at most. -1: another process has it. Any other failure is only a warning. */
int docker_lock_await(struct docker_lock *l, struct err *e);
void docker_lock_free(struct docker_lock *l); /* removes it, too; NULL is fine */

/* ---- ready.c ---- */

/* -1 when the node cannot resolve the name of another one that runs. */
int docker_check_names(struct docker_cluster *d, const struct node *n, struct err *e);

#endif
