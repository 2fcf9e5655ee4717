#include "kafka/client/slow_responses.h"

enum { PRODUCE = 0 }; /* the key of this request */

/* When the last response of `node` arrived that is still in the ring; NEVER: there is none. */
static int64_t slow_responses_last_ns(const struct slow_responses *s, int32_t node)
{
	size_t kept = s->added < SLOW_RESPONSES_MAX ? s->added : SLOW_RESPONSES_MAX;

	for (size_t i = s->added; i > s->added - kept; i--)
		if (s->at[(i - 1) % SLOW_RESPONSES_MAX].node == node)
			return s->at[(i - 1) % SLOW_RESPONSES_MAX].at_ns;
	return NEVER;
}

static void slow_responses_add(struct slow_responses *s, int32_t node, int64_t took_ns)
{
	int64_t now_ns, last_ns;

	(void)pthread_mutex_lock(&s->lock); /* a plain lock cannot fail */
	now_ns = clock_now(&s->clock);
	last_ns = slow_responses_last_ns(s, node);
	if ((last_ns == NEVER || now_ns - last_ns >= SLOW_RESPONSE_NS) &&
	    s->added - s->taken < SLOW_RESPONSES_MAX)
		s->at[s->added++ % SLOW_RESPONSES_MAX] = (struct arrived_response){
			node, now_ns, took_ns};
	(void)pthread_mutex_unlock(&s->lock);
}

/* Called by a thread of librdkafka; `rtt` in microseconds. */
static rd_kafka_resp_err_t on_response(UNUSED rd_kafka_t *rk, UNUSED int sockfd,
				       UNUSED const char *brokername, int32_t brokerid,
				       int16_t api_key, UNUSED int16_t api_version,
				       UNUSED int32_t correlation, UNUSED size_t size,
				       int64_t rtt, rd_kafka_resp_err_t err, void *opaque)
{
	if (api_key == PRODUCE && !err && rtt * NS_PER_US >= SLOW_RESPONSE_NS)
		slow_responses_add(opaque, brokerid, rtt * NS_PER_US);
	return RD_KAFKA_RESP_ERR_NO_ERROR;
}

static rd_kafka_resp_err_t on_new_client(rd_kafka_t *rk,
					 UNUSED const rd_kafka_conf_t *conf, void *opaque,
					 UNUSED char *errstr, UNUSED size_t errstr_size)
{
	return rd_kafka_interceptor_add_on_response_received(rk, "kchaos", on_response,
							     opaque);
}

void slow_responses_watch(struct slow_responses *s, rd_kafka_conf_t *conf)
{
	(void)pthread_mutex_init(&s->lock,
				 NULL); /* cannot fail with default attributes */
	clock_start(&s->clock);
	/* Refuses only what is there already. */
	(void)rd_kafka_conf_interceptor_add_on_new(conf, "kchaos", on_new_client, s);
}

bool slow_responses_take(struct slow_responses *s, struct slow_response *out)
{
	const struct arrived_response *next;
	bool is_any;

	(void)pthread_mutex_lock(&s->lock);
	is_any = s->taken < s->added;
	if (is_any) {
		next = &s->at[s->taken++ % SLOW_RESPONSES_MAX];
		*out = (struct slow_response){next->node, next->took_ns,
					      clock_now(&s->clock) - next->at_ns};
	}
	(void)pthread_mutex_unlock(&s->lock);
	return is_any;
}
