/*
 * java_producer.c - the driver of a workload that Kafka's Java client writes: a VerifiableProducer
 * in a container.
 *
 * The tool sends record n at `start + n / rate`, and kchaos computes the same times: so a record is
 * due whether or not the tool could send it. After an outage the tool catches up.
 *
 * The tool sends records a little early: it sends the first ones at once, and sleeps for whole
 * intervals. It does not report when. So the schedule begins earlier by as much as a record was
 * ever acknowledged too early, and latencies are too long by up to one interval.
 *
 * The tool can be ended and started again. It cannot be paused: a frozen tool would send afterwards
 * what was due meanwhile. Each start has its own schedule, which begins when the tool is ready. The
 * records are counted on, although the tool begins at 0 again (control_read_stamp()).
 *
 * Each record has one of a few keys, because they decide its partition without regard to the
 * partition's state. Values are those of the tool (stamp_tool_prefix()).
 */
#include "base/log.h"
#include "base/mem.h"
#include "kafka/client/client.h"
#include "model/kafka/java_keys.h"
#include "model/kafka/kafka_error.h"
#include "model/run/record_key.h"
#include "runner/load/drivers/java_tool.h"
#include "runner/load/sent_records.h"

/* The tool sends the records of 2 ms at once; the rest is for the estimate of its clock. */
enum { AHEAD_MS = 20 };

struct java_producer {
	struct client *client;
	struct sent_records sent;
	/* NULL: it was ended */
	struct java_tool *tool;
	/* number of starts of the tool */
	int starts;
	/* number of its first record since the last start */
	uint32_t first;
	/* what is due from here on is no load, because the tool is ending */
	int64_t until_ns;
	/* of the tool's schedule, on the container's clock; 0: it has not started */
	int64_t start_ms;
	/* how far the tool is ahead of its schedule */
	int64_t early_ns;
	/* the load has ended, and the tool got its signal */
	bool is_ending;
};

static struct control *java_control(const struct java_producer *j)
{
	return j->client->control;
}

/* ---- the schedule ---- */

static int64_t java_due_ns(const struct java_producer *j, uint32_t seq)
{
	struct schedule s = {.start_ns = java_tool_time(j->tool, j->start_ms) -
					 j->early_ns,
			     .rate_mps = j->client->plan->rate_mps};

	return schedule_due(&s, seq - j->first);
}

/* What the tool sends before the first phase or after the last one is no load. */
static void java_expect_next(struct java_producer *j, int64_t due_ns)
{
	const struct workload_plan *w = j->client->plan;
	int64_t begin = atomic_load(&java_control(j)->begin_ns);
	bool is_load = begin != NEVER && due_ns >= begin &&
		       due_ns < control_end_ns(java_control(j)) && due_ns < j->until_ns;
	struct sent_record sent = {
		.due_ns = due_ns,
		.sent_ns = due_ns,
		.partition = java_partition(j->sent.inflight.next - j->first, w->keys,
					    j->sent.partitions),
		.warm = !is_load,
	};

	sent_records_add(&j->sent, &sent);
}

static void java_expect_due(struct java_producer *j)
{
	int64_t now = control_now(java_control(j)), end = control_end_ns(java_control(j));

	if (!j->start_ms)
		return;
	for (;;) {
		int64_t due = java_due_ns(j, j->sent.inflight.next);

		if (due > now || due >= end)
			return;
		java_expect_next(j, due);
	}
}

/* ---- the events of the tool ---- */

/* The client may have sent a record several times before it reports an error, so the record may
 * have been written. */
static void java_on_response(struct java_producer *j, const struct java_event *event,
			     uint32_t seq)
{
	const json_t *o = event->members;
	bool is_good = strcmp(event->name, "producer_send_success") == 0;
	struct produced row = {
		.done_ns = event->at_ns,
		.seq = seq,
		.partition = is_good ? (int32_t)js_int(o, "partition") : -1,
		.offset = is_good ? js_int(o, "offset") : -1,
		.error = (int16_t)(is_good ? 0
					   : kafka_error_of_exception(
						     js_text(o, "exception"))),
		.outcome = is_good ? OUTCOME_ACKED : OUTCOME_UNKNOWN,
	};

	if (!is_good)
		log_debug(j->client->plan->name, "%s", js_text(o, "message"));
	while (seq - j->sent.inflight.oldest >=
	       j->sent.inflight.next - j->sent.inflight.oldest) {
		int64_t due = java_due_ns(j, j->sent.inflight.next);

		java_expect_next(j, due < event->at_ns ? due : event->at_ns);
	}
	sent_records_answer(&j->sent, &row);
	if (is_good && java_due_ns(j, seq) > event->at_ns)
		j->early_ns += java_due_ns(j, seq) - event->at_ns;
}

static void java_producer_on_event(struct client *c, const struct java_event *event)
{
	struct java_producer *j = c->data;
	const char *value = js_text(event->members, "value");
	struct stamp stamp;

	if (strcmp(event->name, "startup_complete") == 0)
		j->start_ms = event->at_ms;
	else if (strncmp(event->name, "producer_send_", 14) == 0 && j->start_ms &&
		 control_read_stamp(java_control(j), value, strlen(value), &stamp) &&
		 stamp.seq - j->sent.inflight.oldest <= INT32_MAX)
		java_on_response(j, event, stamp.seq);
}

/* ---- life ---- */

