/*
 * cluster.h - the cluster under test: starts, changes, inspects and removes its nodes.
 *
 * It is made of containers of a Docker daemon (cluster_open, cluster_attach), external (external/cluster/external.h), or a
 * fake in memory for tests (tests/support/kit/fake_cluster.h).
 *
 * A call for a node that already is in the requested state (stop a stopped one, unpause a running one)
 * succeeds and changes nothing. Docker may still execute a call that failed or was interrupted, so only the
 * inspected state counts.
 * Owner: the caller; cluster_free() releases memory and chosen ports and changes no container.
 * Threads: calls for nodes may come from any thread, several at once; up, ready, down and free from
 * one thread, while no other call is in progress. Progress is reported in the calling thread.
 * Fails: ERR_ENVIRONMENT with the node, the cause and what to do; ERR_INTERRUPTED if the
 * progress function or the cancel flag ended the call.
 */
#ifndef CLUSTER_CLUSTER_H
#define CLUSTER_CLUSTER_H

#include "model/kafka/client_config.h"
#include "model/run/view.h"

#include <stdatomic.h>

struct cluster;
struct compose;
struct plan;
struct clock;
struct record;
struct observer;
struct engine_watch;

/*
 * Reports progress: a new line, or NULL if there is none. It is called several times a second during a wait. false:
 * stop; the call then fails with ERR_INTERRUPTED.
 */
typedef bool cluster_progress_fn(void *arg, const char *text /* or NULL */);

/* How far containers go before other programs when CPUs are scarce (cpu_priority.c). */
enum cpu_priority_level { CPU_PRIORITY_OFF, CPU_PRIORITY_MODEST, CPU_PRIORITY_HIGH };

/* The level that leaves the plan's processes outside containers enough CPU time. */
enum cpu_priority_level cpu_priority_for_plan(const struct plan *p);

/* What services get instead of the user's storage (own_data.h). Only the data of servers starts empty. */
enum data_mode { DATA_AS_COMPOSE, DATA_IN_PLACE, DATA_COPY, DATA_EMPTY };

/* Zeroed: all defaults. Texts are borrowed for the call. */
struct cluster_opts {
	const char *engine; /* as in DOCKER_HOST; NULL: from the environment */
	/* cluster_attach(): the engines; NULL or empty: the one above */
	const struct hosts *hosts;
	bool allow_missing_hosts; /* cluster_attach() ignores hosts whose Docker daemons do not respond */
	/* lets clients into a secured cluster; NULL: it is open to all */
	const struct client_config *client;
	const char *run_id; /* label io.kchaos.run-id; NULL: none */
	bool keep_failed;   /* a failed cluster_up() leaves what it has made */
	bool reuse;   /* the project is up already: then cluster_up() has nothing to do */
	bool no_pull; /* an image that is not here is not fetched */
	enum cpu_priority_level cpu_priority;
	enum data_mode data;
	/* paths and volumes that are never copied; stays borrowed */
	struct text_list in_place;
	/* the commands of this machine that a verdict rests on, with their scripts; stays borrowed. NULL: none */
	const char *judges;
	bool keep_volumes; /* cluster_down() leaves the named volumes */
	bool adopt; /* cluster_attach() to a project that others started, for a run: see below */
	bool may_be_gone; /* cluster_attach() to a project without nodes succeeds: it has none */
	/* the container that kchaos runs in, for tests; stays borrowed. NULL: it is looked for */
	const char *self;
};

/* Borrows `compose` (compose/compose.h) until cluster_free(). NULL: no engine. Nothing is started. */
struct cluster *cluster_open(struct compose *compose, const struct cluster_opts *opts,
			     struct err *e);

/* The cluster of a running project, read from its containers alone. cluster_up() on it
 * fails. */
struct cluster *cluster_attach(const char *project, const struct cluster_opts *opts,
			       struct err *e);
void cluster_free(struct cluster *c); /* NULL is fine */

