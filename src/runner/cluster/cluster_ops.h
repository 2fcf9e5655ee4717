/*
 * cluster_ops.h - the functions that an implementation of a cluster must have. Private to cluster/, admin/
 * and the fake of the tests.
 *
 * Each member does what the function of its type in cluster.h does. `progress` is never NULL. Operations on a container, its
 * network, disk and limits may be NULL, and then fail. An adopted cluster needs neither `up` nor `down`.
 */
#ifndef CLUSTER_CLUSTER_OPS_H
#define CLUSTER_CLUSTER_OPS_H

#include "runner/cluster/cluster.h"

struct progress {
	cluster_progress_fn *fn;
	void *arg;
};

/* Reports a line; NULL: only time has passed. false: stop. */
bool progress_report(const struct progress *p, const char *text /* or NULL */);
bool progress_reportf(const struct progress *p, const char *fmt, ...) PRINTF_LIKE(2, 3);

struct cluster_ops {
	int (*up)(struct cluster *c, const struct progress *p, struct err *e);
	int (*ready)(struct cluster *c, int64_t timeout_ns, const struct progress *p,
		     struct err *e);
	int (*down)(struct cluster *c, const struct progress *p, struct err *e);
	typeof(cluster_stop) *stop;
	typeof(cluster_kill) *kill;
	typeof(cluster_start) *start;
	typeof(cluster_pause) *pause;
	typeof(cluster_unpause) *unpause;
	typeof(cluster_inspect) *inspect;
	typeof(cluster_engine_answers) *engine_answers;
	typeof(cluster_log_tail) *log_tail;
	typeof(cluster_help) *help;
	typeof(cluster_exec) *exec;
	/* NULL: the cluster cannot do it. */
	typeof(cluster_exec_streamed) *exec_streamed;
	typeof(cluster_read_dir) *read_dir;
	typeof(cluster_addresses) *addresses;
	typeof(cluster_saved_endpoints) *saved_endpoints;
	typeof(cluster_disconnect) *disconnect;
	typeof(cluster_reconnect) *reconnect;
	typeof(cluster_network_count) *network_count;
	typeof(cluster_limits) *limits;
	typeof(cluster_limit_cpu) *limit_cpu;
	typeof(cluster_limit_memory) *limit_memory;
	typeof(cluster_can_recreate) *can_recreate;
	typeof(cluster_recreate) *recreate;
	typeof(cluster_disk) *disk;
	typeof(cluster_remember) *remember;
	typeof(cluster_recall) *recall;
	typeof(cluster_restore) *restore;
	typeof(cluster_describe) *describe;
	typeof(cluster_free) *free;
	bool has_containers; /* of a Docker daemon, so that sidecar.h applies */
	/* NULL: there is none, and nothing to be done. */
	typeof(cluster_lock) *lock;
	typeof(cluster_unlock) *unlock;
	typeof(cluster_give_up_engine) *give_up_engine;
	typeof(cluster_shares_network) *shares_network;
	typeof(cluster_can) *can;
	typeof(cluster_plan_join) *plan_join;
	typeof(cluster_join_network) *join;
	typeof(cluster_leave_network) *leave;
	typeof(cluster_files) *files;
	typeof(cluster_watch) *watch;
	typeof(cluster_data_owner) *data_owner;
	/* May the run delete a topic or group that it is going to create? It must not exist. */
	int (*check_access)(struct cluster *c, bool is_group, const char *name,
			    struct err *e);
	/* Of an external cluster: fails if its address leads to another one by now. */
	int (*check_identity)(struct cluster *c, struct err *e);
};

/* First member of each make. */
struct cluster {
	const struct cluster_ops *ops;
	struct topology topology;      /* owned */
	char *engine_id;               /* owned */
	const atomic_bool *cancel;     /* or NULL */
	const struct admin_ops *admin; /* admin/admin.h; NULL: over the wire */
	void *admin_arg;
	struct progress progress;      /* of cluster_set_progress() */
	void (*start_step)(void *arg); /* of cluster_on_start_step(), or NULL */
	void *start_step_arg;
	struct required_port {
		int32_t service; /* its id in the topology */
		int port;
		/* Only the port is wanted: the service may be left out. */
		bool is_optional;
	} * required; /* of cluster_require_service() */
	size_t n_required;
	bool is_taken_over; /* of cluster_take_over() */
	int64_t deletion_ns; /* how long to try to delete a topic or group; 0: the usual time */
	bool wants_all_services;
	bool is_adopted;
	bool uses_log_volumes;
	char *missing;     /* hosts whose engines did not answer, and why; NULL: none */
	struct ids absent; /* nodes that did not run when it was adopted */
};

void cluster_release(struct cluster *c); /* what is in struct cluster itself */
bool cluster_is_cancelled(const struct cluster *c);

/* Deep; `to` is overwritten. */
void topology_copy_into(struct topology *to, const struct topology *from);

#endif
