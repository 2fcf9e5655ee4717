/*
 * perf_producer.c - the driver of a workload with `records` instead of a rate: librdkafka sends
 * them as fast as it accepts them.
 *
 * The client limits the rate: a record is sent as soon as there is room for it (slots.h). So there
 * are no due times, and latency is measured from the handover to the client. Each record is still
 * accounted for: its tag has its sequence number and the time of the handover, its outcome becomes
 * part of a range (delivery_outcomes.h), and its response part of an interval (rate_stats.h).
 */
#include "base/format.h"
#include "base/mem.h"
#include "runner/load/drivers/delivery_outcomes.h"
#include "runner/load/drivers/rate_stats.h"
#include "runner/load/drivers/sender.h"
#include "runner/load/drivers/slots.h"

enum {
	BURST = 256,     /* records sent before responses are handled */
	LOOK_EVERY = 16, /* records or responses between two readings of the clock */
};
static const int64_t FULL_WAIT_NS = 5 * NS_PER_MS;

struct perf_producer {
	struct sender sender;
	struct slots slots;
	struct delivery_outcomes delivery_outcomes;
	struct rate_stats rate;
	struct stream *outcomes, *intervals, *latencies;
	struct live_counters *counters;
	/* number of records without a response at the end */
	int64_t given_up;
	uint32_t n_open;     /* handed over, without a response */
	uint32_t n_answered; /* responses since the clock was read */
	int64_t now_ns;      /* time at which the clock was read */
	int phase;           /* of the current interval */
};

static_assert(sizeof(uintptr_t) >= 8, "a tag is a sequence number and a time");

/* A tag has the sequence number in its low 32 bits, and the time of sending in us, cut to 32
 * bits, in its high ones. This is sufficient, because responses arrive within an hour
 * (message.timeout.ms). */
static uintptr_t perf_make_tag(uint32_t seq, int64_t now_ns)
{
	return (uintptr_t)(uint32_t)(now_ns / NS_PER_US) << 32 | seq;
}

static int64_t perf_tag_latency(uintptr_t tag, int64_t now_ns)
{
	uint32_t sent_us = (uint32_t)(tag >> 32), now_us = (uint32_t)(now_ns / NS_PER_US);

	return (int64_t)(now_us - sent_us) * NS_PER_US;
}

static struct control *perf_control(const struct perf_producer *b)
{
	return b->sender.control;
}

static void perf_read_clock(struct perf_producer *b)
{
	b->now_ns = control_now(perf_control(b));
	b->n_answered = 0;
}

static bool is_stopped(const struct perf_producer *b)
{
	return control_must_give_up(perf_control(b)) ||
	       control_end_ns(perf_control(b)) != INT64_MAX || b->sender.is_fatal;
}

/* ---- responses ---- */

static void perf_record_outcome(struct perf_producer *b, uintptr_t tag,
				enum outcome outcome, int error)
{
	if (!delivery_outcomes_set(&b->delivery_outcomes, (uint32_t)tag, outcome, error))
		return;
	b->n_open--;
	rate_stats_add(&b->rate, outcome, perf_tag_latency(tag, b->now_ns));
	client_count_outcome(b->counters, outcome, error, b->now_ns);
}

static void perf_on_delivery(void *arg, const struct delivery *d)
{
	struct perf_producer *b = arg;

	if (b->n_answered++ % LOOK_EVERY == 0)
		b->now_ns = control_now(perf_control(b));
	perf_record_outcome(b, d->tag, sender_outcome(&b->sender, d), d->error);
	if (d->value)
		slots_give(&b->slots, d->value);
}

static void perf_poll(struct perf_producer *b, int timeout_ms)
{
	b->n_answered = 0; /* the first response may arrive much later */
	(void)kproducer_poll(b->sender.producer, timeout_ms);
	perf_read_clock(b);
}

/* ---- intervals ---- */