/* Names, ids and ports from the start; image_id once it is up. */
const struct topology *cluster_topology(const struct cluster *c);
/* "hosts" when there are several */
const char *cluster_engine_id(const struct cluster *c);

/* Hosts whose Docker daemons did not respond when the cluster was attached, and why: their nodes are not in the topology,
 * and their state is unknown. NULL: all did. */
const char *cluster_missing(const struct cluster *c);

/* The data about engine and image in the run record: "engine", "kernel", "image" ... */
void cluster_describe(struct cluster *c, struct params *out);

/* The files it is made of, each once: the Compose file, then those it takes in. */
void cluster_files(const struct cluster *c, struct text_list *out);

/* From now on calls end soon after *cancel became true. Borrowed; NULL: never. */
void cluster_set_cancel(struct cluster *c, const atomic_bool *cancel);

/* From now on cluster_help() reports there, in its calling thread, while the helper image is built. NULL: nowhere. */
void cluster_set_progress(struct cluster *c, cluster_progress_fn *progress, void *arg);

/* Before cluster_up(): the service is not left out, its image is pulled, and this port of it (0: none) is published. */
void cluster_require_service(struct cluster *c, const struct node *service, int port);
/* The same for a service that may be left out. */
void cluster_publish_port(struct cluster *c, const struct node *service, int port);

/* Before cluster_up(): the images of all other services are pulled, too. One whose image cannot be had is left out. */
void cluster_want_all_services(struct cluster *c);

/* For compose_opts: adds the "NAME=value" of an image, if the Docker daemon responds and has it. */
void cluster_image_env(const char *image, struct text_list *out);

/*
 * From now on other processes see that the cluster is in use, and by which one (project_locked()), until cluster_unlock()
 * or the end of this process, however that comes. One that is not up yet is locked by cluster_up(). `dir`:
 * the run directory.
 * Fails when another process has the lock; a process that finishes the work of one that was killed (`is_successor`)
 * does not check.
 */
int cluster_lock(struct cluster *c, const char *dir, bool is_successor, struct err *e);
void cluster_unlock(struct cluster *c);

/* Before cluster_up(): an earlier run of the series has left the project running, so nothing is started. */
void cluster_take_over(struct cluster *c);

/* Before cluster_up(): log directories that would be in the containers of the nodes get anonymous volumes. */
void cluster_use_log_volumes(struct cluster *c);

/*
 * Makes and starts everything in the Compose file, or nothing: what a failed call has made is removed again (but
 * see keep_failed). Fails if any part of that project exists already.
 * Volumes in memory (driver_opts type: tmpfs) are kept mounted by one more container, label
 * io.kchaos.role=holder: else a stopped node would lose its data.
 */
int cluster_up(struct cluster *c, cluster_progress_fn *progress /* or NULL */, void *arg,
	       struct err *e);

/*
 * Waits until every node answers on each of its listeners, the quorum has a leader that commits,
 * and every broker is registered and unfenced. The error names the missing condition, the node, the state of its
 * container, and the cause in its log.
 */
int cluster_ready(struct cluster *c, int64_t timeout_ns,
		  cluster_progress_fn *progress /* or NULL */, void *arg, struct err *e);

/* From now on, what the cluster knows of the processes of its nodes goes to the record and the observer. *out, for
 * observe/engine_watch.h, is NULL if there is no Docker daemon to watch. */
int cluster_watch(struct cluster *c, const struct clock *clock, struct record *r,
		  struct observer *o, struct engine_watch **out, struct err *e);

/* Removes the project's containers, networks and volumes, and nothing else. Nothing there: fine.
 * A volume in memory that is kept (keep_volumes) is empty afterwards: nothing uses it any more.
 * Reports through `progress`, whose result is ignored here. */
int cluster_down(struct cluster *c, cluster_progress_fn *progress /* or NULL */,
		 void *arg, struct err *e);

