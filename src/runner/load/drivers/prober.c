/*
 * prober.c - the driver of a request workload (`ask`). Its clients have their own connections: one
 * for each broker (metadata, describe), one for the cluster, or several that take turns (http,
 * command).
 *
 * Request n is due at start + n * every, independent of the others. A client never has more than
 * one in progress. If its next request is due while the one before has no response yet, it cannot
 * be sent. It is recorded as rejected, with its due time as the time of sending, and the end of the
 * previous request as its end. So each due time has one row (model/run/ledger.h) in
 * "load/NAME-MEMBER.asked". All probers of a workload share the sequence numbers.
 *
 * Before the schedule begins, each target (model/kafka/operation.h) gets requests until one is answered
 * (warm-up rows, which do not count as load).
 */
#include "base/log.h"
#include "base/mem.h"
#include "kafka/client/client.h"
#include "model/kafka/kafka_error.h"
#include "runner/load/client.h"
#include "runner/load/drivers/request.h"

/* Requests to an application do not wait for each other. Those to Kafka do, because a client has
 * one connection. */
enum { MOST_TURNS = 16 };

/* For how long an application must repeat a status in the warm-up: until that is reported, and until a status that
 * may pass with the application's start ends the run. */
#define REFUSED_NS (3 * NS_PER_S)
#define FAILING_NS (30 * NS_PER_S)
/* A command may fail for as long as the application starts. */
#define COMMAND_FAILING_NS (120 * NS_PER_S)

/* Many applications open their port first, and connect to Kafka in this time. Some die of an earlier request. */
#define CONNECTING_NS (2 * NS_PER_S)

struct prober {
	struct request_client ask;
	struct client *client;
	struct control *control;
	const struct workload_plan *plan;
	/* index in the topology of the broker that gets the requests, or REQUEST_ANY_BROKER */
	int place;
	/* number of targets that get requests in turn: partitions, otherwise 1 */
	int parts;
	/* number and due time of its next request; NEVER: the load has not begun */
	int64_t next, due_ns;
	/* of the workload: its clients that take turns, its interval, and the last change of that */
	int turns;
	int64_t every_ns, every_since_ns;
	int64_t given_up;
	/* http, command, in the warm-up: the last error, since when it is the same, and whether it was reported */
	int error;
	int64_t error_since_ns;
	bool is_error_reported;
};

/* ---- which requests are its own ---- */

static int count_turns(const struct workload_plan *w)
{
	int64_t n = (w->timeout_ns + w->every_ns - 1) / w->every_ns;

	if (!operation_is_of_application(w->ask) || w->ask == OPERATION_RECORD)
		return 1;
	return n < MOST_TURNS ? (int)n : MOST_TURNS;
}

static bool prober_can_ask(const struct node *n)
{
	return (n->roles & ROLE_BROKER) && n->broker.host;
}

static int prober_count(const struct control *control, const struct workload_plan *w)
{
	int n = 0;

	if (operation_targets(w->ask) != TARGETS_NODES)
		return count_turns(w);
	for (size_t i = 0; i < control->topology->len; i++)
		n += prober_can_ask(&control->topology->nodes[i]);
	return n;
}

static int prober_place(const struct client *c)
{
	const struct topology *t = c->control->topology;
	int before = 0;

	for (size_t i = 0; operation_targets(c->plan->ask) == TARGETS_NODES && i < t->len;
	     i++)
		if (prober_can_ask(&t->nodes[i]) && before++ == c->member)
			return (int)i;
	return REQUEST_ANY_BROKER;
}

/* ---- one request ---- */

/* The target of request n, for the member `partition` of its row. */
static int32_t prober_target(const struct prober *a, int64_t n)
{
	if (a->place != REQUEST_ANY_BROKER)
		return a->place;
	if (a->plan->ask == OPERATION_NEW_CLIENT && a->plan->partition >= 0)
		return a->plan->partition;
	return (int32_t)(n % a->parts);
}

