#include "load/drivers/prober.h"

#include "base/mem.h"
#include "load/drivers/request.h"

/* librdkafka's code for a request that waited too long to be sent */
enum { NEVER_ASKED = -166 };
static const int64_t WARM_AGAIN_NS = 200 * NS_PER_MS;

struct prober {
	struct request_client ask;
	struct control *control;
	const struct workload_plan *plan;
	struct prober_share share;
	int parts; /* number of targets that get requests in turn: partitions, otherwise 1 */
	struct stream *rows;
	struct live_counters *live_counters;
	atomic_uint_fast32_t *next_seq;
	atomic_int cold;
	atomic_bool is_done;
	atomic_int_fast64_t given_up;
	pthread_t thread;
};

static int64_t prober_end_ns(const struct prober *a)
{
	return atomic_load(&a->control->end_ns);
}

/* The target of request n, for the member `partition` of its row. */
static int32_t prober_target(const struct prober *a, int64_t n)
{
	if (a->share.place != REQUEST_ANY_BROKER)
		return a->share.place;
	if (a->plan->ask == OPERATION_NEW_CLIENT && a->plan->partition >= 0)
		return a->plan->partition;
	return (int32_t)(n % a->parts);
}

static void prober_write_row(struct prober *a, struct produced *row)
{
	row->seq = (uint32_t)atomic_fetch_add(a->next_seq, 1);
	stream_produced(a->rows, row);
}

static void prober_count_result(struct prober *a, const struct request_result *answer)
{
	counter_set(&a->live_counters->error, answer->error);
	if (answer->outcome == OUTCOME_ACKED) {
		counter_increment(&a->live_counters->acked);
		counter_set(&a->live_counters->last_good_ns, answer->done_ns);
	} else if (answer->outcome == OUTCOME_REJECTED) {
		counter_increment(&a->live_counters->rejected);
	} else {
		counter_increment(&a->live_counters->unknown);
	}
}

/* Sends a request, waits for the response and writes the row. */
static struct request_result prober_send_request(struct prober *a, int64_t n,
						 int64_t due_ns, bool warm)
{
	int64_t sent = control_now(a->control);
	struct produced row = {.due_ns = due_ns,
			       .sent_ns = sent,
			       .partition = prober_target(a, n),
			       .warm = warm};
	struct request_result answer;

	counter_increment(&a->live_counters->sent);
	counter_set(&a->live_counters->lag_ns, sent - due_ns);
	counter_set(&a->live_counters->oldest_due_ns, due_ns);
	request_run(&a->ask, row.partition, sent + a->plan->timeout_ns, &answer);
	counter_set(&a->live_counters->oldest_due_ns, NEVER);
	prober_count_result(a, &answer);
	row.done_ns = answer.done_ns;
	row.offset = answer.offset;
	row.error = (int16_t)answer.error;
	row.outcome = (uint8_t)answer.outcome;
	prober_write_row(a, &row);
	return answer;
}

/* Writes the row of a request that was due while the one before had no response, so that it could not be sent. */
static void prober_write_missed(struct prober *a, int64_t n, int64_t due_ns,
				int64_t done_ns)
{
	struct produced row = {.due_ns = due_ns,
			       .sent_ns = due_ns,
			       .done_ns = done_ns,
			       .offset = -1,
			       .partition = prober_target(a, n),
			       .error = NEVER_ASKED,
			       .outcome = OUTCOME_REJECTED};

	counter_increment(&a->live_counters->sent);
	counter_increment(&a->live_counters->rejected);
	prober_write_row(a, &row);
}

static void prober_sleep_until(const struct prober *a, int64_t at_ns)
{
	int64_t glance = control_now(a->control) + LOAD_GLANCE_MS * NS_PER_MS;

	clock_sleep_until(a->control->clock, at_ns < glance ? at_ns : glance);
}

/* ---- warming up ---- */

static bool prober_warmup_is_over(const struct prober *a)
{
	return request_must_end(&a->ask) || prober_end_ns(a) != INT64_MAX ||
	       atomic_load(&a->control->begin_ns) != NEVER;
}

