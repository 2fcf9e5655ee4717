#include "kafka/client/consumer.h"

#include "base/mem.h"
#include "base/strbuf.h"
#include "kafka/client/conf.h"

#include <strings.h>

enum { LEAVE_GLANCE_MS = 20 };

struct kconsumer {
	struct client_handle client;
	rd_kafka_t *rk;
	rd_kafka_topic_t *topic; /* plain consumer only */
	rd_kafka_queue_t *queue; /* likewise: all its partitions come out here */
	int32_t *partitions;     /* likewise: those started */
	size_t n_partitions;
	rd_kafka_message_t *last; /* what the caller borrowed */
	bool is_group;
	/* enable.auto.offset.store=false: an offset may be committed once the caller is done with its record */
	bool stores_offsets;
	enum commit_mode commit;
	/* COMMIT_SYNC: gets the result that `awaits_commit` stands for */
	rd_kafka_queue_t *commit_results;
	bool awaits_commit;
	commit_failed_fn *on_commit_failed;
	rebalance_fn *on_rebalance;
	client_error_fn *on_error;
	client_throttle_fn *on_throttle;
	void *arg;
};

static void kconsumer_on_error(UNUSED rd_kafka_t *rk, int code, const char *text,
			       void *opaque)
{
	struct kconsumer *c = opaque;

	if (c->on_error)
		c->on_error(c->arg, code, text);
}

/* Confirms a rebalance to librdkafka: takes the partitions, or gives them up. */
static void answer_rebalance(rd_kafka_t *rk, bool assigned,
			     rd_kafka_topic_partition_list_t *list)
{
	bool is_cooperative = strcmp(rd_kafka_rebalance_protocol(rk), "COOPERATIVE") == 0;

	if (is_cooperative)
		rd_kafka_error_destroy(assigned
					       ? rd_kafka_incremental_assign(rk, list)
					       : rd_kafka_incremental_unassign(rk, list));
	else
		(void)rd_kafka_assign(rk, assigned ? list
						   : NULL); /* fails when closing only */
}

static void list_text(const rd_kafka_topic_partition_list_t *list, struct strbuf *out)
{
	const char *topic = NULL;

	for (int i = 0; i < list->cnt; i++) {
		const rd_kafka_topic_partition_t *tp = &list->elems[i];

		if (topic && strcmp(topic, tp->topic) == 0)
			strbuf_addf(out, ",%d", (int)tp->partition);
		else
			strbuf_addf(out, "%s%s/%d", topic ? " " : "", tp->topic,
				    (int)tp->partition);
		topic = tp->topic;
	}
	if (list->cnt == 0)
		strbuf_addstr(out, "nothing");
}

static void kconsumer_on_rebalance(rd_kafka_t *rk, rd_kafka_resp_err_t err,
				   rd_kafka_topic_partition_list_t *list, void *opaque)
{
	struct kconsumer *c = opaque;
	bool assigned = err == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS;
	struct strbuf text = STRBUF_INIT;

	list_text(list, &text);
	answer_rebalance(rk, assigned, list);
	if (c->on_rebalance)
		c->on_rebalance(c->arg, assigned, list->cnt, strbuf_text(&text));
	strbuf_release(&text);
}

static void kconsumer_on_throttle(UNUSED rd_kafka_t *rk, UNUSED const char *broker,
				  int32_t node, int ms, void *opaque)
{
	const struct kconsumer *self = opaque;

	if (self->on_throttle && ms > 0)
		self->on_throttle(self->arg, node, ms * NS_PER_MS);
}

/* The result of each commit, automatic or not. NO_OFFSET: there was nothing to commit. */
static void kconsumer_on_commit(UNUSED rd_kafka_t *rk, rd_kafka_resp_err_t err,
				rd_kafka_topic_partition_list_t *list, void *opaque)
{
	const struct kconsumer *self = opaque;

	for (int i = 0; self->on_commit_failed && list && i < list->cnt; i++) {
		const rd_kafka_topic_partition_t *p = &list->elems[i];
		rd_kafka_resp_err_t why = p->err ? p->err : err;

		if (why && why != RD_KAFKA_RESP_ERR__NO_OFFSET && p->offset >= 0) {
			self->on_commit_failed(self->arg, (int)why, p->partition,
					       p->offset);
			return;
		}
	}
}

