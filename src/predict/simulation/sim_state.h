/* sim_state.h - the state of a simulation: nodes, partitions and clients. See simulation.h. */
#ifndef PREDICT_SIMULATION_SIM_STATE_H
#define PREDICT_SIMULATION_SIM_STATE_H

#include "base/rng.h"
#include "model/cluster/description.h"
#include "model/cluster/topology.h"
#include "model/failures/rules.h"
#include "model/plan/action.h"
#include "model/plan/client_change.h"
#include "runner/selector/selector.h"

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
	/* It closes its port this much earlier. */
	int64_t closes_before_ns;
	int64_t dies_ns;           /* its disk is full then; NEVER */
	int64_t restarts_after_ns; /* after its end; NEVER: it stays down */
	bool ended_orderly;
	int64_t frozen_ns;  /* NEVER */
	int64_t crashed_ns; /* its last crash; NEVER */
	bool has_new_disk;
	/* It has lost its metadata log, or the end of it, and has not copied it again. */
	bool lacks_metadata;
	bool loses_tail; /* when it dies: what is not on its disk yet */

	/* its registration with the controller */
	bool is_registered, is_fenced;
	int64_t contact_ns;  /* last heartbeat */
	int64_t register_ns; /* next attempt */
	int64_t heartbeat_offset_ns;
	int64_t rejoins_ns; /* its replicas may enter the ISR */

	/* as clients and other nodes see it */
	bool serves;         /* its port is open */
	bool saw_controller; /* since its start */
	int64_t unfenced_ns; /* since then */
	int64_t too_slow_ns; /* its replicas cannot keep up from then on; NEVER */
	/* The id of the cut that stands for its congested link; 0: none. */
	int congestion;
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

/* What producers do to a partition at present; bits. */
enum sim_writes {
	WRITES_ALL = 1,
	WRITES_LEADER = 2,
	WRITES_TRANSACTIONS = 4,
	/* A transaction stays open. */
	WRITES_HELD = 8,
};

struct sim_partition {
	const char *topic;
	int32_t number;
	/* Of a topic of the plan, not one of Kafka's own. */
	bool is_planned;
	struct sim_replica *replicas; /* in the order of the assignment */
	int n_replicas;
	int min_insync;
	bool may_be_unclean;
	node_set isr, eligible;
	int leader;        /* NO_INDEX: none */
	int last_leader;   /* while there is none */
	int former_leader; /* before the present one */
	/* The ISR as the former leader knows it. */
	node_set former_isr;
	int64_t moved_ns; /* NEVER: the leader never changed */
	enum leader_change change;
	int written_to; /* the last leader that served clients */
	/* Another one may have served after it, without records that only it had. */
	bool lost_uncopied;
	node_set damaged;  /* their logs lack records */
	bool lost_records; /* by an unclean election, or by damaged logs */
	/* enum sim_writes */
	unsigned writes;
};

/* Connections between `these` and `others` do not work. */
struct sim_cut {
	int id;
	int64_t since_ns;
	node_set these, others;
	bool clients; /* these are cut off from them, too */
	/* These have left the network, which closes their published ports. */
	bool is_unplugged;
	/* Only the listener of replication is cut off. */
	bool spares_quorum;
};

enum sim_event_kind {
	SIM_START,
	SIM_START_EMPTY,
	SIM_UNPAUSE,
	SIM_RECONNECT,
	SIM_UNLIMIT,
	SIM_FREE_DISK,
	SIM_UNCONFIGURE,
	SIM_RESCALE,
	SIM_RESUME_CLIENT
};
struct sim_event {
	int64_t at_ns;
	enum sim_event_kind kind;
	int what; /* node, id of a cut, index in `configured`, or workload */
	/* of the workload */
	int member;
};

/* An outage of one partition, or of another target of requests, for one workload. */
struct sim_outage {
	size_t workload, target;
	int64_t from_ns, to_ns;
	/* The obstacle that lasted longest, and for how long. */
	enum rule_id why;
	int64_t why_ns;
};

/* What a workload uses, with the state of its client. */
struct sim_target {
	/* The index of a partition, or of a broker. */
	int at;
	/* Why it is not served now; RULE_NONE: it is. */
	enum rule_id obstacle;
	/* The same at the last look, as far as the cluster was the reason. */
	enum rule_id cluster_obstacle;
	/* Of requests: the last time at which the cluster stopped serving them. */
	int64_t failed_ns;
	/* The last change of the leader that the client noticed. */
	int64_t moved_ns;
	/* How long the client will need, once the cluster can serve. */
	int64_t search_ns;
	/* It has found the new leader. */
	int64_t ready_ns;
	/* It still uses the former one. */
	bool has_stale_leader;

