/*
 * client.h - what all Kafka clients of kchaos have in common: properties, versions, error names.
 *
 * Only kafka/client/ uses librdkafka. The properties of a client come from three layers: the defaults of kchaos (a table,
 * each row with its reason), `config:` of the workload, and other keys of the scenario (acks, group, ...). Properties of the
 * last layer may not be set under `config:`. For these and for unknown properties, creating a client fails; load_check()
 * tries this before anything is started.
 *
 * Threads: one handle, one thread. Callbacks run inside that thread's poll call; Threads of
 * librdkafka call the debug log only.
 */
#ifndef KAFKA_CLIENT_CLIENT_H
#define KAFKA_CLIENT_CLIENT_H

#include "base/err.h"
#include "base/params.h"
#include "kafka/protocol/api_cluster.h"
#include "model/cluster/topology.h"
#include "model/kafka/kafka_error.h"
#include "model/kafka/security.h"
#include "model/plan/plan.h"

/* The clients that a default is for. A bit mask. */
enum client_purpose {
	CLIENT_PRODUCER = 1 << 0,
	CLIENT_CONSUMER = 1 << 1, /* of assigned partitions */
	CLIENT_GROUP = 1 << 2,    /* member of a consumer group */
	CLIENT_READER = 1 << 3,   /* reads everything back */
	/* Besides CLIENT_PRODUCER, where it matters. Defaults do not depend on it. */
	CLIENT_IDEMPOTENT = 1 << 4,
};

struct client_default {
	const char *property;
	const char *value;
	unsigned kinds;
	const char *why; /* one sentence, for the report */
};

/* The table; everything that is not in it keeps librdkafka's own default. */
const struct client_default *client_defaults(size_t *out_len);

/* A known defect of some versions that shows in an outage's numbers. */
struct client_artefact {
	const char *since;    /* first version with it; NULL: the oldest */
	const char *fixed_in; /* first version without it; NULL: none known */
	unsigned kinds;       /* the clients that have it */
	const char *what;
};

/* The defects of `version` ("2.0.2") that clients of these kinds can meet, oldest fix first; a version
 * that cannot be read counts as the oldest. Fills up to `cap` pointers and returns how many there are. */
size_t client_artefacts(const char *version, unsigned kinds,
			const struct client_artefact **out, size_t cap);

/* Adds to the workload's config_warnings what librdkafka says about its `config`. Contacts no
 * broker. */
void client_review_config(struct workload_plan *w);

/* The version of the library in use, "2.0.2". */
const char *client_version(void);

/* "_MSG_TIMED_OUT", "NOT_ENOUGH_REPLICAS"; a static text. Negative codes are librdkafka's own. */
const char *client_error_name(int code);

/* True while a client is still ending on a thread of its own. Then the process must end with _exit(). */
bool client_is_any_closing(void);

/* A client's own troubles ("2/2 brokers are down"): informational, edge-triggered. */
typedef void client_error_fn(void *arg, int code, const char *text);

/* A broker takes no requests of this client for a time, because it has exceeded a quota. */
typedef void client_throttle_fn(void *arg, int32_t node, int64_t for_ns);

/*
 * Checks that this librdkafka can log in to `node` with `s`. Before 2.6.1 it cannot use SCRAM with Kafka 4 and newer,
 * which refuse it as if the password were wrong (librdkafka#4895). `node`: as received on a connection
 * (struct kconn). -1: CODE_CLIENT_SECURITY.
 */
int client_login_check(enum security_protocol protocol, const struct client_security *s,
		       const struct api_versions *node, struct err *e);

#endif