/* SIGTERM (or the container's own stop signal), then SIGKILL after `grace_ns` (-1: the
 * container's own grace). The signal is repeated for a node that was starting. Returns when the process has ended. */
int cluster_stop(struct cluster *c, const struct node *node, int64_t grace_ns,
		 struct err *e);

/* `signal` such as "SIGKILL"; returns after the end if it is that one. */
int cluster_kill(struct cluster *c, const struct node *node, const char *signal,
		 struct err *e);

/* Returns when the container runs, long before Kafka answers. */
int cluster_start(struct cluster *c, const struct node *node, struct err *e);
int cluster_pause(struct cluster *c, const struct node *node, struct err *e);
int cluster_unpause(struct cluster *c, const struct node *node, struct err *e);

/* A node's container as it is now. Plain data, nothing to release. */
struct node_state {
	bool exists; /* false: it was removed; the rest is zero and PROCESS_UNKNOWN */
	enum process_state state; /* PROCESS_EXITED also: made and never started */
	int exit_code;            /* PROCESS_EXITED */
	bool oom_killed;
	/* Of an external node: it has been stopped, but something else has started it again. */
	bool has_returned;
	int64_t started_wall_ns; /* ns since 1970 by its host's clock, NEVER */
	int64_t finished_wall_ns;
	/* Time of Docker's response, by the same clock, in whole seconds; 0: it had none. */
	int64_t reported_wall_ns;
	int restart_count;
	char health[16]; /* "none", "starting", "healthy", "unhealthy" */
	char error[128]; /* why the engine could not start it; "" */
};

/* A container that is gone is no failure: exists is false. */
int cluster_inspect(struct cluster *c, const struct node *node, struct node_state *out,
		    struct err *e);

/* Appends the last `lines` lines of the node's log, each with a newline. */
int cluster_log_tail(struct cluster *c, const struct node *node, size_t lines,
		     struct strbuf *out, struct err *e);

/* Does the engine of this host (as the topology's) answer, over a new connection? */
bool cluster_engine_answers(struct cluster *c, int32_t host);

/* Is this the error of an engine that does not respond? */
bool cluster_engine_is_away(const struct err *e);

/* Called by the one thread that watches the Docker daemons. With `is`, this host's daemon has not responded for so long
 * that no caller should wait for it: calls in progress end, and new ones fail within seconds unless it responds. Without
 * `is`, it responds again. */
void cluster_give_up_engine(struct cluster *c, int32_t host, bool is);

/* ---- what faults need of a node, besides its life ---- */

/* Is the node in its host's own network? Then a fault in it would hit the host. */
bool cluster_shares_network(struct cluster *c, const struct node *node);

/*
 * A short script of kchaos beside a node: a container of its own (label io.kchaos.role=helper, removed
 * afterwards), so nothing is needed in the node's image. Every capability but those named is dropped.
 * The image: $KCHAOS_HELPER_IMAGE, else one labelled io.kchaos.helper; the first call builds a missing one.
 */
struct helper_job {
	const char *script;  /* for `sh -ec`, as root */
	const char *caps;    /* "NET_ADMIN NET_RAW", or NULL: none */
	bool in_network;     /* in the node's network namespace; the node must run */
	bool with_processes; /* sees the processes of the node, which must run */
	bool with_volumes;   /* sees the node's volumes at the node's own paths */
	/* Sees the host's cgroups at $CGROUPS; $CONTAINER is the id of the node's container. */
	bool with_cgroups;
	int64_t timeout_ns; /* 0: 30 s */
};

/* 0 with the script's exit code and both its outputs, mixed, at most 64 KiB (more fails). */
int cluster_help(struct cluster *c, const struct node *node, const struct helper_job *job,
		 int *out_exit_code, struct strbuf *out, struct err *e);