/* librdkafka adds about 500 bytes to each fetched record, and its limits in bytes do not count them. */
static void kconsumer_limit_prefetch(rd_kafka_conf_t *conf)
{
	/* Earlier versions pause for a second whenever the queue is full. */
	enum { HAS_QUEUE_BACKOFF = 0x02020000 };

	if (rd_kafka_version() < HAS_QUEUE_BACKOFF)
		return;
	client_conf_set(conf, "queued.min.messages", "2000");
	client_conf_set(conf, "fetch.message.max.bytes", "262144");
}

static rd_kafka_conf_t *kconsumer_make_conf(const struct kconsumer_params *p,
					    struct kconsumer *self, struct err *e)
{
	enum client_purpose kind = p->group       ? CLIENT_GROUP
				   : p->is_reader ? CLIENT_READER
						  : CLIENT_CONSUMER;
	rd_kafka_conf_t *conf = client_conf_new(kind, &self->client, p->config, e);

	if (!conf)
		return NULL;
	if (p->group) {
		client_conf_set(conf, "group.id", p->group);
		rd_kafka_conf_set_rebalance_cb(conf, kconsumer_on_rebalance);
	}
	if (p->has_small_records)
		kconsumer_limit_prefetch(conf);
	if (p->group && p->on_commit_failed)
		rd_kafka_conf_set_offset_commit_cb(conf, kconsumer_on_commit);
	if (p->commit == COMMIT_SYNC || p->commit == COMMIT_ASYNC)
		client_conf_set(conf, "enable.auto.commit", "false");
	rd_kafka_conf_set_error_cb(conf, kconsumer_on_error);
	rd_kafka_conf_set_throttle_cb(conf, kconsumer_on_throttle);
	return conf;
}

static int join_group(struct kconsumer *c, const char *topic, struct err *e)
{
	rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(1);
	rd_kafka_resp_err_t why;

	(void)rd_kafka_topic_partition_list_add(list, topic, RD_KAFKA_PARTITION_UA);
	why = rd_kafka_poll_set_consumer(c->rk);
	if (!why)
		why = rd_kafka_subscribe(c->rk, list);
	rd_kafka_topic_partition_list_destroy(list);
	return why ? err_set(e, CODE_CLIENT_REFUSED, "cannot subscribe to '%s': %s",
			     topic, rd_kafka_err2str(why))
		   : 0;
}

static int open_topic(struct kconsumer *c, const char *topic, struct err *e)
{
	c->topic = rd_kafka_topic_new(c->rk, topic, NULL);
	if (!c->topic)
		return err_set(e, CODE_CLIENT_REFUSED, "cannot use topic '%s': %s", topic,
			       rd_kafka_err2str(rd_kafka_last_error()));
	c->queue = rd_kafka_queue_new(c->rk);
	return 0;
}

struct kconsumer *kconsumer_new(const struct kconsumer_params *p, struct err *e)
{
	struct kconsumer *self = xcalloc(1, sizeof(*self));
	rd_kafka_conf_t *conf;
	int rc;

	self->client.cluster = p->cluster;
	self->client.bootstrap = p->bootstrap;
	self->is_group = p->group != NULL;
	self->stores_offsets =
		p->group && p->config &&
		strcasecmp(params_text(p->config, "enable.auto.offset.store", ""),
			   "false") == 0;
	self->commit = p->commit;
	self->on_commit_failed = p->on_commit_failed;
	self->on_rebalance = p->on_rebalance;
	self->on_error = p->on_error;
	self->on_throttle = p->on_throttle;
	self->arg = p->arg;
	conf = kconsumer_make_conf(p, self, e);
	if (conf)
		self->rk = client_new(RD_KAFKA_CONSUMER, conf, e);
	if (!self->rk)
		goto fail;
	if (p->commit == COMMIT_SYNC)
		self->commit_results = rd_kafka_queue_new(self->rk);
	rc = p->group ? join_group(self, p->topic, e) : open_topic(self, p->topic, e);
	if (rc == 0)
		return self;
fail:
	kconsumer_free(self);
	return NULL;
}

