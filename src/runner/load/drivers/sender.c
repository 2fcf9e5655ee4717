#include "runner/load/drivers/sender.h"

#include "base/lists.h"
#include "base/log.h"
#include "base/mem.h"

#include "model/kafka/kafka_error.h"
#include "model/plan/joined_batches.h"
#include "model/run/record_key.h"

static const int64_t REPLACE_AGAIN_NS = 1 * NS_PER_S;
static const int64_t WARM_REPEAT_NS = 500 * NS_PER_MS;
static const int64_t COPY_ROOM_NS = 2 * NS_PER_S;

enum outcome sender_outcome(const struct sender *s, const struct delivery *d)
{
	if (d->error && d->status == DELIVERY_NOT_WRITTEN)
		return OUTCOME_REJECTED;
	if (d->error || s->plan->acks == ACKS_NONE)
		return OUTCOME_UNKNOWN;
	return OUTCOME_ACKED;
}

/* Keeps the response to a record of a transaction. Its row is written when the transaction has
 * ended. */
static void sender_keep_response(struct sender *s, const struct produced *row)
{
	if (!inflight_answer(&s->sent.inflight, row->seq))
		return;
	transaction_note_response(&s->transaction, row->error);
	*GROW(s->responses, s->n_responses) = *row;
	counter_set(&s->client->counters->oldest_due_ns,
		    inflight_oldest_due(&s->sent.inflight));
	if (!row->error)
		counter_set(&s->client->counters->last_good_ns, row->done_ns);
}

static void sender_accept(struct sender *s, const struct delivery *d)
{
	struct produced row = {
		.done_ns = control_now(s->control),
		.offset = d->offset,
		.seq = (uint32_t)d->tag,
		.partition = d->partition,
		.error = (int16_t)d->error,
		.outcome = (uint8_t)sender_outcome(s, d),
	};

	if (s->is_transactional)
		sender_keep_response(s, &row);
	else
		sent_records_answer(&s->sent, &row);
}

static void on_delivery(void *arg, const struct delivery *d)
{
	struct sender *s = arg;

	if (d->error == CLIENT_ERR_FATAL)
		s->is_fatal = true;
	if (s->diverted && (uint32_t)d->tag >= s->divert_from)
		s->diverted(s->diverted_arg, d);
	else
		sender_accept(s, d);
}

void sender_divert(struct sender *s, uint32_t first, delivery_fn *fn, void *arg)
{
	s->divert_from = first;
	s->diverted_arg = arg;
	s->diverted = fn;
}

static void sender_on_error(void *arg, int code, const char *text)
{
	struct sender *s = arg;

	if (code == CLIENT_ERR_FATAL)
		s->is_fatal = true;
	counter_set(&s->client->counters->error, code);
	log_debug(s->plan->name, "%s: %s", client_error_name(code), text);
	if (code == CLIENT_ERR_ALL_BROKERS_DOWN && !s->said_down) {
		s->said_down = true; /* the client repeats this every second */
		client_event(s->client, "client: %s", text);
	}
}

static void sender_on_slow_response(void *arg, const struct slow_response *r)
{
	const struct sender *s = arg;
	struct event ev = EVENT(RESPONSE, control_now(s->control) - r->ago_ns);

	ev.name = s->plan->name;
	ev.node = r->node;
	ev.late_ns = r->took_ns;
	control_write(s->control, &ev);
}

static void sender_on_throttle(void *arg, int32_t node, int64_t for_ns)
{
	struct sender *s = arg;

	signals_note_throttling(&s->signals, s->client, node, for_ns);
}

static struct kproducer *new_client(struct sender *s, struct err *e)
{
	char *id = workload_transactional_id(s->control->plan, s->plan);
	struct kproducer *client;
	struct kproducer_params p = {
		.cluster = s->control->topology,
		.bootstrap = &s->plan->bootstrap_nodes,
		.topic = s->plan->topic,
		.acks = s->plan->acks,
		.idempotent = s->plan->idempotent,
		.transactional_id = s->is_transactional ? id : NULL,
		.config = &s->plan->config,
		.batch_bytes = workload_joined_batch_bytes(s->control->plan,
							   s->control->topology, s->plan),
		.rotates = s->client_rotates,
		.on_delivery = on_delivery,
		.on_error = sender_on_error,
		.on_throttle = sender_on_throttle,
		.on_slow_response = sender_on_slow_response,
		.arg = s,
	};

