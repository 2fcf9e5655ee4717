/*
 * simulation.h - a KRaft cluster with its clients in simulated time, by the rules in rules.h; private to predict/.
 *
 * One simulation is one possible course: what depends on chance (who is the controller, how long an election takes)
 * is drawn from `rng`. forecast.h plays a plan many times and summarises the results.
 *
 * Nodes are indices in `nodes`, sets of them are bits. Times are ns of simulated time.
 * Owner: simulation_make() to simulation_release(). Threads: one for each simulation. Fails: never.
 */
#ifndef PREDICT_SIMULATION_H
#define PREDICT_SIMULATION_H

#include "base/rng.h"
#include "model/action.h"
#include "model/description.h"
#include "model/topology.h"
#include "predict/rules.h"
#include "selector/selector.h"

#include <limits.h>

enum { SIM_NODES_MAX = 64, NO_INDEX = -1 };

/* Of one `repeat`, `storm` or `crash-loop`. More would take minutes to simulate. */
#define SIM_INNER_ACTIONS_MAX 2000

/* How long librdkafka waits for a response on an open connection (socket.timeout.ms). */
#define CLIENT_TIMEOUT_NS (60 * NS_PER_S)

typedef uint64_t node_set;

static inline node_set node_bit(int node)
{
	return node < 0 ? 0 : UINT64_C(1) << node;
}

static inline int node_set_count(node_set s)
{
	int n = 0;

	for (; s; s &= s - 1)
		n++;
	return n;
}

/* The node that another node uses as the active controller; it may be a former one. */
struct sim_route {
	int to;   /* reached at once; NO_INDEX: no node yet */
	int next; /* reached from `next_ns` on */
	int64_t next_ns;
};

struct sim_node {
	const struct node *node;
	bool is_broker, is_voter;
	enum process_state process; /* RUNNING, PAUSED or EXITED */
	struct node_traits traits;
	struct failover_settings settings; /* a restart may change them */

	/* process */
	int64_t votes_ns, fetches_ns; /* from then on, if it runs */
	int64_t moves_ns; /* orderly stop: its partitions move to others; NEVER: none */
	int64_t ends_ns, killed_ns; /* and its process ends, at the latest by SIGKILL */
	int64_t dies_ns;            /* its disk is full then; NEVER */
	int64_t restarts_after_ns;  /* after its end; NEVER: it stays down */
	bool ended_orderly;
	int64_t frozen_ns;  /* NEVER */
	int64_t crashed_ns; /* its last crash; NEVER */
	bool has_new_disk;
	bool loses_tail; /* when it dies: what is not on its disk yet */

	/* its registration with the controller */
	bool is_registered, is_fenced;
	int64_t contact_ns;  /* last heartbeat */
	int64_t register_ns; /* next attempt */
	int64_t heartbeat_offset_ns;
	int64_t rejoins_ns; /* its replicas may enter the ISR */

	/* as clients and other nodes see it */
	bool serves;             /* its port is open */
	bool saw_controller;     /* since its start */
	int64_t unfenced_ns;     /* since then */
	int64_t too_slow_ns;     /* its replicas cannot keep up from then on; NEVER */
	int64_t clients_back_ns; /* their connections work again after a network partition */
	/* It left the network; connections within it work again. NEVER: not (yet). */
	int64_t unplugged_ns, plugged_ns;
	/* After a network partition: from then on it follows the metadata, and its heartbeats arrive. */
	int64_t metadata_back_ns, heartbeats_back_ns;
	int64_t was_cut_ns;                 /* when that partition began */
	struct sim_route changes, requests; /* of the ISR; of clients */
};

struct sim_replica {
	int node;
	int64_t silent_ns;  /* it has not fetched since; NEVER: it does */
	double patience;    /* times replica.lag.time.max.ms */
	int64_t back_ns;    /* NEVER, or it left because it lagged: it may return then */
	int64_t retries_ns; /* the present leader was not ready: it fetches from then on */
	bool lagged;
};

/* Why a partition has its present leader. */
enum leader_change {
	LEADER_INITIAL,
	LEADER_STOPPED,
	LEADER_FENCED,
	LEADER_RESTARTED,
	LEADER_BALANCED
};

struct sim_partition {
	const char *topic;
	int32_t number;
	struct sim_replica *replicas; /* in the order of the assignment */
	int n_replicas;
	int min_insync;
	bool may_be_unclean;
	node_set isr, eligible;
	int leader;        /* NO_INDEX: none */
	int last_leader;   /* while there is none */
	int former_leader; /* before the present one */
	int64_t moved_ns;  /* NEVER: the leader never changed */
	enum leader_change change;
	int written_to; /* the last leader that served clients */
	bool lost_uncopied; /* another one served after it, without records that only it had */
	node_set damaged;  /* their logs lack records */
	bool lost_records; /* by an unclean election, or by damaged logs */
};

/* Connections between `these` and `others` do not work. */
struct sim_cut {
	int id;
	int64_t since_ns;
	node_set these, others;
	bool clients; /* these are cut off from them, too */
};