/*
 * The files of a directory in the node's container, by name, whether it runs or not; never more than a
 * piece is in memory. `file`: are the bytes of this one read? (`name` with its folder.) `bytes`
 * returns false when enough was had of all. A directory that is not there is a failure.
 */
typedef bool node_file_fn(void *arg, const char *name);
typedef bool node_bytes_fn(void *arg, const char *bytes, size_t n);
int cluster_read_dir(struct cluster *c, const struct node *node, const char *dir,
		     node_file_fn *file, node_bytes_fn *bytes, void *arg, struct err *e);

/* Runs argv (NULL-ended) inside the node's own container; timeout_ns 0: 30 s. Ends it when it
 * takes longer, as far as the engine can. */
int cluster_exec(struct cluster *c, const struct node *node, const char *const *argv,
		 int64_t timeout_ns, int *out_exit_code, struct strbuf *out,
		 struct err *e);

/* The same for a standard output of any length. `errors` gets the beginning of the standard error. */
struct streamed_command {
	const char *const *argv;
	int64_t timeout_ns;
	void (*on_stdout)(void *arg, const char *bytes, size_t n);
	void *arg;
	/* In KCHAOS_COMMAND, a word on each line. It may have a password, and Docker's events would show an argument. */
	bool gets_container_command;
};
int cluster_exec_streamed(struct cluster *c, const struct node *node,
			  const struct streamed_command *command, int *out_exit_code,
			  struct strbuf *errors, struct err *e);

/* The node's IPv4 addresses among its networks, separated by blanks; "" while it has none. A node
 * that is down has those reserved for it: cluster_up() reserves one for each. */
int cluster_addresses(struct cluster *c, const struct node *node, struct strbuf *out,
		      struct err *e);

/* Unplugs the node, in whatever state, from all its networks; so it stays when it is started again.
 * Before that, *out_saved (caller frees) is one line that cluster_reconnect() needs: to be journaled
 * first, hence two calls. Both do what they can when a part fails, and may be repeated. */
int cluster_saved_endpoints(struct cluster *c, const struct node *node, char **out_saved,
			    struct err *e);
int cluster_disconnect(struct cluster *c, const struct node *node, struct err *e);
int cluster_reconnect(struct cluster *c, const struct node *node, const char *saved,
		      struct err *e);
/* In how many networks it is now. */
int cluster_network_count(struct cluster *c, const struct node *node, size_t *out,
			  struct err *e);

/* A container's limits as the engine has them; 0: none. */
struct node_limits {
	int64_t nano_cpus; /* 1e9: one CPU */
	int64_t cpu_quota_us, cpu_period_us;
	int64_t memory_bytes;
	int64_t memory_swap_bytes; /* both together; -1: swap without limit */
};
int cluster_limits(struct cluster *c, const struct node *node, struct node_limits *out,
		   struct err *e);
/* What some engines cannot do to a container that is there; -1 and why. CAN_STOP: without the loss of
 * an adopted node's data. */
enum cluster_ability { CAN_PAUSE, CAN_LIMIT, CAN_STOP };
int cluster_can(struct cluster *c, const struct node *node, enum cluster_ability what,
		struct err *e);
/* At most so many CPUs; 0 with `old`: as it was in there. */
int cluster_limit_cpu(struct cluster *c, const struct node *node, int64_t nano_cpus,
		      const struct node_limits *old, struct err *e);
/* At most so much memory (and no swap); 0 with `old`: as it was. No limit comes back as the host's
 * whole memory: the engine cannot lift one from a container. A kernel may refuse less than what is in
 * use: then it is to be set while the node is stopped. */
int cluster_limit_memory(struct cluster *c, const struct node *node, int64_t bytes,
			 const struct node_limits *old, struct err *e);

/*
 * Another image or other settings of Kafka for a node that is stopped; it keeps its data, its name
 * and its addresses. Only for
 * clusters that this process has started. cluster_can_recreate() checks it, and pulls the image.
 */