	client = kproducer_new(&p, e);
	free(id);
	return client;
}

static int sender_init_transactions(struct sender *s, struct err *e)
{
	struct stream *rows;
	char *id;
	int rc = 0;

	s->is_transactional = workload_is_transactional(s->plan);
	if (!s->is_transactional)
		return 0;
	rows = control_rows(s->control, s->plan->name, 0, "asked", e);
	transaction_init(&s->transaction, s->control, s->plan, rows,
			 s->plan->source ? &s->source : NULL);
	if (!rows)
		return -1;
	id = workload_transactional_id(s->control->plan, s->plan);
	if (s->plan->source)
		rc = copy_source_init(&s->source, s->control, s->plan, id, e);
	free(id);
	return rc;
}

int sender_check(const struct workload_plan *w, struct err *e)
{
	struct kproducer_params p = {
		.topic = w->topic,
		.acks = w->acks,
		.idempotent = w->idempotent,
		.transactional_id = workload_is_transactional(w) ? w->name : NULL,
		.config = &w->config};
	struct kproducer *made;

	if (value_check(w, e) < 0)
		return -1;
	made = kproducer_new(&p, e);
	kproducer_free(made);
	return made ? 0 : -1;
}

unsigned sender_librdkafka_clients(const struct workload_plan *w)
{
	return w->idempotent ? CLIENT_PRODUCER | CLIENT_IDEMPOTENT : CLIENT_PRODUCER;
}

static bool sender_writes_to(const struct sender *s, int partition)
{
	return s->plan->spread != SPREAD_PARTITION || s->plan->partition == partition;
}

int sender_init(struct sender *s, struct client *client, struct err *e)
{
	const struct workload_plan *w = client->plan;

	*s = (struct sender){.client = client,
			     .control = client->control,
			     .plan = w,
			     .index = (uint16_t)client->team->workload};
	sent_records_init(&s->sent, client);
	s->client_rotates = w->spread == SPREAD_ROUND_ROBIN && !workload_is_perf(w) &&
			    s->sent.gets_partitions;
	for (int i = 0; i < s->sent.partitions; i++)
		if (sender_writes_to(s, i) && !w->starts_late)
			sent_records_set_cold(&s->sent, i);
	value_maker_init(&s->values, w, s->control->plan->seed);
	if (sender_init_transactions(s, e) < 0)
		return -1;
	if (client_awaits_start(client))
		return 0;
	s->producer = new_client(s, e);
	return s->producer ? 0 : -1;
}

void sender_release(struct sender *s)
{
	kproducer_free(s->producer);
	copy_source_release(&s->source);
	value_maker_release(&s->values);
	sent_records_release(&s->sent);
	free(s->responses);
	signals_release(&s->signals);
}

/* Makes the value of a record. */
static const struct strbuf *make_value(struct sender *s, uint32_t seq,
				       const struct sent_record *sent, const char *key)
{
	struct value_facts f = {
		.stamp = {.run = s->control->run_id,
			  .producer = s->index,
			  .seq = seq,
			  .partition = sent->partition},
		.due_wall_ns = clock_to_wall(s->control->clock, sent->due_ns),
		.key = key,
	};

	return value_make(&s->values, &f);
}

/* Writes the row of a record that was never sent. */
static void sender_reject(struct sender *s, uint32_t seq, int error)
{
	struct produced row = sent_records_unanswered(&s->sent, seq, OUTCOME_REJECTED,
						      error);

	if (error == CLIENT_ERR_FATAL)
		s->is_fatal = true;
	sent_records_answer(&s->sent, &row);
}