/* Before the request is sent, because its id has this number. */
static uint32_t prober_take_seq(const struct prober *a)
{
	return (uint32_t)atomic_fetch_add(&a->client->team->next_seq, 1);
}

/* Sends a request, waits for the response and writes the row. */
static struct request_result prober_send_request(struct prober *a, int64_t n,
						 int64_t due_ns, bool warm)
{
	int64_t sent = control_now(a->control);
	struct produced row = {.due_ns = due_ns,
			       .sent_ns = sent,
			       .seq = prober_take_seq(a),
			       .partition = prober_target(a, n),
			       .warm = warm};
	struct request_result answer;

	counter_increment(&a->client->counters->sent);
	counter_set(&a->client->counters->lag_ns, sent - due_ns);
	counter_set(&a->client->counters->oldest_due_ns, due_ns);
	a->ask.seq = row.seq;
	request_run(&a->ask, row.partition, sent + a->plan->timeout_ns, &answer);
	counter_set(&a->client->counters->oldest_due_ns, NEVER);
	client_count_outcome(a->client->counters, answer.outcome, answer.error,
			     answer.done_ns);
	row.done_ns = answer.done_ns;
	row.offset = answer.offset;
	row.error = (int16_t)answer.error;
	row.outcome = (uint8_t)answer.outcome;
	/* The application does not listen yet. */
	if (warm && a->plan->ask == OPERATION_HTTP &&
	    answer.error == CLIENT_ERR_TRANSPORT) {
		row.error = REQUEST_NEVER_SENT;
		row.outcome = OUTCOME_REJECTED;
	}
	if (answer.outcome == OUTCOME_ACKED && *a->ask.assigned_id) {
		SCOPED(text_free) char *seq = xasprintf("%u", (unsigned)row.seq);

		client_fact(a->client, FACT(ID_ASSIGNED, seq, a->ask.assigned_id));
	}
	stream_produced(a->client->rows, &row);
	return answer;
}

/* Writes the row of a request that was due while the one before had no response, so that it could
 * not be sent. */
static void prober_write_missed(struct prober *a, int64_t n, int64_t due_ns,
				int64_t done_ns)
{
	struct produced row = {.due_ns = due_ns,
			       .sent_ns = due_ns,
			       .done_ns = done_ns,
			       .offset = -1,
			       .seq = prober_take_seq(a),
			       .partition = prober_target(a, n),
			       .error = REQUEST_NEVER_SENT,
			       .outcome = OUTCOME_REJECTED};

	counter_increment(&a->client->counters->sent);
	counter_increment(&a->client->counters->rejected);
	stream_produced(a->client->rows, &row);
}

/* ---- its thread ---- */

/* A gateway answers 404 until it knows the route. */
static bool http_status_may_pass(int status)
{
	return status >= 500 || status == 404 || status == 408 || status == 425 ||
	       status == 429;
}

/* Only a scenario that waits for the application's start ends early; others have their whole warm-up. */
static void prober_note_refusal(struct prober *a, const struct request_result *answer)
{
	struct client *c = a->client;
	struct err e = {0};
	int64_t lasted_ns;

	if (answer->error != a->error)
		a->error_since_ns = answer->done_ns;
	a->error = answer->error;
	lasted_ns = answer->done_ns - a->error_since_ns;
	if (a->error < ERROR_HTTP_STATUSES || lasted_ns < REFUSED_NS ||
	    atomic_load(&c->has_died))
		return;
	(void)err_set(
		&e, CODE_REQUEST_REFUSED,
		"the application answers each %s of workload '%s' with status %d: '%s'; check URL, method, headers and body",
		a->plan->method, a->plan->name, a->error, strbuf_text(&a->ask.refusal));
	if (a->control->plan->tests_application &&
	    (!http_status_may_pass(a->error) || lasted_ns >= FAILING_NS)) {
		c->end = e;
		atomic_store(&c->has_died, true);
	} else if (!a->is_error_reported) {
		log_warning(e.code, "load", "%s; waiting, in case it is still starting",
			    e.msg);
		a->is_error_reported = true;
	}
}