enum sim_event_kind {
	SIM_START,
	SIM_START_EMPTY,
	SIM_UNPAUSE,
	SIM_RECONNECT,
	SIM_UNLIMIT,
	SIM_UNCONFIGURE,
	SIM_RESCALE
};
struct sim_event {
	int64_t at_ns;
	enum sim_event_kind kind;
	int what; /* node, id of a cut, index in `configured`, or workload */
};

/* An outage of one partition, or of another target of requests, for one workload. */
struct sim_outage {
	size_t workload, target;
	int64_t from_ns, to_ns;
	int64_t why_ns[RULE_COUNT];
};

/* What a workload uses, with the state of its client. */
struct sim_target {
	int at;                /* index of a partition, or of a broker */
	enum rule_id obstacle; /* why it is not served now; RULE_NONE: it is */
	bool is_known;
	int64_t moved_ns;      /* the last change of the leader that the client noticed */
	int64_t ready_ns;      /* it has found the new leader */
	bool has_stale_leader; /* it still uses the former one */
	size_t outage;         /* index + 1 of the one that is going on; 0: none */
	size_t counted; /* the phase, from 1 on, in which an outage of it was counted last */
	int64_t unread_until_ns; /* no member of the group reads the partition until then */
	enum rule_id unread_why;
};

/* One connection: all partitions of a leader are found at the same time. */
struct sim_connection {
	int64_t moved_s; /* the change of the leader that `delay_ns` is of, in whole seconds */
	int64_t delay_ns;
};

struct sim_workload {
	const struct workload_plan *plan;
	enum operation operation;
	bool is_measured;
	struct sim_target *targets;
	size_t n_targets;
	int members;                        /* of a consumer group, that run */
	struct sim_connection *connections; /* by leader */
	bool may_repeat;                    /* acknowledged records */
	int64_t obstructed_ns; /* the last time at which a target was not served */
	/* Of a transactional producer: partitions of its coordinators, and when it can commit again. */
	int transactions_at, offsets_at;
	int64_t commits_ns, commit_delay_ns;
	enum rule_id commit_why;
};

/* The action `elect`, until a partition has a new leader or its time is over. */
struct sim_election {
	const struct action_plan *plan; /* NULL: none */
	int64_t until_ns;
};

/* The action `configure`. */
struct sim_topic_change {
	const struct action_plan *plan; /* NULL: it was reverted */
};

struct simulation {
	const struct plan *plan;
	const struct topology *topology;
	/* Points to `controller_settings`, which are those of the node `settings_node`. */
	const struct failover_settings *settings;
	struct failover_settings controller_settings;
	int settings_node;
	struct rng rng;
	int64_t now_ns, step_ns;
	int64_t changed_ns; /* something happened last: soon afterwards steps are short */

	struct sim_node *nodes;
	int n_nodes;
	struct sim_partition *partitions;
	int n_partitions;
	int group_partition; /* of __consumer_offsets, that requests about groups use */
	struct sim_workload *workloads;
	size_t n_workloads;

	/* quorum */
	int controller, former_controller; /* NO_INDEX: none */
	int elected_controller;            /* the one before an absence */
	int64_t lost_ns, elected_ns;       /* NEVER */
	bool had_majority, left_orderly;
	size_t controller_changes;

	struct sim_cut *cuts;
	size_t n_cuts;
	int last_cut;
	int64_t *link_back_ns,
		*link_cut_ns; /* [a * n_nodes + b]: connections work again; were cut */
	struct sim_event *events;
	size_t n_events;
	int64_t session_offset_ns;      /* when the controller looks for ended sessions */
	int64_t balance_ns, unclean_ns; /* next check; NEVER */

	struct node_labels labels;
	struct sim_election election;
	struct sim_topic_change *configured; /* oldest first */
	size_t n_configured;
	/* Inner actions of the present action. If any had too many, the rest was not played. */
	int inner_actions;
	bool is_cut_short;

	struct sim_outage *outages;
	size_t n_outages;
};

void simulation_make(struct simulation *s, const struct plan *plan,
		     const struct topology *t, const struct failover_settings *settings,
		     const struct node_traits *traits /* by node, or NULL */,
		     uint64_t seed);
void simulation_release(struct simulation *s);

/* ---- chance ---- */

int64_t sim_between(struct simulation *s, int64_t least_ns, int64_t most_ns);
int64_t sim_delay(struct simulation *s, enum rule_id id);
/* The same, but mostly near the shortest. */
int64_t sim_short_delay(struct simulation *s, enum rule_id id);
/* Did a multiple of the interval pass in this step? */
bool sim_ticked(const struct simulation *s, int64_t offset_ns, int64_t interval_ns);

/* ---- time ---- */

void sim_step(struct simulation *s); /* cluster and clients */
void sim_run_until(struct simulation *s, int64_t at_ns);
/* As at the end of a run, without clients: everything is reverted, until all replicas are in sync. */
void sim_recover(struct simulation *s);
void sim_at(struct simulation *s, int64_t at_ns, enum sim_event_kind kind, int what);