static void drop_last(struct kconsumer *c)
{
	if (c->last)
		rd_kafka_message_destroy(c->last);
	c->last = NULL;
}

/* librdkafka's synchronous call is not used, because nothing ends its wait for a coordinator. */
static void commit_last(struct kconsumer *c)
{
	rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(1);
	rd_kafka_resp_err_t why;

	rd_kafka_topic_partition_list_add(list, rd_kafka_topic_name(c->last->rkt),
					  c->last->partition)
		->offset = c->last->offset + 1;
	why = c->commit_results
		      ? rd_kafka_commit_queue(c->rk, list, c->commit_results, NULL, NULL)
		      : rd_kafka_commit(c->rk, list, 1);
	c->awaits_commit = c->commit_results && !why;
	kconsumer_on_commit(c->rk, why, list, c);
	rd_kafka_topic_partition_list_destroy(list);
}

/* False: it has no result yet. kconsumer_on_commit() gets the result with the next poll. */
static bool commit_is_over(struct kconsumer *c, int timeout_ms)
{
	rd_kafka_event_t *ev = c->awaits_commit ? rd_kafka_queue_poll(c->commit_results,
								      timeout_ms)
						: NULL;

	if (ev) {
		rd_kafka_event_destroy(ev);
		c->awaits_commit = false;
	}
	return !c->awaits_commit;
}

/* Storing fails if the partition has gone to another member, which then reads the record again. */
static void finish_last(struct kconsumer *c)
{
	bool is_record = c->last && !c->last->err;

	if (is_record && (c->commit == COMMIT_SYNC || c->commit == COMMIT_ASYNC))
		commit_last(c);
	else if (is_record && c->stores_offsets)
		rd_kafka_error_destroy(rd_kafka_offset_store_message(c->last));
	drop_last(c);
}

int kconsumer_assignment(struct kconsumer *c, struct strbuf *out)
{
	rd_kafka_topic_partition_list_t *list = NULL;
	int n;

	if (c->is_group)
		(void)rd_kafka_assignment(c->rk, &list); /* fails: it has none */
	if (!list)
		list = rd_kafka_topic_partition_list_new(1);
	for (size_t i = 0; i < c->n_partitions; i++)
		(void)rd_kafka_topic_partition_list_add(
			list, rd_kafka_topic_name(c->topic), c->partitions[i]);
	list_text(list, out);
	n = list->cnt;
	rd_kafka_topic_partition_list_destroy(list);
	return n;
}

/* While the consumer closes, its partitions must be given up according to its protocol. */
static void give_up_assignment(rd_kafka_t *rk, rd_kafka_event_t *ev)
{
	rd_kafka_topic_partition_list_t *list = rd_kafka_event_topic_partition_list(ev);

	if (list)
		answer_rebalance(rk, false, list);
	else
		(void)rd_kafka_assign(rk, NULL);
}

void kconsumer_leave(struct kconsumer *c, int timeout_ms)
{
	rd_kafka_queue_t *queue = rd_kafka_queue_new(c->rk);
	rd_kafka_error_t *why;

	finish_last(c);
	why = rd_kafka_consumer_close_queue(c->rk, queue);
	while (!why && !rd_kafka_consumer_closed(c->rk) && timeout_ms > 0) {
		rd_kafka_event_t *ev = rd_kafka_queue_poll(queue, LEAVE_GLANCE_MS);

		if (rd_kafka_event_type(ev) == RD_KAFKA_EVENT_REBALANCE)
			give_up_assignment(c->rk, ev);
		if (rd_kafka_event_type(ev) == RD_KAFKA_EVENT_OFFSET_COMMIT)
			kconsumer_on_commit(c->rk, rd_kafka_event_error(ev),
					    rd_kafka_event_topic_partition_list(ev), c);
		if (ev)
			rd_kafka_event_destroy(ev);
		timeout_ms -= LEAVE_GLANCE_MS;
	}
	if (why)
		rd_kafka_error_destroy(why); /* it is closed already */
	rd_kafka_queue_destroy(queue);
}

