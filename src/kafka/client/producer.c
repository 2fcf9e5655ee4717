#include "kafka/client/producer.h"

#include "base/clock.h"
#include "base/mem.h"
#include "base/os.h"
#include "kafka/client/conf.h"

struct kproducer {
	struct client_handle client;
	rd_kafka_t *rk;
	rd_kafka_topic_t *topic;
	delivery_fn *on_delivery;
	client_error_fn *on_error;
	client_throttle_fn *on_throttle;
	slow_response_fn *on_slow_response;
	struct slow_responses slow_responses;
	void *arg;
	bool is_stuck; /* a call does not come back: the client cannot be ended */
};

enum { PRODUCER_PATIENCE_MS = 2000 };

/* The tag of a record is stored in librdkafka's pointer for the application. */
union carried {
	void *pointer;
	uintptr_t tag;
};

static enum delivery_status kproducer_delivery_status(const rd_kafka_message_t *m)
{
	switch (rd_kafka_message_status(m)) {
	case RD_KAFKA_MSG_STATUS_NOT_PERSISTED: return DELIVERY_NOT_WRITTEN;
	case RD_KAFKA_MSG_STATUS_PERSISTED: return DELIVERY_WRITTEN;
	case RD_KAFKA_MSG_STATUS_POSSIBLY_PERSISTED: break;
	}
	return DELIVERY_POSSIBLY_WRITTEN;
}

static void on_message(UNUSED rd_kafka_t *rk, const rd_kafka_message_t *m, void *opaque)
{
	struct kproducer *p = opaque;
	union carried c = {.pointer = m->_private};
	struct delivery d = {
		.tag = c.tag,
		.error = (int)m->err,
		.status = kproducer_delivery_status(m),
		.partition = m->partition,
		.offset = m->offset < 0 ? -1 : m->offset,
		.value = m->payload,
	};

	p->on_delivery(p->arg, &d);
}

static void kproducer_on_error(UNUSED rd_kafka_t *rk, int code, const char *text,
			       void *opaque)
{
	struct kproducer *p = opaque;

	if (p->on_error)
		p->on_error(p->arg, code, text);
}

static void kproducer_on_throttle(UNUSED rd_kafka_t *rk, UNUSED const char *broker,
				  int32_t node, int ms, void *opaque)
{
	const struct kproducer *self = opaque;

	if (self->on_throttle && ms > 0)
		self->on_throttle(self->arg, node, ms * NS_PER_MS);
}

static int32_t kproducer_rotate(UNUSED const rd_kafka_topic_t *topic,
				UNUSED const void *key, UNUSED size_t key_len,
				int32_t partitions, UNUSED void *of_topic,
				void *of_record)
{
	union carried c = {.pointer = of_record};

	return (int32_t)(c.tag % (uintptr_t)partitions);
}

static rd_kafka_conf_t *kproducer_make_conf(const struct kproducer_params *p,
					    struct kproducer *self, struct err *e)
{
	rd_kafka_conf_t *conf = client_conf_new(CLIENT_PRODUCER, &self->client, p->config,
						e);

	if (!conf)
		return NULL;
	client_conf_set(conf, "acks", acks_name(p->acks));
	client_conf_set(conf, "enable.idempotence", p->idempotent ? "true" : "false");
	if (p->batch_bytes) {
		char *bytes = xasprintf("%lld", (long long)p->batch_bytes);

		client_conf_set(conf, "batch.size", bytes);
		free(bytes);
	}
	if (p->rotates) {
		client_conf_set(conf, "sticky.partitioning.linger.ms", "0");
		rd_kafka_topic_conf_set_partitioner_cb(
			rd_kafka_conf_get_default_topic_conf(conf), kproducer_rotate);
	}
	if (p->transactional_id)
		client_conf_set(conf, "transactional.id", p->transactional_id);
	rd_kafka_conf_set_dr_msg_cb(conf, on_message);
	rd_kafka_conf_set_error_cb(conf, kproducer_on_error);
	rd_kafka_conf_set_throttle_cb(conf, kproducer_on_throttle);
	if (p->on_slow_response)
		slow_responses_watch(&self->slow_responses, conf);
	return conf;
}

struct kproducer *kproducer_new(const struct kproducer_params *p, struct err *e)
{
	struct kproducer *self = xcalloc(1, sizeof(*self));
	rd_kafka_conf_t *conf;

	self->client.cluster = p->cluster;
	self->client.bootstrap = p->bootstrap;
	self->on_delivery = p->on_delivery;
	self->on_error = p->on_error;
	self->on_throttle = p->on_throttle;
	self->on_slow_response = p->on_slow_response;
	self->arg = p->arg;
	conf = kproducer_make_conf(p, self, e);
	if (conf)
		self->rk = client_new(RD_KAFKA_PRODUCER, conf, e);
	if (!self->rk)
		goto fail;
	self->topic = rd_kafka_topic_new(self->rk, p->topic, NULL);
	if (!self->topic) {
		err_set(e, CODE_CLIENT_REFUSED, "cannot use topic '%s': %s", p->topic,
			rd_kafka_err2str(rd_kafka_last_error()));
		goto fail;
	}
	return self;
fail:
	kproducer_free(self);
	return NULL;
}

