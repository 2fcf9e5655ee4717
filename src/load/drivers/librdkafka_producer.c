#include "load/drivers/librdkafka_producer.h"

#include "base/format.h"
#include "base/mem.h"
#include "kafka/client/client.h"
#include "load/drivers/java_producer.h"
#include "load/drivers/perf_producer.h"
#include "load/drivers/sender.h"
#include "load/timetable.h"
#include "model/java_keys.h"

enum {
	SEND_AT_ONCE_MAX = 500, /* records sent at once before responses are handled */
	FULL_WAIT_MS = 5,
	FAST_MPS = 500 * 1000, /* 500 records/s, in thousandths */
	FAST_WAIT_MS = 2,
	LAZY_WAIT_MS = 5,
};
static const int64_t WARM_AGAIN_NS = 200 * NS_PER_MS;

enum warmth { COLD, TRYING, WARM };

struct burst_request {
	struct schedule schedule;
	int64_t until_ns;
};

struct producer {
	struct sender sender;
	struct perf_producer perf; /* of a workload with `records` */
	struct java_producer java; /* of a workload of Kafka's Java client */
	struct timetable due;
	int fast_wait_ms; /* between two sends above FAST_MPS */
	int partitions;
	enum warmth *warmth;   /* per partition */
	int64_t warm_again_ns; /* earliest time of the next attempt */
	int64_t full_since_ns; /* NEVER: the queue has room */
	atomic_int cold;       /* partitions to warm up */
	struct client_switch client_switch;
	/* number of records that were not due, because the client was ended or paused */
	int64_t not_due;
	atomic_bool is_done;
	atomic_int_fast64_t given_up;
	pthread_t thread;

	/* bursts that the thread has not accepted yet; `lock` protects the list, `has_burst_requests` is true if there are any */
	pthread_mutex_t lock;
	struct burst_request *burst_requests;
	size_t n_burst_requests;
	atomic_bool has_burst_requests;
};

static struct control *producer_control(const struct producer *p)
{
	return p->sender.control;
}

static int64_t producer_now(const struct producer *p)
{
	return control_now(producer_control(p));
}

static bool producer_must_give_up(const struct producer *p)
{
	return atomic_load(&producer_control(p)->give_up) ||
	       atomic_load(&producer_control(p)->quit);
}

static int64_t producer_end_ns(const struct producer *p)
{
	return atomic_load(&producer_control(p)->end_ns);
}

/* ---- warm-up ---- */

static bool has_partition(const struct producer *p, int partition)
{
	const struct workload_plan *w = p->sender.plan;

	if (w->is_java)
		return java_keys_include(w->keys, p->partitions, partition);
	return w->spread != SPREAD_PARTITION || w->partition == partition;
}

static void producer_note_warm(struct producer *p)
{
	control_event(producer_control(p), p->sender.plan->name, 0, "warm");
}

static void producer_on_outcome(void *arg, const struct produced *row)
{
	struct producer *p = arg;
	bool good = row->error == 0;

	if (!row->warm || row->partition < 0 || p->warmth[row->partition] == WARM)
		return;
	p->warmth[row->partition] = good ? WARM : COLD;
	if (good && atomic_fetch_sub(&p->cold, 1) == 1)
		producer_note_warm(p);
	if (!good)
		p->warm_again_ns = producer_now(p) + WARM_AGAIN_NS;
}

static void send_warm(struct producer *p)
{
	int64_t now = producer_now(p);

	for (int i = 0; i < p->partitions && now >= p->warm_again_ns; i++) {
		if (p->warmth[i] != COLD || !has_partition(p, i))
			continue;
		p->warmth[i] = TRYING;
		if (sender_send(&p->sender, i, now, true) == SEND_FULL)
			p->warmth[i] = COLD;
	}
}

static bool producer_warmup_is_over(const struct producer *p)
{
	return producer_must_give_up(p) || producer_end_ns(p) != INT64_MAX ||
	       atomic_load(&producer_control(p)->begin_ns) != NEVER;
}

static void producer_warm_up(struct producer *p)
{
	while (producer_cold(p) > 0 && !producer_warmup_is_over(p)) {
		send_warm(p);
		sender_poll(&p->sender, LOAD_GLANCE_MS);
	}
	while (!producer_warmup_is_over(p))
		sender_poll(&p->sender, LOAD_GLANCE_MS);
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
	return (int32_t)(n % p->partitions);
}

static void note_full(struct producer *p, bool is_full)
{
	const char *name = p->sender.plan->name;

	if (is_full == (p->full_since_ns != NEVER))
		return;
	if (is_full) {
		p->full_since_ns = producer_now(p);
		control_event(producer_control(p), name, 0,
			      "saturated: the client's queue is full");
		return;
	}
	control_event(producer_control(p), name, 0, "saturated: over after %s",
		      DURATION_TEXT(producer_now(p) - p->full_since_ns));
	p->full_since_ns = NEVER;
}

