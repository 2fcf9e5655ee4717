/*
 * librdkafka_producer.c - the driver of a workload that librdkafka writes at a rate.
 *
 * Record n is due at start + n / rate, independent of the others. It is sent when it is due. If
 * kchaos is behind, it is sent at once, and its row shows the delay. No record is skipped: while
 * the client's queue is full, records wait and keep their due times (signals report
 * this). Records that still wait at the end of the run get rows, too.
 *
 * A burst is a second schedule for a limited time (timetable.h). Its records count like all others
 * of the workload.
 *
 * No records are due while the client is ended or paused. The change affects outstanding records
 * as follows:
 *   killed    records that were not sent or not acknowledged have the outcome unknown, and do not
 *             count as load
 *   stopped   the client first waits for its acknowledgements, at most for CLIENT_STOP_NS
 *   paused    it sends nothing, and acknowledgements still arrive; a transaction stays open
 */
#include "base/mem.h"
#include "runner/load/drivers/sender.h"

enum {
	SEND_AT_ONCE_MAX = 500, /* records sent at once before responses are handled */
	FULL_WAIT_MS = 5,
	FAST_MPS = 500 * 1000, /* 500 records/s, in thousandths */
	FAST_WAIT_MS = 2,
	LAZY_WAIT_MS = 5,
};

static const int64_t ENTER_TRANSACTION_NS = 2 * NS_PER_S;

struct producer {
	struct sender sender;
	struct timetable due;
	/* between two sends above FAST_MPS */
	int fast_wait_ms;
	/* its queue */
	bool is_full;
	/* number of records that were not due, because the client was ended or paused */
	int64_t not_due;
};

static int64_t producer_now(const struct producer *p)
{
	return control_now(p->sender.control);
}

static int64_t producer_end_ns(const struct producer *p)
{
	return control_end_ns(p->sender.control);
}

/* False: the load has ended during the warm-up. */
static bool producer_has_begun(const struct producer *p)
{
	return p->due.own.start_ns != NEVER;
}

/* ---- sending ---- */

static int32_t producer_choose_partition(const struct producer *p, int64_t n)
{
	const struct workload_plan *w = p->sender.plan;

	switch (w->spread) {
	case SPREAD_KEY: return -1;
	case SPREAD_PARTITION: return w->partition;
	case SPREAD_ROUND_ROBIN: break;
	}
	return p->sender.client_rotates ? -1 : (int32_t)(n % p->sender.sent.partitions);
}

static void note_full(struct producer *p, bool is_full)
{
	if (is_full != p->is_full)
		signals_note(p->sender.client,
			     is_full ? SIGNAL_QUEUE_FULL : SIGNAL_QUEUE_FREE);
	p->is_full = is_full;
}

static int64_t next_due(const struct producer *p)
{
	return timetable_due(&p->due);
}

static void send_due(struct producer *p)
{
	for (int i = 0; i < SEND_AT_ONCE_MAX; i++) {
		int64_t due = next_due(p);

		if (due > producer_now(p) || due >= producer_end_ns(p))
			return;
		if (sender_send(&p->sender, producer_choose_partition(p, p->due.taken),
				due, false) == SEND_FULL) {
			note_full(p, true);
			return;
		}
		note_full(p, false);
		timetable_take(&p->due);
	}
}

/*
 * The client waits in whole milliseconds. Rounding up sends records up to 1 ms late, but avoids a
 * busy loop. Above 500/s, records are sent every 2 ms, or, if the client holds them back anyway
 * (linger.ms), every tenth of that time, at most 5 ms: each wake-up costs CPU time
 * (docs/explanation/performance.md).
 */
static int producer_wait_ms(const struct producer *p)
{
	int64_t due = next_due(p), wait = due - producer_now(p);

	if (p->is_full)
		return FULL_WAIT_MS;
	if (due >= producer_end_ns(p) || wait > LOAD_GLANCE_MS * NS_PER_MS)
		return LOAD_GLANCE_MS;
	if (wait <= 0)
		return 0;
	if (timetable_rate(&p->due) > FAST_MPS && wait < p->fast_wait_ms * NS_PER_MS)
		return p->fast_wait_ms;
	return (int)((wait + NS_PER_MS - 1) / NS_PER_MS);
}

/* ---- ended, paused and started again ---- */

static void producer_flush(struct producer *p)
{
	int64_t until = producer_now(p) + CLIENT_STOP_NS;

	while (p->sender.sent.inflight.n_open > 0 && producer_now(p) < until &&
	       !control_must_give_up(p->sender.control))
		sender_poll(&p->sender, LOAD_GLANCE_MS);
}

static void producer_end_client(struct producer *p, struct client_effect *effect)
{
	if (effect->state == CLIENT_STOPPED) {
		producer_flush(p);
		effect->at_ns = producer_now(p);
	}
	effect->event_ns = effect->at_ns;
	sent_records_describe(&p->sender.sent, effect->at_ns, &effect->text);
	sent_records_disown(&p->sender.sent, effect->at_ns);
	sender_stop_client(&p->sender);
}