static void prober_note_failed_command(struct prober *a,
				       const struct request_result *answer)
{
	enum { NOT_EXECUTABLE = ERROR_EXIT_CODES + 126, NOT_FOUND };
	struct client *c = a->client;
	struct err e = {0};
	int64_t lasted_ns;

	if (!a->error)
		a->error_since_ns = answer->done_ns;
	a->error = answer->error;
	lasted_ns = answer->done_ns - a->error_since_ns;
	if (!a->error || lasted_ns < REFUSED_NS || atomic_load(&c->has_died))
		return;
	(void)err_set(
		&e, CODE_REQUEST_REFUSED,
		"the command of workload '%s' gets no request through (%s); its output ends with '%s'; it must %s",
		a->plan->name,
		a->error == CLIENT_ERR_TIMED_OUT ? "no answer" : "it fails",
		strbuf_text(&a->ask.refusal),
		a->plan->reads_ids ? "read an id a line, and print and flush 'ID ok'"
				   : "end with exit code 0");
	if (a->error == NOT_EXECUTABLE || a->error == NOT_FOUND ||
	    lasted_ns >= COMMAND_FAILING_NS) {
		c->end = e;
		atomic_store(&c->has_died, true);
	} else if (!a->is_error_reported) {
		log_warning(e.code, "load",
			    "%s; waiting, in case the application is still starting",
			    e.msg);
		a->is_error_reported = true;
	}
}

static bool prober_starts_with_command(const struct prober *a)
{
	return a->plan->ask == OPERATION_COMMAND &&
	       (a->plan->reads_ids || a->control->plan->tests_application);
}

static void prober_note_warm_answer(struct prober *a, const struct request_result *answer)
{
	if (a->plan->ask == OPERATION_HTTP)
		prober_note_refusal(a, answer);
	else if (prober_starts_with_command(a))
		prober_note_failed_command(a, answer);
}

/* An application that starts gets the requests of one client only; the others follow at the usual rate. */
static bool prober_is_held(const struct prober *a)
{
	return (a->plan->ask == OPERATION_HTTP || prober_starts_with_command(a)) &&
	       a->client->member > 0 && !atomic_load(&a->client->team->is_answered);
}

/* Sends no request. Returns when the first one is due. */
static int64_t prober_await_port(struct prober *a)
{
	int64_t again = 0;

	a->ask.awaits_port = true;
	while (a->ask.awaits_port && !control_warmup_is_over(a->control)) {
		int64_t now = control_now(a->control);

		if (now < again) {
			control_sleep(a->control, again);
			continue;
		}
		again = now + WARM_AGAIN_NS;
		(void)prober_send_request(a, 0, now, true);
	}
	a->ask.awaits_port = false;
	return control_now(a->control) + CONNECTING_NS;
}

static void prober_await_setup(const struct prober *a)
{
	while (operation_is_of_application(a->plan->ask) &&
	       atomic_load(&a->control->awaits_setup) &&
	       !control_warmup_is_over(a->control))
		control_sleep(a->control, INT64_MAX);
}

static void prober_warm_up(struct client *c)
{
	struct prober *a = c->data;
	bool is_http = a->plan->ask == OPERATION_HTTP;
	int64_t again = NEVER;

	prober_await_setup(a);
	if (is_http && c->member == 0 && a->control->plan->tests_application)
		again = prober_await_port(a);
	while (!control_warmup_is_over(a->control)) {
		int64_t now = control_now(a->control);
		int cold = atomic_load(&c->cold);
		struct request_result answer;

		if (prober_is_held(a))
			again = now + c->member * (a->every_ns < WARM_AGAIN_NS
							   ? a->every_ns
							   : WARM_AGAIN_NS);
		if (cold == 0 || (again != NEVER && now < again)) {
			control_sleep(a->control, INT64_MAX);
			continue;
		}
		again = now + WARM_AGAIN_NS;
		answer = prober_send_request(a, a->parts - cold, now, true);
		prober_note_warm_answer(a, &answer);
		if (answer.outcome != OUTCOME_ACKED)
			continue;
		atomic_store(&c->team->is_answered, true);
		again = NEVER;
		client_note_warm(c);
	}
	a->due_ns = atomic_load(&a->control->begin_ns);
	if (a->due_ns != NEVER)
		a->due_ns += c->member % a->turns * a->every_ns;
}