void kconsumer_free(struct kconsumer *c)
{
	if (!c)
		return;
	drop_last(c);
	for (size_t i = 0; i < c->n_partitions; i++)
		(void)rd_kafka_consume_stop(c->topic,
					    c->partitions[i]); /* it was started */
	free(c->partitions);
	if (c->commit_results)
		rd_kafka_queue_destroy(c->commit_results);
	if (c->queue)
		rd_kafka_queue_destroy(c->queue);
	if (c->topic)
		rd_kafka_topic_destroy(c->topic);
	if (c->rk)
		client_close(c->rk, &c->client);
	else
		free(c);
}

static bool is_started(const struct kconsumer *c, int32_t partition)
{
	for (size_t i = 0; i < c->n_partitions; i++)
		if (c->partitions[i] == partition)
			return true;
	return false;
}

int kconsumer_assign(struct kconsumer *c, int32_t partition, int64_t offset,
		     struct err *e)
{
	if (is_started(c, partition))
		(void)rd_kafka_consume_stop(c->topic, partition);
	else
		*GROW(c->partitions, c->n_partitions) = partition;
	if (rd_kafka_consume_start_queue(c->topic, partition, offset, c->queue) == 0)
		return 0;
	return err_set(e, CODE_NOT_READ, "cannot read partition %d of '%s': %s",
		       (int)partition, rd_kafka_topic_name(c->topic),
		       rd_kafka_err2str(rd_kafka_last_error()));
}

static rd_kafka_message_t *next_message(struct kconsumer *c, int timeout_ms)
{
	if (c->is_group)
		return rd_kafka_consumer_poll(c->rk, timeout_ms);
	(void)rd_kafka_poll(c->rk,
			    0); /* the error callback; messages come from the queue */
	return rd_kafka_consume_queue(c->queue, timeout_ms);
}

static enum kpoll kconsumer_read_message(const rd_kafka_message_t *m,
					 struct kmessage *out, int *out_error)
{
	*out = (struct kmessage){.partition = m->rkt ? m->partition : -1,
				 .offset = m->offset};
	if (m->err == RD_KAFKA_RESP_ERR__PARTITION_EOF)
		return KPOLL_END;
	if (m->err) {
		*out_error = (int)m->err;
		return KPOLL_ERROR;
	}
	out->value = m->payload;
	out->value_len = m->len;
	out->key = m->key;
	out->key_len = m->key_len;
	out->message = m;
	return KPOLL_MESSAGE;
}

bool kmessage_header(const struct kmessage *m, size_t i, const void **value, size_t *len)
{
	rd_kafka_headers_t *headers;
	const char *name;

	return m->message && !rd_kafka_message_headers(m->message, &headers) &&
	       !rd_kafka_header_get_all(headers, i, &name, value, len);
}

const char *kmessage_header_name(const struct kmessage *m, size_t i)
{
	rd_kafka_headers_t *headers;
	const void *value;
	const char *name;
	size_t len;

	if (!m->message || rd_kafka_message_headers(m->message, &headers) ||
	    rd_kafka_header_get_all(headers, i, &name, &value, &len))
		return NULL;
	return name;
}

const void *kmessage_stamped(const struct kmessage *m, size_t *len)
{
	const void *header;

	if (!m->value && kmessage_header(m, 0, &header, len))
		return header;
	*len = m->value_len;
	return m->value;
}

int32_t kmessage_broker(const struct kmessage *m)
{
	return rd_kafka_message_broker_id(m->message);
}