void kproducer_free(struct kproducer *p)
{
	if (!p)
		return;
	if (p->topic)
		rd_kafka_topic_destroy(p->topic);
	if (p->is_stuck) {
		client_close(p->rk, &p->client); /* frees it if that ever ends */
		return;
	}
	if (p->rk)
		rd_kafka_destroy(p->rk);
	free(p);
}

static rd_kafka_resp_err_t kproducer_send_with_headers(struct kproducer *p,
						       const struct krecord *r,
						       void *opaque)
{
	rd_kafka_headers_t *headers = rd_kafka_headers_new(r->headers->len);
	const rd_kafka_vu_t parts[] = {
		{RD_KAFKA_VTYPE_RKT, {.rkt = p->topic}},
		{RD_KAFKA_VTYPE_PARTITION, {.i32 = r->partition}},
		{RD_KAFKA_VTYPE_MSGFLAGS, {.i = RD_KAFKA_MSG_F_COPY}},
		{RD_KAFKA_VTYPE_KEY, {.mem = {client_unconst(r->key), r->key_len}}},
		{RD_KAFKA_VTYPE_VALUE, {.mem = {client_unconst(r->value), r->value_len}}},
		{RD_KAFKA_VTYPE_OPAQUE, {.ptr = opaque}},
		{RD_KAFKA_VTYPE_HEADERS, {.headers = headers}},
	};
	rd_kafka_error_t *error;
	rd_kafka_resp_err_t why;

	for (size_t i = 0; i < r->headers->len; i++)
		(void)rd_kafka_header_add(headers, r->headers->items[i].key, -1,
					  r->headers->items[i].value, -1);
	error = rd_kafka_produceva(p->rk, parts, ARRAY_LEN(parts));
	if (!error) /* the record has taken the headers */
		return RD_KAFKA_RESP_ERR_NO_ERROR;
	why = rd_kafka_error_code(error);
	rd_kafka_error_destroy(error);
	rd_kafka_headers_destroy(headers);
	return why;
}

enum send_result kproducer_send(struct kproducer *p, const struct krecord *r,
				int *out_error)
{
	union carried c = {.tag = r->tag};
	rd_kafka_resp_err_t why = RD_KAFKA_RESP_ERR_NO_ERROR;

	if (r->headers)
		why = kproducer_send_with_headers(p, r, c.pointer);
	else if (rd_kafka_produce(p->topic, r->partition,
				  r->is_borrowed ? 0 : RD_KAFKA_MSG_F_COPY,
				  client_unconst(r->value), r->value_len, r->key,
				  r->key_len, c.pointer) != 0)
		why = rd_kafka_last_error();
	if (why == RD_KAFKA_RESP_ERR_NO_ERROR)
		return SEND_OK;
	*out_error = (int)why;
	return why == RD_KAFKA_RESP_ERR__QUEUE_FULL ? SEND_FULL : SEND_ERROR;
}

static void kproducer_report_slow_responses(struct kproducer *p)
{
	struct slow_response r;

	while (p->on_slow_response && slow_responses_take(&p->slow_responses, &r))
		p->on_slow_response(p->arg, &r);
}

int kproducer_poll(struct kproducer *p, int timeout_ms)
{
	int n = rd_kafka_poll(p->rk, timeout_ms);

	kproducer_report_slow_responses(p);
	return n;
}

static rd_kafka_error_t *kproducer_call(struct kproducer *p, enum transact_call call,
					int timeout_ms)
{
	switch (call) {
	case TRANSACT_INIT: return rd_kafka_init_transactions(p->rk, timeout_ms);
	case TRANSACT_BEGIN: return rd_kafka_begin_transaction(p->rk);
	case TRANSACT_COMMIT: return rd_kafka_commit_transaction(p->rk, timeout_ms);
	case TRANSACT_FLUSH:
	case TRANSACT_ABORT: break;
	}
	return rd_kafka_abort_transaction(p->rk, timeout_ms);
}

/* Takes `why`. */
static enum transact_result transact_result_of(rd_kafka_error_t *why, int *out_error)
{
	enum transact_result result = TRANSACT_FATAL;

	if (!why)
		return TRANSACT_DONE;
	*out_error = (int)rd_kafka_error_code(why);
	if (rd_kafka_error_is_retriable(why))
		result = TRANSACT_PENDING;
	else if (rd_kafka_error_txn_requires_abort(why))
		result = TRANSACT_FAILED;
	rd_kafka_error_destroy(why);
	return result;
}

