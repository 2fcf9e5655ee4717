/* client_habits.h - what clients do by design. The waits of a run and its analysis share these rules. Pure. */
#ifndef MODEL_RUN_CLIENT_HABITS_H
#define MODEL_RUN_CLIENT_HABITS_H

#include "base/str.h"

/* A client that is silent from this long before the first fault on works only at its start. */
#define START_ONLY_NS (3 * NS_PER_S)

/* So the requests of a check must not be rarer than this. */
#define RAREST_REQUESTS_NS (2 * NS_PER_S)

/* The default intervals of commits: of most clients, and of Kafka Streams without transactions. */
#define AUTO_COMMIT_NS    (5 * NS_PER_S)
#define STREAMS_COMMIT_NS (30 * NS_PER_S)

/* Both take NULL. */
static inline bool client_id_is_streams(const char *id)
{
	return id && strstr(id, "-StreamThread-");
}

static inline bool client_id_is_connect_task(const char *id)
{
	return id && (str_starts(id, "connector-consumer-") ||
		      str_starts(id, "connector-producer-") ||
		      str_starts(id, "connector-dlq-producer-"));
}

/* It reads a changelog to its end, and stops. */
static inline bool client_id_restores(const char *id)
{
	return id && str_ends(id, "-restore-consumer");
}

/* Only Kafka, a registry or Kafka Streams itself writes to it. */
static inline bool topic_is_of_framework(const char *name)
{
	return str_starts(name, "__") || str_starts(name, "_schemas") ||
	       str_starts(name, "_confluent") || str_ends(name, "-repartition") ||
	       str_ends(name, "-changelog") || strstr(name, "-subscription-re") ||
	       strstr(name, "-SUBSCRIPTION-RE");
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
