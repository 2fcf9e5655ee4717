/* request_new_client.c - a new client without any state: bootstrap, metadata, the first record. */
#include "kafka/client/consumer.h"
#include "model/kafka/kafka_error.h"
#include "runner/load/drivers/request.h"

/* The last error that the client reported. The client retries by itself. */
static void new_client_on_error(void *arg, int code, UNUSED const char *text)
{
	struct request_result *out = arg;

	out->error = code;
}

static bool new_client_receive(struct request_client *a, struct kconsumer *client,
			       int64_t until_ns, struct request_result *out)
{
	struct kmessage m;
	int error;

	while (!request_must_end(a) && control_now(a->control) < until_ns) {
		switch (kconsumer_poll(client, LOAD_GLANCE_MS, &m, &error)) {
		case KPOLL_MESSAGE: request_set_answered(out, 0, m.offset); return true;
		case KPOLL_ERROR: out->error = error; break;
		case KPOLL_NOTHING:
		case KPOLL_END: break;
		}
	}
	return false;
}

void request_new_client(struct request_client *a, int32_t partition, int64_t until_ns,
			struct request_result *out)
{
	struct kconsumer_params p = {.cluster = a->control->topology,
				     .bootstrap = &a->plan->bootstrap_nodes,
				     .topic = a->plan->topic,
				     .config = &a->plan->config,
				     .on_error = new_client_on_error,
				     .arg = out};
	struct err e = {0};
	struct kconsumer *client = kconsumer_new(&p, &e);
	int64_t start = topic_start_offset(plan_topic(a->control->plan, a->plan->topic),
					   partition);

	/* Starts where the run began, because librdkafka takes another 0.5 s to
	 * request the first offset. If the log begins later, the client finds its beginning by
	 * itself. */
	if (!client || kconsumer_assign(client, partition, start, &e) < 0) {
		out->outcome = OUTCOME_REJECTED; /* no request was sent */
		out->error = CLIENT_ERR_FAIL;
	} else if (!new_client_receive(a, client, until_ns, out) && !out->error) {
		out->error = request_must_end(a) ? 0 : CLIENT_ERR_TIMED_OUT;
	}
	out->done_ns = control_now(a->control);
	kconsumer_free(client); /* closing it is not part of the response */
}