/* ---- sim_network.c ---- */

bool sim_linked(const struct simulation *s, int a, int b);
/* The same, on connections that existed before a network partition. */
bool sim_replicates(const struct simulation *s, int a, int b);
bool sim_reached_by_clients(const struct simulation *s, int node);
/* When the node was cut off from others, now or last; NEVER. */
int64_t sim_cut_since(const struct simulation *s, int node);
/* The nodes left the network, and clients with it. */
bool sim_is_disconnection(const struct sim_cut *c);
int sim_cut_links(struct simulation *s, const struct sim_cut *cut);
void sim_restore_links(struct simulation *s, int cut);
void sim_restore_all(struct simulation *s);

/* ---- sim_quorum.c ---- */

void sim_quorum_step(struct simulation *s);
/* Do the node's requests reach the present controller? */
bool sim_routed(struct simulation *s, struct sim_route *r);

/* ---- sim_brokers.c ---- */

void sim_brokers_step(struct simulation *s);
void sim_crash(struct simulation *s, int node);
void sim_end_orderly(struct simulation *s, int node);
void sim_start(struct simulation *s, int node, bool new_disk);
void sim_fence(struct simulation *s, int node, enum leader_change how, bool is_unclean);

/* ---- sim_partitions.c ---- */

void sim_partitions_step(struct simulation *s);
/* `left` leaves the ISR and, if it lost records, the eligible replicas. */
void sim_leave(struct simulation *s, struct sim_partition *p, node_set left,
	       node_set unclean, enum leader_change how);
/* The end of a log is lost on this node; `log`: "payments/0", NULL: of all. */
void sim_damage(struct simulation *s, int node, const char *log);
void sim_elect_absent(struct simulation *s);
void sim_election_step(struct simulation *s);

/* ---- sim_clients.c ---- */

void sim_clients_make(struct simulation *s);
void sim_clients_step(struct simulation *s);
/* May acknowledged records of this workload be lost by now? */
bool sim_may_lose(const struct simulation *s, const struct sim_workload *w);

enum sim_use { USE_REQUEST, USE_READ, USE_WRITE_LEADER, USE_WRITE_ALL };
/* `client`: the workload that uses it. */
enum rule_id sim_partition_obstacle(const struct simulation *s,
				    const struct sim_partition *p, enum sim_use use,
				    const struct workload_plan *client);

/* ---- sim_groups.c ---- */

/* The actions kill-client, stop-client, pause-client, start-client and scale-group. */
void sim_change_clients(struct simulation *s, const struct action_plan *a,
			node_set nodes);
/* A setting of the workload's client. */
int64_t sim_client_setting_ns(const struct workload_plan *w, const char *key,
			      int64_t otherwise_ms);
/* The group has its planned size again. */
void sim_rescale_group(struct simulation *s, size_t workload);
void sim_add_unread(const struct simulation *s, struct sim_target *t);
bool sim_has_transactions(const struct plan *p);
/* The partition of the topic that coordinates this group or transactional id; NULL: a random one. */
int sim_coordinator_of(struct simulation *s, const char *topic, const char *name);
void sim_transaction_step(struct simulation *s, struct sim_workload *w);

/* ---- sim_adopt.c ---- */

/* Goes on with the recorded state of a real cluster. What it does not show, such as sessions, stays. */
void sim_adopt_state(struct simulation *s, const struct description *d);

/* ---- sim_actions.c ---- */

/* Begins an action on these nodes and returns at once. */
void sim_begin_action(struct simulation *s, const struct action_plan *a, node_set nodes);
void sim_unconfigure(struct simulation *s, size_t number);
void sim_revert_all(struct simulation *s);
bool sim_has_rule(const char *kind);
bool sim_is_scheduled(const char *kind);
/* Is this key of the action simulated? */
bool sim_reads_key(const char *kind, const char *key);
/* Why the key changes no forecast; NULL: it may. */
const char *sim_idle_key_reason(const char *kind, const char *key);
/* What there is no rule for, without the inner actions: "cpu", "kill with signal: SIGBUS". NULL:
 * there is one. `java`: for consumers of Kafka's Java client. Caller frees. */
char *sim_missing_rule(const struct action_plan *a, bool java);

/* ---- sim_schedule.c ---- */

/* Plays an action on the nodes that it selects now, and returns when the next one may begin. */
void sim_play_action(struct simulation *s, const struct action_plan *a);
bool sim_condition(const struct simulation *s, const char *kind, const char *want);

/* ---- sim_targets.c ---- */

/* Resolves a selector by the simulated state; 0: no node matches. `out_ids` may be NULL. */
node_set sim_select(struct simulation *s, const char *selector, struct ids *out_ids);
/* Nodes by their ids; unknown ones are left out. */
node_set sim_node_set(const struct simulation *s, const struct ids *ids);

#endif