static void perf_end_interval(struct perf_producer *b)
{
	int phase = atomic_load_explicit(&perf_control(b)->phase, memory_order_relaxed);

	if (phase == b->phase && !rate_stats_is_over(&b->rate, b->now_ns))
		return;
	b->phase = phase;
	rate_stats_next(&b->rate, b->now_ns);
	delivery_outcomes_write(&b->delivery_outcomes);
}

/* ---- sending ---- */

static int32_t perf_choose_partition(const struct perf_producer *b, uint32_t seq)
{
	const struct workload_plan *w = b->sender.plan;

	return w->spread == SPREAD_PARTITION ? w->partition
					     : perf_partition(seq, w->records_per_turn,
							      b->sender.sent.partitions);
}

/* A record that the client refuses permanently has its outcome at once. */
static enum send_result perf_send_record(struct perf_producer *b)
{
	uint32_t seq = b->delivery_outcomes.next;
	struct stamp stamp = {.run = perf_control(b)->run_id,
			      .producer = b->sender.index,
			      .seq = seq,
			      .partition = perf_choose_partition(b, seq)};
	char *value = delivery_outcomes_has_room(&b->delivery_outcomes)
			      ? slots_take(&b->slots, &stamp)
			      : NULL;
	struct krecord r = {.partition = stamp.partition,
			    .value = value,
			    .value_len = b->slots.size,
			    .is_borrowed = true};
	enum send_result result;
	int error = 0;

	if (!value)
		return SEND_FULL;
	if (seq % LOOK_EVERY == 0)
		b->now_ns = control_now(perf_control(b));
	r.tag = perf_make_tag(seq, b->now_ns);
	result = kproducer_send(b->sender.producer, &r, &error);
	if (result != SEND_OK)
		slots_give(&b->slots, value);
	if (result == SEND_FULL)
		return result;
	(void)delivery_outcomes_add(&b->delivery_outcomes);
	b->n_open++;
	b->rate.now.sent++;
	counter_increment(&b->counters->sent);
	if (result == SEND_ERROR)
		perf_record_outcome(b, r.tag, OUTCOME_REJECTED, error);
	return result;
}

/* Waking up for each batch, and waking the client's threads for a few records at a time, would cost
 * CPU time. The outstanding records last much longer than this wait. */
static void wait_for_room(struct perf_producer *b)
{
	int64_t since = b->now_ns;

	clock_sleep_until(perf_control(b)->clock, since + FULL_WAIT_NS);
	perf_poll(b, 0);
	b->rate.now.full_ns += b->now_ns - since;
}

/* Sends up to `most` records; false: there is no room for more now. */
static bool burst(struct perf_producer *b, int64_t most)
{
	for (int64_t i = 0; i < most; i++)
		if (perf_send_record(b) == SEND_FULL)
			return false;
	return true;
}

static void perf_send_all(struct perf_producer *b)
{
	int64_t left = b->sender.plan->records;

	while (left > 0 && !is_stopped(b)) {
		uint32_t before = b->delivery_outcomes.next;
		bool has_room = burst(b, left < BURST ? left : BURST);

		left -= (int64_t)(b->delivery_outcomes.next - before);
		perf_poll(b, 0);
		if (!has_room && b->delivery_outcomes.next == before)
			wait_for_room(b);
		perf_end_interval(b);
	}
}

static void wait_for_answers(struct perf_producer *b)
{
	while (b->n_open > 0 && !control_must_give_up(perf_control(b)) &&
	       !b->sender.is_fatal) {
		perf_poll(b, LOAD_GLANCE_MS);
		perf_end_interval(b);
	}
}

static int64_t perf_abandon_open(struct perf_producer *b)
{
	int64_t n = b->n_open;

	if (n > 0)
		(void)kproducer_purge(b->sender.producer, SENDER_PURGE_MS);
	perf_read_clock(b);
	b->rate.now.unknown += delivery_outcomes_abandon(&b->delivery_outcomes,
							 CLIENT_ERR_PURGE_INFLIGHT);
	b->n_open = 0;
	return n;
}

