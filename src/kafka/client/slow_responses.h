/*
 * slow_responses.h - the responses to a producer that took long, by broker.
 *
 * They show that a broker had the records and did not confirm them yet, which delivery reports cannot tell from
 * records that were still waiting in the client.
 *
 * Owner: the producer; zeroed is empty. Threads: those of librdkafka add responses, one thread takes them. Fails: never.
 */
#ifndef KAFKA_CLIENT_SLOW_RESPONSES_H
#define KAFKA_CLIENT_SLOW_RESPONSES_H

#include "base/clock.h"

#include <librdkafka/rdkafka.h>
#include <pthread.h>

/* Responses that took less are not kept. Of those that arrive from one broker within this time, only the first one is. */
#define SLOW_RESPONSE_NS (200 * NS_PER_MS)

struct slow_response {
	int32_t node;
	int64_t took_ns; /* from the request on */
	int64_t ago_ns;  /* how long ago it arrived */
};

enum { SLOW_RESPONSES_MAX = 64 };

struct slow_responses {
	pthread_mutex_t lock; /* what follows */
	struct clock clock;
	struct arrived_response {
		int32_t node;
		int64_t at_ns, took_ns;
	} at[SLOW_RESPONSES_MAX]; /* a ring */
	size_t added, taken;      /* in total */
};

/* Adds the responses to produce requests of the client that is made with `conf`. `s` must outlive this client. */
void slow_responses_watch(struct slow_responses *s, rd_kafka_conf_t *conf);

/* The next one, the oldest first. False: there is none. */
bool slow_responses_take(struct slow_responses *s, struct slow_response *out);

#endif