static enum send_result sender_send_tombstone(struct sender *s, struct krecord r,
					      int *out_error)
{
	char *stamp = xstrndup(r.value, strcspn(r.value, ";") + 1);
	struct pair_list headers = {0};
	enum send_result result;

	pair_list_set(&headers, STAMP_HEADER, stamp);
	r.headers = &headers;
	r.value = NULL;
	r.value_len = 0;
	result = kproducer_send(s->producer, &r, out_error);
	pair_list_release(&headers);
	free(stamp);
	return result;
}

static enum send_result sender_hand_to_client(struct sender *s, uint32_t seq,
					      const struct sent_record *sent,
					      int *out_error)
{
	char key_text[KEY_MAX];
	const char *key = s->plan->keys > 0
				  ? value_key(&s->values, s->index, seq, key_text)
				  : NULL;
	const struct strbuf *value = make_value(s, seq, sent, key);
	struct krecord r = {.partition = sent->partition,
			    .key = key,
			    .key_len = key ? strlen(key) : 0,
			    .value = value->buf,
			    .value_len = value->len,
			    .tag = seq};

	if (key && record_is_tombstone(s->control->plan, s->index, seq))
		return sender_send_tombstone(s, r, out_error);
	return kproducer_send(s->producer, &r, out_error);
}

/* Adds a response to a record of the transaction that has none from the client. */
static void sender_make_response(struct sender *s, uint32_t seq, enum outcome outcome,
				 int error)
{
	struct produced row = sent_records_unanswered(&s->sent, seq, outcome, error);

	sender_keep_response(s, &row);
}

/* Sends the waiting records, as far as the current transaction accepts them. */
static void sender_send_waiting(struct sender *s)
{
	for (; s->next_to_client != s->sent.inflight.next; s->next_to_client++) {
		uint32_t seq = s->next_to_client;
		const struct sent_record *sent = inflight_find(&s->sent.inflight, seq);
		enum send_result result;
		int error = 0;

		if (!sent)
			continue; /* it was skipped */
		if (!transaction_accept(&s->transaction, s->producer, seq, sent->warm))
			return;
		result = sender_hand_to_client(s, seq, sent, &error);
		if (result == SEND_FULL)
			return;
		transaction_note_sent(&s->transaction, seq);
		if (result == SEND_ERROR)
			sender_make_response(s, seq, OUTCOME_REJECTED, error);
	}
}

/* Waits for room in the client's queue. Without it the record fails, and so its transaction. */
static void sender_send_copy(struct sender *s, uint32_t seq,
			     const struct sent_record *sent)
{
	int64_t until = sent->sent_ns + COPY_ROOM_NS;
	enum send_result result;
	int error = 0;

	while ((result = sender_hand_to_client(s, seq, sent, &error)) == SEND_FULL &&
	       control_now(s->control) < until)
		(void)kproducer_poll(s->producer, LOAD_GLANCE_MS);
	if (result != SEND_OK)
		sender_make_response(s, seq, OUTCOME_REJECTED,
				     result == SEND_FULL ? CLIENT_ERR_QUEUE_FULL : error);
}

/*
 * Copies the next record of the source, if there is one. It is due when it was read. The current
 * transaction commits its offset, so the copy must not wait for the next one: after an abort it
 * would be written twice, or not at all.
 */
static void sender_copy(struct sender *s, int32_t partition)
{
	struct sent_record sent = {.partition = partition};
	uint32_t seq = s->sent.inflight.next;

	if (s->next_to_client != seq ||
	    !transaction_accept(&s->transaction, s->producer, seq, false) ||
	    !copy_source_take(&s->source))
		return;
	sent.due_ns = sent.sent_ns = control_now(s->control);
	sent_records_add(&s->sent, &sent);
	transaction_note_sent(&s->transaction, s->next_to_client++);
	sender_send_copy(s, seq, &sent);
}

enum send_result sender_send(struct sender *s, int32_t partition, int64_t due_ns,
			     bool warm)
{
	struct sent_record sent = {
		.due_ns = due_ns, .partition = partition, .warm = warm};
	uint32_t seq = s->sent.inflight.next;
	enum send_result result;
	int error = 0;

	if (s->plan->source && !warm) {
		sender_copy(s, partition);
		return SEND_OK;
	}
	if (s->is_transactional) {
		sent.sent_ns = transaction_sent_ns(&s->transaction, due_ns);
		sent_records_add(&s->sent, &sent);
		sender_send_waiting(s);
		return SEND_OK;
	}
	sent.sent_ns = control_now(s->control);
	result = sender_hand_to_client(s, seq, &sent, &error);
	if (result == SEND_FULL)
		return result;
	sent_records_add(&s->sent, &sent);
	if (result == SEND_ERROR)
		sender_reject(s, seq, error);
	return result;
}

