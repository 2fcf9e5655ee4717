/*
 * captured_clients.h - what the capture of a run shows about the user's clients, and their records
 * compared with the logs. Definitions: docs/reference/check.md.
 *
 * Pure, from the files in capture/ of the run directory. Texts come from the clients, and are valid
 * UTF-8 without control characters. Owner: the findings. Threads: any.
 */
#ifndef ANALYSE_SUBJECTS_CAPTURED_CLIENTS_H
#define ANALYSE_SUBJECTS_CAPTURED_CLIENTS_H

#include "base/truth.h"
#include "model/run/captured.h"
#include "runner/analyse/common/record_names.h"
#include "runner/analyse/findings/findings.h"

/* Whose words its settings have. */
enum client_family {
	FAMILY_UNKNOWN,
	/* also Spring, Kafka Streams, Quarkus */
	FAMILY_JAVA,
	/* also Confluent's clients, kcat, node-rdkafka, rust-rdkafka */
	FAMILY_LIBRDKAFKA,
	FAMILY_KAFKA_PYTHON,
	FAMILY_AIOKAFKA,
	FAMILY_KAFKAJS,
	FAMILY_SARAMA,
	FAMILY_FRANZ_GO,
	FAMILY_KAFKA_GO,
	CLIENT_FAMILIES
};

/* Bits: the values of acks that a client has used. */
enum { USED_ACKS_0 = 1, USED_ACKS_1 = 2, USED_ACKS_ALL = 4 };

/* Silence that is at least this long is a pause. */
#define CLIENT_PAUSE_LEAST_NS (1 * NS_PER_S)

/* A time without an acknowledgement, or one without a successful fetch, after the first one. They
 * are apart, so that a producer does not hide the end of a consumer with the same client id. */
struct client_pause {
	struct outage outage;
	bool is_of_fetches;
};

/* For each fault that began after the client's first acknowledgement, and again for its fetches. */
struct client_return {
	bool is_of_fetches;
	int action;
	/* when the fault ended, or began if it never ended */
	int64_t since_ns;
	/* its first success from then on; NEVER: none */
	int64_t back_ns;
};

struct client_connection {
	int32_t node;
	int64_t opened_ns, closed_ns;
	/* false: it is older than the capture */
	bool is_start_seen;
};

struct error_burst {
	struct span when;
	uint64_t count;
};

struct client_error {
	/* "Produce", "Fetch", "OffsetCommit", ...; static */
	const char *request;
	/* Kafka's */
	int code;
	uint64_t count;
	int64_t first_ns, last_ns;
	/* as recorded */
	struct error_burst *bursts;
	size_t n_bursts;
};

struct client_group {
	char *name;
	/* -1: not seen; with the consumer protocol the broker has the session timeout */
	int32_t session_timeout_ms, rebalance_timeout_ms;
	/* ConsumerGroupHeartbeat instead of JoinGroup */
	bool has_consumer_protocol;
	/* Its commits are requests that acknowledge records. */
	bool is_share_group;
	uint64_t joins, commits;
	/* NEVER: none */
	int64_t first_join_ns, last_commit_ns;
};

/* Of one topic. Times are those at which the records were first sent. */
struct client_damage {
	struct damage damage;
	/* borrowed from the capture's findings */
	const char *topic;
	/* of the first record; offset -1: unknown */
	int32_t partition;
	int64_t offset;
	struct record_ref example;
};

/* One attempt to write a record that is an example, or was asked for. */
struct traced_send {
	/* as in struct record_ref; the attempts of a record follow each other */
	uint64_t record;
	const struct captured_client *client;
	const char *topic;
	struct captured_write batch;
	/* -1: unknown */
	int64_t offset;
	int32_t node;
	/* Has this attempt left a copy in the log? */
	enum truth is_stored;
	/* It is in no transaction, or in one that was committed. */
	bool is_committed;
	bool is_asked;
};

/* A partition that a client used to write to regularly, and has left out for long while it wrote to others. */
struct left_partition {
	/* borrowed from the capture's findings; NULL: there is none */
	const char *topic;
	int32_t partition;
	/* its last acknowledgement there */
	int64_t since_ns;
};

