/* client_habits.h - what clients do by design. The waits of a run and its analysis share these rules. Pure. */
#ifndef MODEL_RUN_CLIENT_HABITS_H
#define MODEL_RUN_CLIENT_HABITS_H

#include "base/str.h"
#include "model/cluster/topology.h"

/* A client that is silent from this long before the first fault on works only at its start. */
#define START_ONLY_NS (3 * NS_PER_S)

/* So the requests of a check must not be rarer than this. */
#define RAREST_REQUESTS_NS (2 * NS_PER_S)

/* The default intervals of commits: of most clients, of Kafka Streams without transactions, and of Connect. */
#define AUTO_COMMIT_NS    (5 * NS_PER_S)
#define STREAMS_COMMIT_NS (30 * NS_PER_S)
#define CONNECT_COMMIT_NS (60 * NS_PER_S)

/* All of these take NULL. */
static inline bool client_id_is_streams(const char *id)
{
	return id && strstr(id, "-StreamThread-");
}

/* "shipping-0" of the client id of task 0 of the connector "shipping"; NULL: it is no task's. */
static inline const char *client_id_task(const char *id)
{
	static const char *const starts[] = {"connector-consumer-", "connector-producer-",
					     "connector-dlq-producer-"};

	for (size_t i = 0; id && i < ARRAY_LEN(starts); i++)
		if (str_starts(id, starts[i]))
			return id + strlen(starts[i]);
	return NULL;
}

/* The default interval of its commits. */
static inline int64_t client_commit_ns(const char *id)
{
	if (client_id_is_streams(id))
		return STREAMS_COMMIT_NS;
	return client_id_task(id) ? CONNECT_COMMIT_NS : AUTO_COMMIT_NS;
}

/* With these, a worker of Connect joins its group, and keeps offsets, configurations, states and schemas. They carry no data of the user, work
 * irregularly, and may repeat a record. Older workers leave them Java's default ids. */
static inline bool client_is_of_worker(const struct topology *t, const char *service,
				       const char *id)
{
	const struct node *n = service && id ? topology_any_by_name(t, service) : NULL;

	return n && n->connect_port &&
	       (str_ends(id, "-offsets") || str_ends(id, "-configs") ||
		str_ends(id, "-statuses") || str_ends(id, "-configs-leader") ||
		str_ends(id, "-schemahistory") || str_starts(id, "connect-") ||
		str_starts(id, "producer-") || str_starts(id, "consumer-"));
}

/* It reads a changelog to its end, and stops. */
static inline bool client_id_restores(const char *id)
{
	return id && str_ends(id, "-restore-consumer");
}

/* Kafka Streams deletes what it has committed in it: a topic for a repartition or for a foreign-key join. */
static inline bool topic_is_trimmed_by_streams(const char *name)
{
	return str_ends(name, "-repartition") || strstr(name, "-subscription-re") ||
	       strstr(name, "-SUBSCRIPTION-RE");
}

/* Only Kafka, a registry or Kafka Streams itself writes to it. */
static inline bool topic_is_of_framework(const char *name)
{
	return str_starts(name, "__") || str_starts(name, "_schemas") ||
	       str_starts(name, "_confluent") || str_ends(name, "-changelog") ||
	       topic_is_trimmed_by_streams(name);
}

/* How the headers begin that Spring gives to a record which it retries. */
#define RETRY_HEADERS "retry_topic-"

static inline bool topic_is_for_retries(const char *topic)
{
	return str_mentions(topic, "retry");
}

/* As Spring names the last topic of its retries. */
static inline bool topic_has_dlt_suffix(const char *name)
{
	return str_ends(name, "-dlt") || str_ends(name, ".DLT") || str_ends(name, ".dlt");
}

/* Spring, Spring Cloud Stream, Quarkus, Connect and Kafka Streams add these to a record that they give up. Topics for
 * retries get the same headers, so the name can speak against them. */
static inline bool header_marks_dead_letter(const char *header, const char *topic)
{
	if (str_starts(header, RETRY_HEADERS) || topic_is_for_retries(topic))
		return topic_has_dlt_suffix(topic) &&
		       (str_starts(header, RETRY_HEADERS) ||
			str_starts(header, "kafka_dlt-"));
	return str_starts(header, "kafka_dlt-") || str_starts(header, "x-exception-") ||
	       str_starts(header, "dead-letter-") ||
	       str_starts(header, "__connect.errors.") ||
	       str_starts(header, "__streams.errors.");
}

#endif
