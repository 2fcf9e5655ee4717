/* request_record.c - a record with an id, written straight into a topic that the application reads. */
#include "base/mem.h"
#include "kafka/client/producer.h"
#include "model/kafka/kafka_error.h"
#include "runner/load/drivers/request.h"

struct request_record {
	struct kproducer *producer;
	/* of the record with the current sequence number; earlier ones were given up */
	struct delivery delivery;
	bool is_delivered;
};

static void request_record_delivered(void *arg, const struct delivery *d)
{
	struct request_client *a = arg;

	if (d->tag != a->seq)
		return;
	a->record->delivery = *d;
	a->record->is_delivered = true;
}

void request_record_close(struct request_client *a)
{
	if (a->record)
		kproducer_free(a->record->producer);
	free(a->record);
	a->record = NULL;
}

/* The topic is the application's, so the brokers create it as they would for its usual writer. On an external
 * cluster it would stay. */
static bool request_record_connect(struct request_client *a)
{
	struct params config = {0};
	struct kproducer_params p = {.cluster = a->control->topology,
				     .topic = a->plan->topic,
				     .acks = ACKS_ALL,
				     .idempotent = true,
				     .config = &config,
				     .on_delivery = request_record_delivered,
				     .arg = a};
	struct err e = {0};

	if (a->record && a->record->producer &&
	    !kproducer_fatal(a->record->producer, e.msg, sizeof(e.msg)))
		return true;
	request_record_close(a);
	params_set(&config, "allow.auto.create.topics",
		   topology_is_external(p.cluster) ? "false" : "true", 0);
	a->record = xcalloc(1, sizeof(*a->record));
	a->record->producer = kproducer_new(&p, &e);
	params_release(&config);
	return a->record->producer != NULL;
}

/* Returns the error; 0: the record is on its way. */
static int request_record_send(struct request_client *a)
{
	char *key = request_fill(a, a->plan->key);
	char *value = request_fill(a, a->plan->body);
	struct pair_list headers = request_headers(a);
	struct krecord r = {.partition = -1,
			    .key = key,
			    .key_len = key ? strlen(key) : 0,
			    .value = value,
			    .value_len = strlen(value),
			    .headers = &headers,
			    .tag = a->seq};
	int error = 0;

	a->record->is_delivered = false;
	(void)kproducer_send(a->record->producer, &r, &error);
	pair_list_release(&headers);
	free(value);
	free(key);
	return error;
}

void request_record(struct request_client *a, int64_t until_ns,
		    struct request_result *out)
{
	int error = request_record_connect(a) ? request_record_send(a) : CLIENT_ERR_FAIL;
	const struct request_record *r = a->record;

	if (error) {
		request_set_answered(out, error, -1);
		return;
	}
	while (!r->is_delivered && !request_must_end(a) &&
	       control_now(a->control) < until_ns)
		(void)kproducer_poll(r->producer, LOAD_GLANCE_MS);
	if (!r->is_delivered)
		out->error = request_must_end(a) ? 0 : CLIENT_ERR_TIMED_OUT;
	else if (r->delivery.status == DELIVERY_POSSIBLY_WRITTEN)
		out->error = r->delivery.error;
	else
		request_set_answered(out, r->delivery.error, r->delivery.offset);
}