/* All connections with the same origin, client id and library. */
struct captured_client {
	/* unique in the run: "orders", "orders (producer-1)", "rdkafka on this machine" */
	struct message name;
	/* the service of the Compose file; NULL: none */
	char *service;
	/* the program of the plan; NULL: none, or not known */
	char *program;
	/* of a client that is neither a service nor on this machine; else NULL */
	char *address;
	/* "": it has none; NULL: nothing of it could be read, as with TLS */
	char *client_id;
	/* as it named itself in ApiVersions, or as inferred; NULL: unknown */
	char *library, *library_version;
	bool is_library_inferred;
	enum client_family family;
	/* a producer of kchaos, which is only followed on request and is in no total */
	bool is_own;
	/* that, a client in a service under `ignore`, or one of Connect itself */
	bool is_unjudged;

	bool produces, fetches;
	/* A fetch was empty or reached the end of its logs, and none has failed or left records
	 * since it was sent. */
	bool has_read_to_end;
	/* USED_ACKS_... */
	unsigned acks;
	/* all its writes had a producer id */
	bool is_idempotent;
	bool is_transactional;
	/* It commits the offsets of its input in its transactions. */
	bool commits_in_transactions;
	/* of its first transaction; NULL: none, or not recorded */
	char *transactional_id;
	struct text_list topics_written, topics_read;
	struct client_group *groups;
	size_t n_groups;
	/* the most frequent first */
	struct client_error *errors;
	size_t n_errors;

	/* by time; the first one is to a bootstrap server, if its start was seen */
	struct client_connection *connections;
	size_t n_connections;
	/* Acknowledgements, and fetches without an error, also empty ones. NEVER: none. */
	int64_t first_success_ns, last_success_ns;
	int64_t last_request_ns;
	/* With acks=0: when it first sent a record that is in the log, after the last node had been taken down; 0: never. */
	int64_t stored_again_ns;
	/* by their start */
	struct client_pause *pauses;
	size_t n_pauses;
	struct client_return *returns;
	size_t n_returns;
	struct left_partition left_partition;

	/* Records that were on their way when the capture ended, and those of aborted transactions, are only `sent`. */
	struct tally records;
	/* Stored records that a new process of its service or program has stored once more. They are
	 * not among records.duplicated; they may also be other events with the same content. */
	uint64_t rewritten;
	/* Of records.duplicated: the same record, timestamp included, in a later epoch of the same producer id. */
	uint64_t renumbered;
	/* records in the responses to its fetches, repetitions included */
	uint64_t fetched;
	/* by kind, then by time */
	struct client_damage *damages;
	size_t n_damages;

	/* What was not observed of this client; see also capture_findings.unobserved. */
	struct message *unobserved;
	size_t n_unobserved;
	/* There may be more than `records` has, for a reason here or in the capture's findings. */
	bool is_lost_open, is_duplicated_open;
	/* Some of its traffic was not read, so its pauses and returns may be wrong. */
	bool is_partly_seen;
	/* Kafka has acknowledged its copy of a poison record. */
	bool has_passed_poison_on;
	/* `refuse-writes` has hit a batch of one record, which no client can split and send again. */
	bool has_refused_record;
};

struct capture_findings {
	/* by name */
	struct captured_client *clients;
	size_t n_clients;
	/* of all clients */
	struct tally total;
	/* What limits all clients, and may hide others: dropped packets, uncovered periods. */
	struct message *unobserved;
	size_t n_unobserved;
	/* The first reason why the total may be too low; none: it is complete. */
	struct message lost_doubt, duplicated_doubt;
	/* dropped -1: unknown */
	int64_t packets, dropped;
	struct text_list topics;
	struct traced_send *traced;
	size_t n_traced;
};

/* No setting prevents what an idempotent client duplicates, and at-least-once delivery allows it. */
static inline bool client_may_send_again(const struct findings *f,
					 const struct captured_client *c)
{
	return f->run->header.plan.allows_redelivery && c->is_idempotent;
}

/* Its service or program; NULL: unknown. */
static inline const char *client_origin(const struct captured_client *c)
{
	return c->service ? c->service : c->program;
}

/* With acks=0 a client takes for stored whatever it has sent. */
static inline bool client_damage_is(const struct captured_client *c,
				    const struct client_damage *d, enum damage_kind kind)
{
	return d->damage.kind == kind ||
	       (kind == DAMAGE_LOST && d->damage.kind == DAMAGE_ABANDONED &&
		c->acks == USED_ACKS_0);
}

/* The error of `refuse-writes`. */
enum { REFUSED_AS_TOO_LARGE = 10 };

#endif