static int64_t next_due(const struct producer *p)
{
	return timetable_due(&p->due);
}

static void producer_accept_bursts(struct producer *p)
{
	if (!atomic_load(&p->has_burst_requests))
		return;
	(void)pthread_mutex_lock(&p->lock); /* fails on misuse only */
	for (size_t i = 0; i < p->n_burst_requests; i++)
		timetable_add(&p->due, &p->burst_requests[i].schedule,
			      p->burst_requests[i].until_ns);
	free(p->burst_requests);
	p->burst_requests = NULL;
	p->n_burst_requests = 0;
	atomic_store(&p->has_burst_requests, false);
	(void)pthread_mutex_unlock(&p->lock);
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
 * The client waits in whole milliseconds. Rounding up sends records up to 1 ms late, but avoids a busy loop. Above
 * 500/s, records are sent every 2 ms, or, if the client holds them back anyway (linger.ms), every tenth of that time,
 * at most 5 ms: each wake-up costs CPU time (docs/performance.md).
 */
static int producer_wait_ms(const struct producer *p)
{
	int64_t due = next_due(p), wait = due - producer_now(p);

	if (p->full_since_ns != NEVER)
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

static bool producer_client_runs(const struct producer *p)
{
	return client_switch_state(&p->client_switch) == CLIENT_RUNNING;
}

static void producer_flush(struct producer *p)
{
	int64_t until = producer_now(p) + PRODUCER_FLUSH_NS;

	while (p->sender.inflight.n_open > 0 && producer_now(p) < until &&
	       !producer_must_give_up(p))
		sender_poll(&p->sender, LOAD_GLANCE_MS);
}

static void producer_end_client(struct producer *p, enum client_state how)
{
	const char *name = p->sender.plan->name;
	int64_t open, at = producer_now(p);
	char *text;

	if (how == CLIENT_STOPPED)
		producer_flush(p);
	open = p->sender.inflight.n_open;
	text = xasprintf("%lld records in flight", (long long)open);
	sender_disown_inflight(&p->sender);
	if (how == CLIENT_STOPPED)
		at = producer_now(p);
	control_event(producer_control(p), name, 0, "%s; %s",
		      how == CLIENT_KILLED ? "killed" : "stopped", text);
	sender_stop_client(&p->sender);
	client_switch_confirm(&p->client_switch, how, at, text);
	free(text);
}

static void producer_run_again(struct producer *p)
{
	bool was_paused = client_switch_state(&p->client_switch) == CLIENT_PAUSED;
	int64_t at = producer_now(p);
	struct err why = {0};

	if (!was_paused && sender_start_client(&p->sender, &why) < 0) {
		client_switch_refuse(&p->client_switch, &why);
		return;
	}
	control_event(producer_control(p), p->sender.plan->name, 0,
		      "%s; %lld records were not due meanwhile",
		      was_paused ? "resumed" : "started again", (long long)p->not_due);
	p->not_due = 0;
	client_switch_confirm(&p->client_switch, CLIENT_RUNNING, at, "runs again");
}

static void producer_follow_switch(struct producer *p)
{
	enum client_state want = client_switch_wanted(&p->client_switch);

	if (want == client_switch_state(&p->client_switch))
		return;
	if (want == CLIENT_RUNNING) {
		producer_run_again(p);
	} else if (want == CLIENT_PAUSED) {
		control_event(producer_control(p), p->sender.plan->name, 0, "paused");
		client_switch_confirm(&p->client_switch, want, producer_now(p), "");
	} else {
		producer_end_client(p, want);
	}
}

/* Drops the records that are due while the application does not run. */
static void producer_drop_due(struct producer *p)
{
	int64_t now = producer_now(p), end = producer_end_ns(p);

	for (; next_due(p) <= now && next_due(p) < end; timetable_take(&p->due))
		p->not_due++;
}

/* For a client that was ended or paused. */
static void producer_idle(struct producer *p)
{
	producer_drop_due(p);
	if (p->sender.client)
		sender_poll(&p->sender, LOAD_GLANCE_MS);
	else
		clock_sleep_until(producer_control(p)->clock,
				  producer_now(p) + LOAD_GLANCE_MS * NS_PER_MS);
}

static bool is_finished(const struct producer *p)
{
	return next_due(p) >= producer_end_ns(p) && p->sender.inflight.n_open == 0;
}

static void produce(struct producer *p)
{
	while (!producer_must_give_up(p) && !is_finished(p)) {
		producer_follow_switch(p);
		producer_accept_bursts(p);
		if (producer_client_runs(p)) {
			send_due(p);
			sender_poll(&p->sender, producer_wait_ms(p));
		} else {
			producer_idle(p);
		}
	}
}

/* Writes the rows of records that were due before the end and never fitted into the queue. */
static int64_t skip_rest(struct producer *p)
{
	int64_t end = producer_end_ns(p), n = 0;

	if (end > producer_now(p))
		end = producer_now(p);
	if (!producer_client_runs(p)) /* no records were due */
		return 0;
	for (; next_due(p) < end; timetable_take(&p->due), n++)
		sender_skip(&p->sender, producer_choose_partition(p, p->due.taken),
			    next_due(p));
	return n;
}

/* Returns the number of records that were given up. */
static int64_t producer_run(struct producer *p)
{
	int64_t begin, n = 0;

	producer_warm_up(p);
	begin = atomic_load(&producer_control(p)->begin_ns);
	if (workload_is_perf(p->sender.plan)) {
		n = perf_producer_run(&p->perf);
	} else if (begin != NEVER) {
		p->due.own.start_ns = begin;
		produce(p);
		n = skip_rest(p);
	}
	return n + sender_give_up(&p->sender);
}

static void *producer_main(void *arg)
{
	struct producer *p = arg;

	control_event(producer_control(p), p->sender.plan->name, 0, "start");
	atomic_store(&p->given_up, p->sender.plan->is_java ? java_producer_run(&p->java)
							   : producer_run(p));
	control_event(producer_control(p), p->sender.plan->name, 0, "stop");
	atomic_store(&p->is_done, true);
	return NULL;
}

/* ---- starting and ending ---- */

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

static void set_cold(struct producer *p)
{
	int n = 0;

	p->partitions = producer_control(p)->acked[p->sender.topic].len;
	p->warmth = xcalloc((size_t)p->partitions, sizeof(*p->warmth));
	for (int i = 0; i < p->partitions; i++)
		n += has_partition(p, i);
	atomic_init(&p->cold, n);
}

static void producer_free(struct producer *p)
{
	java_producer_release(&p->java);
	sender_release(&p->sender);
	perf_producer_release(&p->perf);
	timetable_release(&p->due);
	(void)pthread_mutex_destroy(&p->lock); /* no thread uses it any more */
	free(p->burst_requests);
	free(p->warmth);
	free(p);
}

struct producer *producer_start(struct control *control, size_t workload, struct err *e)
{
	struct producer *p = xcalloc(1, sizeof(*p));

	p->full_since_ns = NEVER;
	(void)pthread_mutex_init(&p->lock,
				 NULL); /* cannot fail with default attributes */
	if (sender_init(&p->sender, control, workload, e) < 0)
		goto fail;
	p->sender.on_answer = producer_on_outcome;
	p->sender.arg = p;
	p->due.own.rate_mps = p->sender.plan->rate_mps;
	p->fast_wait_ms = fast_wait_ms(p->sender.plan);
	set_cold(p);
	if (workload_is_perf(p->sender.plan) &&
	    perf_producer_init(&p->perf, &p->sender, p->partitions, e) < 0)
		goto fail;
	if (p->sender.plan->is_java &&
	    java_producer_init(&p->java, &p->sender, &p->client_switch, p->partitions,
			       e) < 0)
		goto fail;
	if (pthread_create(&p->thread, NULL, producer_main, p) == 0)
		return p;
	err_set(e, CODE_NO_RESOURCE, "cannot start a thread for workload '%s'",
		p->sender.plan->name);
fail:
	producer_free(p);
	return NULL;
}

void producer_add(struct producer *p, const struct schedule *schedule, int64_t until_ns)
{
	(void)pthread_mutex_lock(&p->lock);
	*GROW(p->burst_requests, p->n_burst_requests) = (struct burst_request){*schedule,
									       until_ns};
	atomic_store(&p->has_burst_requests, true);
	(void)pthread_mutex_unlock(&p->lock);
}

bool producer_has_taken(const struct producer *p)
{
	return !atomic_load(&p->has_burst_requests);
}

int producer_cold(const struct producer *p)
{
	return atomic_load(&p->cold);
}

bool producer_is_done(const struct producer *p)
{
	return atomic_load(&p->is_done);
}

int64_t producer_given_up(const struct producer *p)
{
	return atomic_load(&p->given_up);
}

struct client_switch *producer_switch(struct producer *p)
{
	return &p->client_switch;
}

const struct live_counters *producer_counters(const struct producer *p)
{
	return p->sender.live_counters;
}

void producer_join(struct producer *p)
{
	if (!p)
		return;
	(void)pthread_join(p->thread, NULL); /* it was started, and is joined only here */
	producer_free(p);
}