void sender_skip(struct sender *s, int32_t partition, int64_t due_ns)
{
	struct sent_record sent = {.due_ns = due_ns, .partition = partition};
	uint32_t seq = s->sent.inflight.next;

	/* copies have no due times */
	if (s->plan->source)
		return;
	sent.sent_ns = control_now(s->control); /* end of the attempts to send it */
	sent_records_add(&s->sent, &sent);
	sender_reject(s, seq, CLIENT_ERR_QUEUE_FULL);
}

/* Changes the outcome of a record to that of its transaction. */
static void sender_apply_transaction(const struct sender *s, enum outcome transaction,
				     struct produced *row)
{
	if (transaction == OUTCOME_ACKED || row->outcome == OUTCOME_REJECTED)
		return;
	row->outcome = (uint8_t)transaction;
	if (!row->error)
		row->error = (int16_t)s->transaction.error;
}

/* Writes the rows of all records of the transaction. */
static void sender_end_transaction(struct sender *s, enum outcome outcome)
{
	for (size_t i = 0; i < s->n_responses; i++) {
		sender_apply_transaction(s, outcome, &s->responses[i]);
		sent_records_answer(&s->sent, &s->responses[i]);
	}
	s->n_responses = 0;
}

/* The client is unusable or given up: its transaction ends. Records that wait for the next
 * transaction continue to wait. */
static void sender_lose_transaction(struct sender *s, int error)
{
	enum outcome outcome;

	(void)kproducer_purge(s->producer, SENDER_PURGE_MS);
	for (uint32_t seq = s->transaction.first; seq != s->transaction.next; seq++)
		sender_make_response(s, seq, OUTCOME_UNKNOWN,
				     error); /* where there is none */
	if (transaction_lose(&s->transaction, error, &outcome))
		sender_end_transaction(s, outcome);
}

/* Writes the rows of all records without a response. */
static void sender_drop_records(struct sender *s)
{
	if (s->is_transactional) {
		sender_lose_transaction(s, CLIENT_ERR_PURGE_INFLIGHT);
		while (s->sent.inflight.n_open > 0)
			sender_reject(s, s->sent.inflight.oldest, CLIENT_ERR_PURGE_QUEUE);
		return;
	}
	(void)kproducer_purge(s->producer, SENDER_PURGE_MS);
	(void)sent_records_abandon(&s->sent, CLIENT_ERR_PURGE_INFLIGHT);
}

int64_t sender_give_up(struct sender *s)
{
	int64_t n = s->sent.inflight.n_open;
	int error = 0;

	if (n == 0)
		return 0;
	/* Otherwise the coordinator ends it, only after transaction.timeout.ms. */
	if (s->is_transactional && (s->transaction.state == TRANSACTION_OPEN ||
				    s->transaction.state == TRANSACTION_FLUSHING))
		(void)kproducer_transact(s->producer, TRANSACT_ABORT, SENDER_PURGE_MS,
					 &error);
	sender_drop_records(s);
	return n;
}

void sender_stop_client(struct sender *s)
{
	if (!s->producer)
		return;
	sender_drop_records(s);
	kproducer_free(s->producer);
	s->producer = NULL;
	s->is_fatal = false;
}

int sender_start_client(struct sender *s, struct err *e)
{
	if (s->producer)
		return 0;
	s->producer = new_client(s, e);
	if (s->producer && s->is_transactional)
		transaction_restart(&s->transaction);
	return s->producer ? 0 : -1;
}