/* True: it has a new schedule. */
static bool prober_follow_interval(struct prober *a)
{
	const struct client *c = a->client;
	int64_t since_ns = atomic_load(&c->team->every_since_ns);

	if (since_ns == a->every_since_ns)
		return false;
	a->every_since_ns = since_ns;
	a->every_ns = atomic_load(&c->team->every_ns);
	a->due_ns = a->every_ns ? since_ns + c->member % a->turns * a->every_ns
				: INT64_MAX - 1;
	return true;
}

static bool prober_poll(struct client *c)
{
	struct prober *a = c->data;
	struct request_result answer;

	if (a->due_ns == NEVER || a->due_ns >= control_end_ns(a->control))
		return false;
	if (prober_follow_interval(a))
		return true;
	if (control_now(a->control) < a->due_ns) {
		control_sleep(a->control, a->due_ns);
		return true;
	}
	answer = prober_send_request(a, a->next++, a->due_ns, false);
	if (!prober_follow_interval(a))
		a->due_ns += a->turns * a->every_ns;
	for (; a->due_ns <= answer.done_ns && a->due_ns < control_end_ns(a->control);
	     a->due_ns += a->turns * a->every_ns)
		prober_write_missed(a, a->next++, a->due_ns, answer.done_ns);
	if (request_must_end(&a->ask))
		a->given_up += answer.outcome == OUTCOME_UNKNOWN;
	return true;
}

static int64_t prober_finish(struct client *c)
{
	struct prober *a = c->data;

	/* The deletion of its topic could delay the last records of other workloads. */
	if (a->plan->ask != OPERATION_ADMIN)
		request_client_close(&a->ask);
	return a->given_up;
}

/* ---- opening and releasing ---- */

static int prober_count_targets(const struct control *c, const struct workload_plan *w)
{
	const struct topic_plan *t = plan_topic(c->plan, w->topic);

	return w->ask == OPERATION_NEW_CLIENT && w->partition < 0 && t ? t->partitions
								       : 1;
}

static int prober_open(struct client *c, struct err *e)
{
	struct prober *a;

	if (c->plan->ask == OPERATION_HTTP && c->member == 0 &&
	    request_http_check(c->control->topology, c->plan, e) < 0)
		return -1;
	c->data = a = xcalloc(1, sizeof(*a));
	*a = (struct prober){.client = c,
			     .control = c->control,
			     .plan = c->plan,
			     .place = prober_place(c),
			     .turns = count_turns(c->plan),
			     .every_ns = c->plan->every_ns,
			     .parts = prober_count_targets(c->control, c->plan)};
	atomic_store(&c->cold, a->parts);
	request_client_open(&a->ask, c->control, c->plan, a->place);
	a->ask.ids = (struct id_series){c->plan->id_form, c->control->run_id,
					(size_t)(c->plan - c->control->plan->workloads),
					c->plan->keys};
	if (c->plan->reads_ids && request_pipe_open(&a->ask, c->team->pipe, e) < 0)
		return -1;
	c->team->pipe = a->ask.pipe;
	return 0;
}

static void prober_release(struct client *c)
{
	struct prober *a = c->data;

	request_client_close(&a->ask); /* unless its thread has done so */
	free(a);
}

static unsigned prober_librdkafka_clients(const struct workload_plan *w)
{
	if (w->ask == OPERATION_RECORD)
		return CLIENT_PRODUCER;
	return w->ask == OPERATION_NEW_CLIENT ? CLIENT_CONSUMER : 0;
}

const struct client_ops prober_ops = {
	.librdkafka_clients = prober_librdkafka_clients,
	.count = prober_count,
	.open = prober_open,
	.warm_up = prober_warm_up,
	.poll = prober_poll,
	.finish = prober_finish,
	.release = prober_release,
};
