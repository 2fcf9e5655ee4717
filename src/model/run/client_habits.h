/* client_habits.h - what clients do by design. The waits of a run and its analysis share these rules. Pure. */
#ifndef MODEL_RUN_CLIENT_HABITS_H
#define MODEL_RUN_CLIENT_HABITS_H

#include "base/str.h"

/* A client that is silent from this long before the first fault on works only at its start. */
#define START_ONLY_NS (3 * NS_PER_S)

/* The default intervals of commits: of most clients, and of Kafka Streams without transactions. */
#define AUTO_COMMIT_NS    (5 * NS_PER_S)
#define STREAMS_COMMIT_NS (30 * NS_PER_S)

/* Both take NULL. */
static inline bool client_id_is_streams(const char *id)
{
	return id && strstr(id, "-StreamThread-");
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

#endif