/* Kafka's tool switches off the client's retries, and so its idempotence, unless they are set. */
static struct params java_producer_config(const struct workload_plan *w)
{
	struct params p = {0};

	params_set(&p, "client.id", "kchaos", 0);
	params_set(&p, "retries", "2147483647", 0);
	params_set(&p, "enable.idempotence", w->idempotent ? "true" : "false", 0);
	return p;
}

static void java_add_number(struct text_list *to, const char *option, int64_t value)
{
	char *text = xasprintf("%lld", (long long)value);

	java_add_option(to, option, text);
	free(text);
}

/* The records of this start are counted on from the last one. */
static int java_producer_number(struct java_producer *j, struct err *e)
{
	if (j->starts == TOOL_STARTS_MAX)
		return err_set(e, CODE_NO_LOAD,
			       "Kafka's Java client was started %d times already",
			       TOOL_STARTS_MAX);
	j->first = j->sent.inflight.next;
	marks_raise(&java_control(j)->tool_firsts[j->client->team->workload], j->starts,
		    j->first);
	if (j->first) {
		char *first = xasprintf("%u", (unsigned)j->first);

		client_fact(j->client, FACT(KEYS_RESTARTED, first));
		free(first);
	}
	j->starts++;
	return 0;
}

static int java_producer_start_tool(struct java_producer *j, struct err *e)
{
	const struct workload_plan *w = j->client->plan;
	struct text_list arguments = {0};
	struct params config;
	struct java_tool_spec spec = {
		.client = j->client,
		.class_name = "org.apache.kafka.tools.VerifiableProducer",
		.config_option = "--producer.config",
		.arguments = &arguments,
		.config = &config,
		.on_event = java_producer_on_event,
	};

	if (java_producer_number(j, e) < 0)
		return -1;
	config = java_producer_config(w);
	java_add_number(&arguments, "--throughput", w->rate_mps / 1000);
	java_add_number(&arguments, "--acks",
			w->acks == ACKS_ALL ? -1 : w->acks == ACKS_LEADER);
	java_add_number(&arguments, "--repeating-keys", w->keys);
	java_add_number(&arguments, "--value-prefix",
			stamp_tool_prefix(java_control(j)->run_id,
					  (uint16_t)j->client->team->workload,
					  j->starts - 1));
	j->start_ms = j->early_ns = 0;
	j->until_ns = INT64_MAX;
	j->tool = java_tool_start(&spec, e);
	text_list_release(&arguments);
	params_release(&config);
	return j->tool ? 0 : -1;
}

static int java_producer_open(struct client *c, struct err *e)
{
	struct java_producer *j = c->data = xcalloc(1, sizeof(*j));

	j->client = c;
	sent_records_init(&j->sent, c);
	for (int i = 0; i < j->sent.partitions; i++)
		if (java_keys_include(c->plan->keys, j->sent.partitions, i))
			sent_records_set_cold(&j->sent, i);
	return java_producer_start_tool(j, e);
}

static void java_producer_release(struct client *c)
{
	struct java_producer *j = c->data;

	java_tool_free(j->tool);
	sent_records_release(&j->sent);
	free(j);
}

/* ---- ended and started again ---- */

/* The tool may have sent some records ahead of its schedule. Without a response, they may be
 * written, and so need their numbers. */
static void java_expect_ahead(struct java_producer *j)
{
	int64_t n = 2 + j->client->plan->rate_mps * AHEAD_MS / 1000 / 1000;

	for (; j->start_ms && n > 0; n--)
		java_expect_next(j, j->until_ns);
}

static int64_t java_producer_give_up(struct client *c)
{
	struct java_producer *j = c->data;

	return sent_records_abandon(&j->sent, CLIENT_ERR_PURGE_INFLIGHT);
}

static int java_producer_change(struct client *c, struct client_effect *effect,
				struct err *e)
{
	struct java_producer *j = c->data;

	if (effect->state == CLIENT_RUNNING)
		return java_producer_start_tool(j, e);
	java_expect_due(j);
	j->until_ns = effect->event_ns = effect->at_ns;
	if (java_tool_stop(j->tool, effect, e) < 0) {
		j->until_ns = INT64_MAX;
		return -1;
	}
	sent_records_describe(&j->sent, j->until_ns, &effect->text);
	if (effect->state == CLIENT_KILLED)
		java_expect_ahead(j);
	sent_records_disown(&j->sent, j->until_ns);
	(void)java_producer_give_up(c);
	java_tool_free(j->tool);
	j->tool = NULL;
	return 0;
}

/* ---- its thread ---- */

/* If the tool has ended by itself, the records stay due: to the user, the application is down.
 * Before the load begins, the client is of no use then. */
static bool java_producer_poll(struct client *c)
{
	struct java_producer *j = c->data;
	bool runs = false;

	if (j->tool) {
		runs = java_tool_poll(j->tool, LOAD_GLANCE_MS);
		java_expect_due(j);
	} else {
		control_sleep(c->control, INT64_MAX);
	}
	if (runs && !j->is_ending && control_end_ns(c->control) != INT64_MAX) {
		j->is_ending = true;
		java_tool_end(j->tool);
	}
	return runs || control_is_scheduling(c->control);
}

const struct client_ops java_producer_ops = {
	.open = java_producer_open,
	.poll = java_producer_poll,
	.change = java_producer_change,
	.finish = java_producer_give_up,
	.release = java_producer_release,
};