static bool wait_for_phase(struct perf_producer *b)
{
	const struct workload_plan *w = b->sender.plan;

	while (!is_stopped(b)) {
		if (atomic_load(&perf_control(b)->phase) >= w->begin_phase)
			return true;
		sender_poll(&b->sender, LOAD_GLANCE_MS);
	}
	return false;
}

/* The fatal error is reported here, after the last response. */
static void perf_report_end(struct perf_producer *b, uint32_t handed_over,
			    int64_t began_ns)
{
	const struct workload_plan *w = b->sender.plan;
	char why[256] = "";

	if (b->sender.is_fatal) {
		(void)kproducer_fatal(b->sender.producer, why, sizeof(why));
		client_fact(b->sender.client, FACT(FATAL, why));
	}
	client_event(b->sender.client, "%s: %u of %lld records in %s",
		     handed_over == w->records ? "written" : "stopped", handed_over,
		     (long long)w->records, DURATION_TEXT(b->now_ns - began_ns));
}

/* ---- its thread ---- */

static void perf_warm_up(struct client *c)
{
	struct perf_producer *b = c->data;

	sender_warm_up(&b->sender);
}

/* No action changes this client. So one call waits for its phase, sends all records and waits for
 * the responses, or until it must end. */
static bool perf_run(struct client *c)
{
	struct perf_producer *b = c->data;
	uint32_t first = b->sender.sent.inflight.next;
	int64_t began_ns;

	if (!wait_for_phase(b))
		return false;
	sender_divert(&b->sender, first, perf_on_delivery, b);
	delivery_outcomes_init(&b->delivery_outcomes, b->outcomes, first);
	perf_read_clock(b);
	began_ns = b->now_ns;
	b->phase = atomic_load(&perf_control(b)->phase);
	rate_stats_begin(&b->rate, b->intervals, b->latencies, b->now_ns);
	perf_send_all(b);
	wait_for_answers(b);
	b->given_up = perf_abandon_open(b);
	rate_stats_end(&b->rate, b->now_ns);
	delivery_outcomes_write(&b->delivery_outcomes);
	perf_report_end(b, b->delivery_outcomes.next - first, began_ns);
	return false;
}

static int64_t perf_finish(struct client *c)
{
	struct perf_producer *b = c->data;

	return b->given_up + sender_give_up(&b->sender);
}

/* ---- opening and releasing ---- */

static int perf_open(struct client *c, struct err *e)
{
	struct perf_producer *b = c->data = xcalloc(1, sizeof(*b));
	struct stamp like = {.run = c->control->run_id};

	b->counters = c->counters;
	if (sender_init(&b->sender, c, e) < 0)
		return -1;
	b->outcomes = control_rows(c->control, c->plan->name, 0, "outcomes", e);
	b->intervals = control_rows(c->control, c->plan->name, 0, "intervals", e);
	b->latencies = control_rows(c->control, c->plan->name, 0, "latencies", e);
	if (!b->outcomes || !b->intervals || !b->latencies)
		return -1;
	like.producer = b->sender.index;
	like.partition = b->sender.sent.partitions;
	slots_init(&b->slots, &b->sender.values, &like);
	return 0;
}

static void perf_release(struct client *c)
{
	struct perf_producer *b = c->data;

	sender_release(&b->sender); /* first: librdkafka sends from the slots */
	slots_release(&b->slots);
	delivery_outcomes_release(&b->delivery_outcomes);
	rate_stats_release(&b->rate);
	free(b);
}

const struct client_ops perf_producer_ops = {
	.check = sender_check,
	.librdkafka_clients = sender_librdkafka_clients,
	.open = perf_open,
	.warm_up = perf_warm_up,
	.poll = perf_run,
	.finish = perf_finish,
	.release = perf_release,
};