static void prober_warm_up(struct prober *a)
{
	int64_t again = NEVER;

	while (!prober_warmup_is_over(a)) {
		int64_t now = control_now(a->control);
		int cold = atomic_load(&a->cold);

		if (cold == 0 || (again != NEVER && now < again)) {
			prober_sleep_until(a, INT64_MAX);
			continue;
		}
		again = now + WARM_AGAIN_NS;
		if (prober_send_request(a, a->parts - cold, now, true).outcome !=
		    OUTCOME_ACKED)
			continue;
		again = NEVER;
		if (atomic_fetch_sub(&a->cold, 1) == 1)
			control_event(a->control, a->plan->name, a->share.member, "warm");
	}
}

/* ---- requests ---- */

static void prober_run_schedule(struct prober *a, int64_t begin_ns)
{
	int64_t due = begin_ns + a->share.turn * a->plan->every_ns, n = 0;
	int64_t step = a->share.turns * a->plan->every_ns;

	while (due < prober_end_ns(a) && !request_must_end(&a->ask)) {
		struct request_result answer;

		if (control_now(a->control) < due) {
			prober_sleep_until(a, due);
			continue;
		}
		answer = prober_send_request(a, n++, due, false);
		for (due += step; due <= answer.done_ns && due < prober_end_ns(a);
		     due += step)
			prober_write_missed(a, n++, due, answer.done_ns);
		if (request_must_end(&a->ask))
			atomic_fetch_add(&a->given_up, answer.outcome == OUTCOME_UNKNOWN);
	}
}

static void *prober_main(void *arg)
{
	struct prober *a = arg;
	int64_t begin;

	control_event(a->control, a->plan->name, a->share.member, "start");
	prober_warm_up(a);
	begin = atomic_load(&a->control->begin_ns);
	if (begin != NEVER)
		prober_run_schedule(a, begin);
	request_client_close(&a->ask);
	control_event(a->control, a->plan->name, a->share.member, "stop");
	atomic_store(&a->is_done, true);
	return NULL;
}

/* ---- starting and ending ---- */

static int prober_count_targets(const struct control *c, const struct workload_plan *w)
{
	const struct topic_plan *t = plan_topic(c->plan, w->topic);

	return w->ask == OPERATION_NEW_CLIENT && w->partition < 0 && t ? t->partitions
								       : 1;
}

static void prober_free(struct prober *a)
{
	free(a->live_counters);
	free(a);
}

struct prober *prober_start(struct control *control, size_t workload,
			    const struct prober_share *share,
			    atomic_uint_fast32_t *next_seq, struct err *e)
{
	const struct workload_plan *plan = &control->plan->workloads[workload];
	struct prober *a;

	if (plan->ask == OPERATION_HTTP && share->turn == 0 &&
	    request_http_check(control->topology, plan, e) < 0)
		return NULL;
	a = xcalloc(1, sizeof(*a));
	a->control = control;
	a->plan = plan;
	a->share = *share;
	a->parts = prober_count_targets(control, a->plan);
	a->next_seq = next_seq;
	a->live_counters = live_counters_new();
	atomic_init(&a->cold, a->parts);
	a->rows = control_rows(control, a->plan->name, share->member, "asked", e);
	if (!a->rows)
		goto fail;
	request_client_open(&a->ask, control, a->plan, share->place);
	if (pthread_create(&a->thread, NULL, prober_main, a) == 0)
		return a;
	request_client_close(&a->ask);
	err_set(e, CODE_NO_RESOURCE, "cannot start a thread for workload '%s'",
		a->plan->name);
fail:
	prober_free(a);
	return NULL;
}

int prober_cold(const struct prober *a)
{
	return atomic_load(&a->cold);
}

bool prober_is_done(const struct prober *a)
{
	return atomic_load(&a->is_done);
}

int64_t prober_given_up(const struct prober *a)
{
	return atomic_load(&a->given_up);
}

const struct live_counters *prober_counters(const struct prober *a)
{
	return a->live_counters;
}

void prober_join(struct prober *a)
{
	if (!a)
		return;
	(void)pthread_join(a->thread, NULL); /* it was started, and is joined only here */
	prober_free(a);
}