	/* The index + 1 of the outage that is going on; 0: none. */
	size_t outage;
	/* The present obstacle of this outage, and its start. */
	enum rule_id recorded;
	int64_t recorded_ns;
	/* The phase, from 1 on, in which an outage of it was counted last. */
	size_t counted;

	/* Of a consumer: the state of the member that reads the partition, and when the group
	 * gives up on that member. */
	enum client_state reader;
	enum rule_id reader_why;
	int64_t expires_ns;
	/* No member of the group reads the partition until then. */
	int64_t unread_until_ns;
	enum rule_id unread_why;
	/* There are acknowledged records that the consumer has not received. */
	bool has_backlog;
	/* enum sim_writes at the last look, if the consumer could read then; else 0 */
	unsigned writes;
};

/* One connection: all partitions of a leader are found at the same time. */
struct sim_connection {
	/* The change of the leader that the times are of, in whole seconds. */
	int64_t moved_s;
	int64_t search_ns;
	/* The client does not try to connect before this time. */
	int64_t attempt_ns;
};

/* The session of a consumer group, as its members see it. */
struct sim_session {
	/* Without a response to their heartbeats, they give up their partitions then; NEVER. */
	int64_t expires_ns;
	/* They have found the coordinator again; NEVER: it is not available. */
	int64_t found_ns;
};

struct sim_transaction {
	/* The partitions of the producer's coordinators. */
	int transactions_at, offsets_at;
	/* The node that last coordinated its commits, and when; NO_INDEX: none. */
	int coordinator;
	int64_t coordinated_ns;
	/* Why it cannot commit; RULE_NONE: it can from `commits_ns` on. */
	enum rule_id obstacle, last_obstacle;
	int64_t commits_ns;
	/* One that has records stays open, at most until then; NEVER: none does. */
	int64_t open_until_ns;
};

struct sim_workload {
	const struct workload_plan *plan;
	enum operation operation;
	bool is_measured;
	struct sim_target *targets;
	size_t n_targets;
	/* by leader */
	struct sim_connection *connections;
	/* How long the client waits for a response on an open connection. */
	int64_t timeout_ns;
	/* A target is not served now, and the last time at which one was not. */
	bool is_obstructed;
	int64_t obstructed_ns;

	/* Its bootstrap servers, and whether it knows no other broker at present. */
	node_set bootstrap;
	bool needs_bootstrap;

	/* Of a producer: an action has ended or paused it. */
	bool is_absent, is_paused;
	/* It may have sent acknowledged records twice. */
	bool may_repeat;
	struct sim_transaction transaction;

	/* Of a consumer: its number of members, and whether it reads committed records only. */
	int members;
	bool reads_committed;
	/* Of a group: its partition of __consumer_offsets; NO_INDEX: none. */
	int coordinator_at;
	struct sim_session session;

	/* Of requests to any broker: the one that gets them, and when the client gives up on it. */
	int broker;
	int64_t gives_up_ns;
};

/* When an action of a finished run did what. NEVER: that was not recorded. */
struct sim_recorded {
	int64_t requested_ns, first_effect_ns, last_effect_ns, undone_ns;
};
#define NOT_RECORDED ((struct sim_recorded){NEVER, NEVER, NEVER, NEVER})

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
	/* The last look at partitions and clients, and the next time that one of them waits for. */
	int64_t looked_ns, wakes_ns;

	struct sim_node *nodes;
	struct sim_partition *partitions;
	int n_nodes, n_partitions;
	struct sim_workload *workloads;
	size_t n_workloads;

	/* quorum */
	int controller, former_controller; /* NO_INDEX: none */
	int elected_controller;            /* the one before an absence */
	bool had_majority, left_orderly;
	int64_t lost_ns, elected_ns; /* NEVER */
	size_t controller_changes;

	struct sim_cut *cuts;
	size_t n_cuts;
	int last_cut;
	/* [a * n_nodes + b]: connections work again; were cut */
	int64_t *link_back_ns, *link_cut_ns;
	struct sim_event *events;
	size_t n_events;
	int64_t session_offset_ns;      /* when the controller looks for ended sessions */
	int64_t balance_ns, unclean_ns; /* next check; NEVER */

	struct node_labels labels;
	struct sim_election election;
	struct sim_topic_change *configured; /* oldest first */
	size_t n_configured;
	/* Of the present action. */
	struct sim_recorded recorded;
	int inner_actions;
	/* An action has begun. */
	bool is_disturbed;
	/* What has happened that there is no rule for; NULL: nothing. */
	char *no_rule;

	struct sim_outage *outages;
	size_t n_outages;
};

#endif
