/*
 * cluster.h - what nodes, controllers, topics and replicas did, and what the nodes logged.
 */
#ifndef ANALYSE_FINDINGS_CLUSTER_H
#define ANALYSE_FINDINGS_CLUSTER_H

#include "base/lists.h"
#include "model/messages/message.h"
#include "model/run/event.h"

/* State of a node, by Docker, its responses and the actions; if several apply, the worst one. */
enum node_condition {
	NODE_UP,           /* it responds */
	NODE_UNRESPONSIVE, /* its process runs, but does not respond (it starts or hangs) */
	NODE_HIT, /* its process runs, but an action affects it: cut off, about to stop */
	NODE_PAUSED,
	NODE_STOPPED,
	NODE_UNKNOWN, /* neither the node nor its Docker daemon responds */
	NODE_STATES
};
/* "up", "silent", "hit", "paused", "stopped", "unknown" */
const char *node_state_name(enum node_condition s);

struct node_span {
	int64_t from_ns, to_ns;
	size_t node; /* index in the topology */
	enum node_condition state;
	/* the action that caused the state (text of the timeline); NULL: none */
	const char *by;
};

/* The active controller in an interval; node -1: none was active. */
struct controller_span {
	int64_t from_ns, to_ns;
	int32_t node, epoch;
	/* `node` is -1, but there may have been one. */
	bool is_unknown;
};

/* A controller that considered itself active although another one had a higher epoch (stale.c). */
struct stale_controller {
	int64_t from_ns, to_ns;
	int32_t node, epoch;
	int32_t by, by_epoch; /* the new controller and its epoch */
	bool said_so; /* it reported this when queried; false: it did not respond */
};

/* Replication of a topic from this instant to the next step, by the most recent metadata. */
struct isr_step {
	int64_t at_ns;
	uint16_t min_isr; /* smallest ISR of its partitions */
	uint16_t leaderless;
	uint32_t in_sync, replicas;
	bool stale; /* no broker responded: these are the last known values */
	uint16_t partitions;
	uint16_t preferred; /* partitions led by their first replica */
};

/* A partition got another leader, or another epoch of the same one (leaders.c). */
struct leader_step {
	int64_t at_ns;
	int32_t partition;
	int32_t node; /* -1: none */
	int32_t epoch;
	bool first;     /* no leader was reported before */
	int32_t from;   /* the leader before; -1: none */
	bool preferred; /* the first of its replicas */
};

struct topic_finding {
	struct isr_step *steps; /* first one: the first snapshot */
	size_t n_steps;
	struct leader_step *leaders; /* by time; first ones: the first snapshot */
	size_t n_leaders;
	/* Those of the plan, and those that were added. */
	int n_partitions;
	/* NULL: not observed. Read by partition_history_of(). */
	struct partition_history *partitions;
};

/* Each replica compared with the others of its partition: same + differ + unread = len. */
struct replicas_finding {
	const struct event **all; /* EVENT_REPLICA, as recorded; borrowed from the run */
	size_t len;               /* 0: nothing was compared */
	size_t same, differ, unread;
};

/* What a line of a node's log is about, the most telling first. */
enum log_subject {
	LOG_ABOUT_FAILURE,
	LOG_ABOUT_REFUSED_WRITE,
	LOG_ABOUT_QUORUM,
	LOG_ABOUT_CONNECTION,
	LOG_ABOUT_BROKER,
	LOG_ABOUT_GROUP,
	LOG_ABOUT_ROUTINE,
	LOG_SUBJECTS
};

/* A meaning that lines of a node's log had in a phase, explained in plain words (log_patterns.c). */
struct log_pattern_row {
	int phase;
	int32_t node;
	struct message words;
	uint64_t count; /* lines that mean this */
	int64_t first_ns, last_ns;
	enum log_subject subject;
	/* Within its subject, the lowest tells most. */
	unsigned rank;
	/* The first of the lines. */
	char *line;
	/* Of refused writes; else NULL. */
	char *topic;
};

/* A node or another service ended, and no action had stopped it (exits.c). */
struct exit_finding {
	int32_t node;
	/* The name of a program of the user on this machine, borrowed from the run; `node` is NO_NODE then. */
	const char *program;
	int64_t at_ns;
	/* -1: unknown */
	int exit_code;
	bool out_of_memory;
	/* Somebody else sent it a signal through Docker. */
	bool from_outside;
	/* Of a broker that a signal has ended before it ever answered: how long it had run; else 0. */
	int64_t starting_ns;
	/* When it was started again, by whomever; NEVER: it stayed down. */
	int64_t started_ns;
	/* What in its log most likely has the cause; NULL: the record has no line. */
	char *cause;
	/* Its last message, if `cause` quotes an error, which may be an earlier one; else NULL. */
	char *last_message;
	/* The last lines of its log. */
	struct text_list log;
};

/* Disk space of a node's partitions, as it reported after the last phase. */
struct disk_finding {
	int32_t node;
	int64_t bytes; /* -1: unknown */
};

#endif
