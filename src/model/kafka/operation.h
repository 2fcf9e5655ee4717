/* operation.h - the kinds of requests to a cluster, each with its own availability. Results call it `plane`. */
#ifndef MODEL_KAFKA_OPERATION_H
#define MODEL_KAFKA_OPERATION_H

#include "base/base.h"

/* What can be unavailable for an operation. The member `partition` of a ledger row is the number
 * of a target. */
enum operation_targets {
	TARGETS_PARTITIONS, /* of the workload's topic */
	/* indices of the topology: each broker gets its own requests */
	TARGETS_NODES,
	/* always 0: the cluster or the application as a whole */
	TARGETS_ONE,
};

/* Errors of requests to applications, in addition to those of Kafka (kafka_error.h): HTTP
 * statuses from 200 on, and exit codes plus ERROR_EXIT_CODES. */
enum { ERROR_HTTP_STATUSES = 200, ERROR_EXIT_CODES = 1000 };

#define OPERATIONS(X)                                   \
	X(PRODUCE, "produce", TARGETS_PARTITIONS)       \
	X(CONSUME, "consume", TARGETS_PARTITIONS)       \
	X(METADATA, "metadata", TARGETS_NODES)          \
	X(DESCRIBE, "describe", TARGETS_NODES)          \
	X(ADMIN, "admin", TARGETS_ONE)                  \
	X(NEW_CLIENT, "new-client", TARGETS_PARTITIONS) \
	X(GROUP, "group", TARGETS_ONE)                  \
	X(HTTP, "http", TARGETS_ONE)                    \
	X(COMMAND, "command", TARGETS_ONE)              \
	X(RECORD, "record", TARGETS_ONE)

enum operation {
#define OPERATION_ENUM(id, name, parts) OPERATION_##id,
	OPERATIONS(OPERATION_ENUM)
#undef OPERATION_ENUM
		OPERATION_COUNT
};
const char *operation_name(enum operation p);
enum operation_targets operation_targets(enum operation p);

/* OPERATION_COUNT: the name is unknown. */
enum operation operation_find(const char *name);

/* Are its requests sent to an application, or into its topic? It may or may not need the cluster. */
bool operation_is_of_application(enum operation p);

#endif