/* Replaces an unusable client. The new one continues with the next sequence number. */
static void sender_replace_client(struct sender *s)
{
	struct err e = {0};
	char why[256] = "";
	int error = kproducer_fatal(s->producer, why, sizeof(why));
	struct kproducer *fresh = new_client(s, &e);

	if (!error && s->is_transactional) { /* only its transactions failed */
		error = s->transaction.error ? s->transaction.error : CLIENT_ERR_FATAL;
		(void)snprintf(why, sizeof(why), "%s", client_error_name(error));
	}
	if (!fresh) {
		client_fact(s->client, FACT(FATAL_NOT_REPLACED, why, e.msg));
		s->not_before_ns = control_now(s->control) + REPLACE_AGAIN_NS;
		return;
	}
	if (s->is_transactional) {
		sender_lose_transaction(s, error);
		transaction_restart(&s->transaction);
		/* The new client may fail at once, for the same reason. */
		s->not_before_ns = control_now(s->control) + REPLACE_AGAIN_NS;
	} else {
		(void)kproducer_purge(s->producer, SENDER_PURGE_MS);
		(void)sent_records_abandon(&s->sent, CLIENT_ERR_FATAL);
	}
	kproducer_free(s->producer);
	s->producer = fresh;
	s->is_fatal = false;
	client_fact(s->client, s->is_transactional ? FACT(FATAL_SAME_ID, why)
						   : FACT(FATAL_REPLACED, why));
}

static void sender_poll_transaction(struct sender *s, int timeout_ms)
{
	enum outcome outcome;

	if (transaction_step(&s->transaction, s->producer, timeout_ms, &outcome))
		sender_end_transaction(s, outcome);
	if (!s->is_fatal)
		sender_send_waiting(s);
	s->is_fatal |= s->transaction.state == TRANSACTION_LOST;
}

void sender_poll(struct sender *s, int timeout_ms)
{
	if (s->is_transactional)
		sender_poll_transaction(s, timeout_ms);
	else
		(void)kproducer_poll(s->producer, timeout_ms);
	if (s->is_fatal && control_now(s->control) >= s->not_before_ns)
		sender_replace_client(s);
}

void sender_poll_paused(struct sender *s, int timeout_ms)
{
	if (s->is_transactional && s->transaction.state == TRANSACTION_OPEN)
		(void)kproducer_poll(s->producer, timeout_ms);
	else
		sender_poll(s, timeout_ms);
}

static void sender_send_warm(struct sender *s)
{
	int64_t now = control_now(s->control);
	enum warmth *warmth = s->sent.warmth;

	for (int i = 0; i < s->sent.partitions && now >= s->sent.warm_again_ns; i++) {
		if (warmth[i] != COLD)
			continue;
		warmth[i] = TRYING;
		if (sender_send(s, i, now, true) == SEND_FULL)
			warmth[i] = COLD;
	}
}

static bool topic_has_group_from_latest(const struct plan *plan, const char *topic)
{
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (workload_group_start(&plan->workloads[i]) == GROUP_START_LATEST &&
		    !plan->workloads[i].starts_late &&
		    strcmp(plan->workloads[i].topic, topic) == 0)
			return true;
	return false;
}

/* A group that begins at the end of the log receives only what is written after it has joined. */
static void sender_send_warm_again(struct sender *s, int64_t *io_next_ns)
{
	int64_t now = control_now(s->control);

	if (now < *io_next_ns || s->sent.inflight.n_open > 0)
		return;
	*io_next_ns = now + WARM_REPEAT_NS;
	for (int i = 0; i < s->sent.partitions; i++)
		if (sender_writes_to(s, i) && s->sent.warmth[i] == WARM)
			(void)sender_send(s, i, now,
					  true); /* if not now, then next time */
}

void sender_warm_up(struct sender *s)
{
	int64_t again_ns = topic_has_group_from_latest(s->control->plan, s->plan->topic)
				   ? 0
				   : INT64_MAX;

	while (client_awaits_start(s->client) && !control_warmup_is_over(s->control))
		control_sleep(s->control, INT64_MAX);
	while (!control_warmup_is_over(s->control)) {
		sender_send_warm(s);
		sender_send_warm_again(s, &again_ns);
		sender_poll(s, LOAD_GLANCE_MS);
	}
}