struct node_change {
	const char *image; /* NULL: as in the Compose file */
	/* "broker.session.timeout.ms": "18000"; others are as in the Compose file */
	struct pair_list settings;
	bool new_address; /* Docker chooses another IP address in each network */
};
int cluster_can_recreate(struct cluster *c, const struct node *node,
			 const struct node_change *change, struct err *e);
int cluster_recreate(struct cluster *c, const struct node *node,
		     const struct node_change *change, struct err *e);

/*
 * ---- a cluster that others started ----
 *
 * cluster_attach() with opts.adopt means these very containers, by their ids, and fails when a run could
 * not use them (a broker that is not reached from here). cluster_remember() of each node, once, before
 * anything is done to it: from then on a node that is started or plugged in again gets the address it
 * had. *out_saved (caller frees) is one line for the journal; cluster_recall() makes the same of it in
 * a process that comes after a crash, *out_node is the id of its node.
 */
int cluster_remember(struct cluster *c, const struct node *node, char **out_saved,
		     struct err *e);
int cluster_recall(struct cluster *c, const char *saved, int32_t *out_node,
		   struct err *e);

/* A node that ran runs again, in all its networks and with its addresses; what did not run is left
 * alone. Appends to `did` what was necessary, or notable. Not remembered: does nothing. */
int cluster_restore(struct cluster *c, const struct node *node, struct strbuf *did,
		    struct err *e);

/*
 * ---- kchaos in a container ----
 *
 * Such a container reaches the nodes only in their own networks. It joins them while it sends requests to the
 * nodes. cluster_plan_join() returns how, as one line for the journal (caller frees), or NULL if the nodes
 * are reached without that. With `takes_over` the plan includes networks that an earlier process in this
 * container joined. Between cluster_join_network() and cluster_leave_network() the topology has the nodes'
 * addresses in these networks. Any process may leave with that line; `did` gets what was necessary. Both may
 * be repeated. Meanwhile, no other thread may use the topology.
 */
int cluster_plan_join(struct cluster *c, bool takes_over, char **out_line, struct err *e);
int cluster_join_network(struct cluster *c, const char *line, struct err *e);
int cluster_leave_network(struct cluster *c, const char *line, struct strbuf *did,
			  struct err *e);

/* Does this process run in a container of the environment's engine, so that published ports are those of
 * another machine? */
bool cluster_ports_on_other_machine(void);

/* Was it adopted? And is this a node that did not run when it was: nothing is ever done to it. */
bool cluster_is_adopted(const struct cluster *c);
bool cluster_is_absent(const struct cluster *c, const struct node *node);
const struct ids *cluster_absent_nodes(const struct cluster *c);

/* A directory with data of a node, and what it lies on. The first one is the first of log.dirs; of a node that is only
 * a controller, that of the metadata. cluster_disk() fails if they are unknown. */
struct node_disk {
	char *dir; /* in the container: "/var/lib/kafka/data" */
	char *volume; /* it lies on, with a name chosen by Docker if the file gives none; or NULL */
	bool is_ours;           /* the volume is not the user's (storage.h) */
	int64_t size_bytes;     /* of the volume, from its options; 0: not limited */
	bool is_bound;          /* a directory of the host */
	bool is_volatile;       /* a tmpfs that is emptied when the node stops */
	struct node_disk *next; /* owned: the node's next directory, or NULL */
};
void node_disk_release(struct node_disk *d);
int cluster_disk(struct cluster *c, const struct node *node, struct node_disk *out,
		 struct err *e);

/* Whose storage has the data of a node or another service. Only that of kchaos ends with the cluster. */
enum data_owner { DATA_OF_KCHAOS, DATA_IN_DOUBT, DATA_OF_USER };
enum data_owner cluster_data_owner(struct cluster *c, const struct node *node);

/* May any Kafka node keep its data in the user's storage? */
bool cluster_has_users_logs(struct cluster *c);

#endif