enum transact_result kproducer_transact(struct kproducer *p, enum transact_call call,
					int timeout_ms, int *out_error)
{
	rd_kafka_error_t *why;

	if (call == TRANSACT_FLUSH) {
		*out_error = (int)rd_kafka_flush(p->rk, timeout_ms);
		return *out_error ? TRANSACT_PENDING : TRANSACT_DONE;
	}
	why = kproducer_call(p, call, timeout_ms);
	(void)kproducer_poll(p, 0);
	return transact_result_of(why, out_error);
}

/* A call of rd_kafka_send_offsets_to_transaction(), which ignores its time limit when the group's coordinator is
 * away: so it has a thread of its own. */
struct offsets_call {
	rd_kafka_t *rk;
	rd_kafka_topic_partition_list_t *list;
	rd_kafka_consumer_group_metadata_t *group;
	int timeout_ms;
	pthread_mutex_t lock; /* what follows */
	pthread_cond_t changed;
	rd_kafka_error_t *why;
	bool has_ended;
	bool is_left_alone; /* the thread releases this, if it ever ends */
};

static struct offsets_call *offsets_call_new(rd_kafka_t *rk,
					     const struct processed_offsets *o,
					     int timeout_ms)
{
	struct offsets_call *c = xcalloc(1, sizeof(*c));

	c->rk = rk;
	c->timeout_ms = timeout_ms;
	c->list = rd_kafka_topic_partition_list_new(o->partitions);
	c->group = rd_kafka_consumer_group_metadata_new(o->group);
	for (int i = 0; i < o->partitions; i++)
		if (o->next[i] >= 0)
			rd_kafka_topic_partition_list_add(c->list, o->topic, i)->offset =
				o->next[i];
	(void)pthread_mutex_init(&c->lock,
				 NULL); /* cannot fail with default attributes */
	os_cond_init(&c->changed);
	return c;
}

static void offsets_call_free(struct offsets_call *c)
{
	rd_kafka_consumer_group_metadata_destroy(c->group);
	rd_kafka_topic_partition_list_destroy(c->list);
	(void)pthread_cond_destroy(&c->changed);
	(void)pthread_mutex_destroy(&c->lock);
	free(c);
}

static void *offsets_call_main(void *arg)
{
	struct offsets_call *c = arg;
	rd_kafka_error_t *why = rd_kafka_send_offsets_to_transaction(
		c->rk, c->list, c->group, c->timeout_ms);
	bool is_left_alone;

	(void)pthread_mutex_lock(&c->lock);
	c->why = why;
	c->has_ended = true;
	is_left_alone = c->is_left_alone;
	(void)pthread_cond_signal(&c->changed);
	(void)pthread_mutex_unlock(&c->lock);
	if (is_left_alone) {
		rd_kafka_error_destroy(why);
		offsets_call_free(c);
	}
	return NULL;
}

/* Whether it has ended in time; else the thread is left alone. */
static bool offsets_call_wait(struct offsets_call *c)
{
	struct clock clock;
	struct timespec until;
	bool has_ended;

	clock_start(&clock);
	until = clock_abstime(&clock, (c->timeout_ms + PRODUCER_PATIENCE_MS) * NS_PER_MS);
	(void)pthread_mutex_lock(&c->lock);
	while (!c->has_ended && os_cond_wait(&c->changed, &c->lock, &until) == 0)
		continue;
	has_ended = c->has_ended;
	c->is_left_alone = !has_ended;
	(void)pthread_mutex_unlock(&c->lock);
	return has_ended;
}

enum transact_result kproducer_send_offsets(struct kproducer *p,
					    const struct processed_offsets *o,
					    int timeout_ms, int *out_error)
{
	struct offsets_call *c = offsets_call_new(p->rk, o, timeout_ms);
	rd_kafka_error_t *why;
	pthread_t thread;

	if (pthread_create(&thread, NULL, offsets_call_main, c) != 0) {
		c->why = rd_kafka_send_offsets_to_transaction(p->rk, c->list, c->group,
							      timeout_ms);
	} else if (offsets_call_wait(c)) {
		(void)pthread_join(thread, NULL);
	} else {
		(void)pthread_detach(thread);
		p->is_stuck = true;
		*out_error = (int)RD_KAFKA_RESP_ERR__TIMED_OUT;
		return TRANSACT_FATAL;
	}
	why = c->why;
	offsets_call_free(c);
	return transact_result_of(why, out_error);
}

int kproducer_fatal(struct kproducer *p, char *text, size_t cap)
{
	return (int)rd_kafka_fatal_error(p->rk, text, cap);
}

int kproducer_purge(struct kproducer *p, int timeout_ms)
{
	/* Neither flag combination nor handle can be refused. */
	(void)rd_kafka_purge(p->rk, RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
	(void)rd_kafka_flush(p->rk, timeout_ms); /* runs the callbacks */
	return rd_kafka_outq_len(p->rk);
}