int64_t kmessage_timestamp(const struct kmessage *m, bool *out_is_append_time)
{
	rd_kafka_timestamp_type_t type = RD_KAFKA_TIMESTAMP_NOT_AVAILABLE;
	int64_t ms = m->message ? rd_kafka_message_timestamp(m->message, &type) : -1;

	*out_is_append_time = type == RD_KAFKA_TIMESTAMP_LOG_APPEND_TIME;
	return ms;
}

enum kpoll kconsumer_poll(struct kconsumer *c, int timeout_ms, struct kmessage *out,
			  int *out_error)
{
	finish_last(c);
	if (!commit_is_over(c, timeout_ms))
		return KPOLL_NOTHING;
	c->last = next_message(c, timeout_ms);
	return c->last ? kconsumer_read_message(c->last, out, out_error) : KPOLL_NOTHING;
}

size_t kconsumer_read(struct kconsumer *c, int timeout_ms, kread_fn *fn, void *arg)
{
	rd_kafka_message_t *some[KREAD_MOST];
	ssize_t n;

	(void)rd_kafka_poll(c->rk, 0); /* the error callback */
	n = rd_kafka_consume_batch_queue(c->queue, timeout_ms, some, KREAD_MOST);
	for (ssize_t i = 0; i < n; i++) {
		struct kmessage m;
		int error = 0;
		enum kpoll what = kconsumer_read_message(some[i], &m, &error);

		fn(arg, what, &m, error);
		rd_kafka_message_destroy(some[i]);
	}
	return n > 0 ? (size_t)n : 0;
}

int64_t kconsumer_high_watermark(struct kconsumer *c, int32_t partition)
{
	int64_t low, high;

	if (rd_kafka_get_watermark_offsets(c->rk, rd_kafka_topic_name(c->topic),
					   partition, &low,
					   &high) != RD_KAFKA_RESP_ERR_NO_ERROR)
		return -1;
	return high < 0 ? -1 : high;
}

int kconsumer_ask_partitions(struct kconsumer *c, int timeout_ms, int *out, struct err *e)
{
	const struct rd_kafka_metadata *answer = NULL;
	rd_kafka_resp_err_t why = rd_kafka_metadata(c->rk, 0, c->topic, &answer,
						    timeout_ms);

	*out = 0;
	if (!why) {
		why = answer->topic_cnt == 1 ? answer->topics[0].err
					     : RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART;
		*out = why ? 0 : answer->topics[0].partition_cnt;
		rd_kafka_metadata_destroy(answer);
	}
	if (why == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART)
		return err_set(e, CODE_NOT_READ, "the cluster has no topic '%s'",
			       rd_kafka_topic_name(c->topic));
	return why ? err_set(e, CODE_NOT_READ, "cannot get the partitions of '%s': %s",
			     rd_kafka_topic_name(c->topic), rd_kafka_err2str(why))
		   : 0;
}

static_assert(KTIME_END == RD_KAFKA_OFFSET_END, "same value");
static_assert(KTIME_BEGIN == RD_KAFKA_OFFSET_BEGINNING, "same value");

void kconsumer_ask_offsets(struct kconsumer *c, int n, int64_t wall_ms, int timeout_ms,
			   int64_t *out)
{
	rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(n);
	bool is_answered;

	for (int i = 0; i < n; i++) /* the offset is a time */
		rd_kafka_topic_partition_list_add(list, rd_kafka_topic_name(c->topic), i)
			->offset = wall_ms;
	is_answered = rd_kafka_offsets_for_times(c->rk, list, timeout_ms) ==
		      RD_KAFKA_RESP_ERR_NO_ERROR;
	for (int i = 0; i < n; i++) {
		const rd_kafka_topic_partition_t *p = &list->elems[i];

		out[i] = is_answered && !p->err && p->offset >= 0 ? p->offset : -1;
	}
	rd_kafka_topic_partition_list_destroy(list);
}

int kconsumer_fatal(struct kconsumer *c, char *text, size_t cap)
{
	return (int)rd_kafka_fatal_error(c->rk, text, cap);
}
