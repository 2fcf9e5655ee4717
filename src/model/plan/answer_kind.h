/*
 * answer_kind.h - the kinds of answers to a scenario's questions. scenario/ checks questions by these rows, and
 * report/document/ writes the answers.
 *
 * Threads: const. Fails: never.
 */
#ifndef MODEL_PLAN_ANSWER_KIND_H
#define MODEL_PLAN_ANSWER_KIND_H

#include "base/base.h"

/* What an answer can be limited to, in the scenario after its name: `outage: checkout`.
 * Optional. */
enum answer_of {
	OF_NOTHING,
	/* a workload, or all workloads of an operation */
	OF_SERVED,
	OF_WORKLOAD, /* any */
	OF_WRITER,   /* a workload that writes */
	OF_READER,   /* a workload that reads in a group */
	OF_TOPIC,
	OF_NODE,
};

#define ANSWER_KINDS(X)                                                                        \
	X(OUTAGE, "outage", OF_SERVED, "outages: how long, and their causes")                  \
	X(ERRORS, "errors", OF_SERVED, "errors and their meaning")                             \
	X(LATENCY, "latency", OF_WORKLOAD, "latency of the responses")                         \
	X(THROUGHPUT, "throughput", OF_WRITER,                                                 \
	  "records and bytes per second, average and maximum")                                 \
	X(CONTROLLER, "controller", OF_NOTHING,                                                \
	  "active controllers and their epochs, and times without one")                        \
	X(LEADERS, "leaders", OF_TOPIC, "leader changes of partitions")                        \
	X(ISR, "isr", OF_TOPIC, "number of in-sync replicas before and after")                 \
	X(NODES, "nodes", OF_NOTHING,                                                          \
	  "table of the nodes: active controller, leaders, in-sync replicas")                  \
	X(SIZES, "sizes", OF_NOTHING, "disk usage of each broker")                             \
	X(PARTITIONS, "partitions", OF_TOPIC,                                                  \
	  "what its number of partitions is good for")                                         \
	X(REPLICATION, "replication", OF_TOPIC,                                                \
	  "what its replicas are good for, and what the ISR is")                               \
	X(SETTINGS, "settings", OF_WORKLOAD,                                                   \
	  "meaning of its settings; default: fault tolerance computed from all settings")      \
	X(RECONCILIATION, "settlement", OF_WRITER,                                             \
	  "lost, duplicated and reordered records of the whole run")                           \
	X(REPLICAS, "replicas", OF_NOTHING,                                                    \
	  "byte-for-byte comparison of all replicas at the end of the run")                    \
	X(GROUP, "group", OF_READER,                                                           \
	  "rebalances of the consumer group, and records delivered again")                     \
	X(LOG, "log", OF_NODE,                                                                 \
	  "summary of the node's log; default: of all nodes whose process ran the whole time") \
	X(RECOVERY, "recovery", OF_NOTHING,                                                    \
	  "times at which nodes, quorum and replicas had recovered")                           \
	X(HEALTH, "health", OF_NOTHING,                                                        \
	  "nodes, controller, replicas, leaders and clients at the end")                       \
	X(EXPECTATIONS, "expectations", OF_NOTHING, "results of the expectations")

enum answer_kind {
#define ANSWER_ENUM(id, name, of, help) ANSWER_##id,
	ANSWER_KINDS(ANSWER_ENUM)
#undef ANSWER_ENUM
		ANSWER_COUNT
};

/* The values of a question's `yes_if`. */
#define YES_IF_CHOICES "served|quorum|healthy|intact|defects"

struct answer_row {
	const char *name; /* first member: str_nearest() walks these */
	enum answer_of of;
	const char *help; /* one line */
};
extern const struct answer_row answer_rows[ANSWER_COUNT];

/* ANSWER_COUNT: the name is unknown. */
enum answer_kind answer_find(const char *name);

/* As text: "a topic"; "" for OF_NOTHING. */
const char *answer_of_text(enum answer_of of);

#endif