/* A pause between two transactions blocks no reader and times nothing out. So that chance does not
 * decide what is tested, the producer first sends the next record. */
static void producer_enter_transaction(struct producer *p)
{
	int64_t until = producer_now(p) + ENTER_TRANSACTION_NS;

	while (!transaction_holds_records(&p->sender.transaction) &&
	       producer_now(p) < until && !control_must_give_up(p->sender.control)) {
		sender_poll(&p->sender, producer_wait_ms(p));
		send_due(p);
	}
}

/* Drops the records that are due while the application does not run. */
static void producer_drop_due(struct producer *p, int64_t until_ns)
{
	int64_t end = producer_end_ns(p);

	for (; next_due(p) <= until_ns && next_due(p) < end; timetable_take(&p->due))
		p->not_due++;
}

static int producer_change(struct client *c, struct client_effect *effect, struct err *e)
{
	struct producer *p = c->data;

	if (effect->state == CLIENT_RUNNING) {
		if (sender_start_client(&p->sender, e) < 0)
			return -1;
		producer_drop_due(p, effect->at_ns);
		strbuf_addf(&effect->text, "%lld records were not due meanwhile",
			    (long long)p->not_due);
		p->not_due = 0;
	} else if (effect->state != CLIENT_PAUSED) {
		producer_end_client(p, effect);
	} else if (p->sender.is_transactional && client_state_of(c) == CLIENT_RUNNING &&
		   producer_has_begun(p)) {
		producer_enter_transaction(p);
		effect->at_ns = producer_now(p);
	}
	return 0;
}

/* For a client that was ended or paused. */
static void producer_idle(struct producer *p)
{
	note_full(p, false);
	producer_drop_due(p, producer_now(p));
	if (!p->sender.producer)
		control_sleep(p->sender.control, INT64_MAX);
	else if (producer_now(p) < producer_end_ns(p))
		sender_poll_paused(&p->sender, LOAD_GLANCE_MS);
	else
		sender_poll(&p->sender, LOAD_GLANCE_MS);
}

/* ---- its thread ---- */

static void producer_warm_up(struct client *c)
{
	struct producer *p = c->data;

	sender_warm_up(&p->sender);
	p->due.own.start_ns = atomic_load(&c->control->begin_ns);
}

static bool producer_poll(struct client *c)
{
	struct producer *p = c->data;

	if (!producer_has_begun(p))
		return false;
	client_take_bursts(c, &p->due);
	if (client_state_of(c) == CLIENT_RUNNING) {
		send_due(p);
		sender_poll(&p->sender, producer_wait_ms(p));
	} else {
		producer_idle(p);
	}
	return next_due(p) < producer_end_ns(p) || p->sender.sent.inflight.n_open > 0;
}

/* Writes the rows of records that were due before the end and never fitted into the queue. */
static int64_t skip_rest(struct producer *p)
{
	int64_t end = producer_end_ns(p), n = 0;

	if (end > producer_now(p))
		end = producer_now(p);
	for (; next_due(p) < end; timetable_take(&p->due), n++)
		sender_skip(&p->sender, producer_choose_partition(p, p->due.taken),
			    next_due(p));
	return n;
}

static int64_t producer_finish(struct client *c)
{
	struct producer *p = c->data;
	bool were_due = producer_has_begun(p) && client_state_of(c) == CLIENT_RUNNING;
	int64_t skipped = were_due ? skip_rest(p) : 0;

	return skipped + sender_give_up(&p->sender);
}

/* ---- opening and releasing ---- */

static const char *default_linger(void)
{
	size_t n;
	const struct client_default *rows = client_defaults(&n);

	for (size_t i = 0; i < n; i++)
		if (strcmp(rows[i].property, "linger.ms") == 0)
			return rows[i].value;
	return NULL;
}

static int fast_wait_ms(const struct workload_plan *w)
{
	int64_t ms = workload_linger_ns(w, default_linger()) / NS_PER_MS / 10;

	return ms > LAZY_WAIT_MS   ? LAZY_WAIT_MS
	       : ms > FAST_WAIT_MS ? (int)ms
				   : FAST_WAIT_MS;
}

static int producer_open(struct client *c, struct err *e)
{
	struct producer *p = c->data = xcalloc(1, sizeof(*p));

	p->due.own.rate_mps = c->plan->rate_mps;
	p->fast_wait_ms = fast_wait_ms(c->plan);
	return sender_init(&p->sender, c, e);
}

static void producer_release(struct client *c)
{
	struct producer *p = c->data;

	sender_release(&p->sender);
	timetable_release(&p->due);
	free(p);
}

const struct client_ops librdkafka_producer_ops = {
	.check = sender_check,
	.librdkafka_clients = sender_librdkafka_clients,
	.open = producer_open,
	.warm_up = producer_warm_up,
	.poll = producer_poll,
	.change = producer_change,
	.finish = producer_finish,
	.release = producer_release,
};
