#include "load/drivers/java_producer.h"

#include "base/log.h"
#include "base/mem.h"
#include "load/drivers/librdkafka_producer.h"
#include "model/java_keys.h"
#include "model/kafka_error.h"

/* The tool sends the records of 2 ms at once; the rest is for the estimate of its clock. */
enum { AHEAD_MS = 20 };

static struct control *java_control(const struct java_producer *j)
{
	return j->sender->control;
}

static int64_t java_end_ns(const struct java_producer *j)
{
	return atomic_load(&java_control(j)->end_ns);
}

/* ---- the schedule ---- */

static int64_t java_due_ns(const struct java_producer *j, uint32_t seq)
{
	struct schedule s = {.start_ns = java_tool_time(j->tool, j->start_ms) -
					 j->early_ns,
			     .rate_mps = j->sender->plan->rate_mps};

	return schedule_due(&s, seq - j->first);
}

/* What the tool sends before the first phase or after the last one is no load. */
static void java_expect_next(struct java_producer *j, int64_t due_ns)
{
	const struct workload_plan *w = j->sender->plan;
	int64_t begin = atomic_load(&java_control(j)->begin_ns);
	bool is_load = begin != NEVER && due_ns >= begin && due_ns < java_end_ns(j) &&
		       due_ns < j->until_ns;

	sender_expect(j->sender,
		      java_partition(j->sender->inflight.next - j->first, w->keys,
				     j->partitions),
		      due_ns, !is_load);
}

static void java_expect_due(struct java_producer *j)
{
	int64_t now = control_now(java_control(j)), end = java_end_ns(j);

	if (!j->start_ms)
		return;
	for (;;) {
		int64_t due = java_due_ns(j, j->sender->inflight.next);

		if (due > now || due >= end)
			return;
		java_expect_next(j, due);
	}
}

/* ---- the events of the tool ---- */

/* The client may have sent a record several times before it reports an error, so the record may have been written. */
static void java_on_response(struct java_producer *j, const struct java_event *event,
			     uint32_t seq)
{
	const json_t *o = event->members;
	bool is_good = strcmp(event->name, "producer_send_success") == 0;
	struct delivery d = {
		.tag = seq,
		.partition = is_good ? (int32_t)js_int(o, "partition") : -1,
		.offset = is_good ? js_int(o, "offset") : -1,
		.error = is_good ? 0 : kafka_error_of_exception(js_text(o, "exception")),
		.status = is_good ? DELIVERY_WRITTEN : DELIVERY_POSSIBLY_WRITTEN,
	};

	if (!is_good)
		log_debug(j->sender->plan->name, "%s", js_text(o, "message"));
	while (seq - j->sender->inflight.oldest >=
	       j->sender->inflight.next - j->sender->inflight.oldest) {
		int64_t due = java_due_ns(j, j->sender->inflight.next);

		java_expect_next(j, due < event->at_ns ? due : event->at_ns);
	}
	sender_accept(j->sender, &d, event->at_ns);
	if (is_good && java_due_ns(j, seq) > event->at_ns)
		j->early_ns += java_due_ns(j, seq) - event->at_ns;
}

static void java_producer_on_event(void *arg, const struct java_event *event)
{
	struct java_producer *j = arg;
	const char *value = js_text(event->members, "value");
	struct stamp stamp;

	if (strcmp(event->name, "startup_complete") == 0)
		j->start_ms = event->at_ms;
	else if (strncmp(event->name, "producer_send_", 14) == 0 && j->start_ms &&
		 control_read_stamp(java_control(j), value, strlen(value), &stamp) &&
		 stamp.seq - j->sender->inflight.oldest <= INT32_MAX)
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

	text_list_add(to, option);
	text_list_add(to, text);
	free(text);
}

/* The records of this start are counted on from the last one. */
static int java_producer_number(struct java_producer *j, struct err *e)
{
	struct sender *s = j->sender;

	if (j->starts == TOOL_STARTS_MAX)
		return err_set(e, CODE_NO_LOAD,
			       "Kafka's Java client was started %d times already",
			       TOOL_STARTS_MAX);
	j->first = s->inflight.next;
	marks_raise(&s->control->tool_firsts[s->index], j->starts, j->first);
	j->starts++;
	return 0;
}

static int java_producer_start_tool(struct java_producer *j, struct err *e)
{
	const struct workload_plan *w = j->sender->plan;
	struct text_list arguments = {0};
	struct params config;
	struct java_tool_spec spec = {
		.control = java_control(j),
		.workload = w,
		.class_name = "org.apache.kafka.tools.VerifiableProducer",
		.config_option = "--producer.config",
		.arguments = &arguments,
		.config = &config,
		.on_event = java_producer_on_event,
		.arg = j,
	};

	if (java_producer_number(j, e) < 0)
		return -1;
	config = java_producer_config(w);
	java_add_number(&arguments, "--throughput", w->rate_mps / 1000);
	java_add_number(&arguments, "--acks",
			w->acks == ACKS_ALL ? -1 : w->acks == ACKS_LEADER);
	java_add_number(&arguments, "--repeating-keys", w->keys);
	java_add_number(&arguments, "--value-prefix",
			stamp_tool_prefix(java_control(j)->run_id, j->sender->index,
					  j->starts - 1));
	j->start_ms = j->early_ns = 0;
	j->until_ns = INT64_MAX;
	j->tool = java_tool_start(&spec, e);
	text_list_release(&arguments);
	params_release(&config);
	return j->tool ? 0 : -1;
}

int java_producer_init(struct java_producer *j, struct sender *sender,
		       struct client_switch *client_switch, int partitions, struct err *e)
{
	*j = (struct java_producer){.sender = sender,
				    .client_switch = client_switch,
				    .partitions = partitions};
	return java_producer_start_tool(j, e);
}

void java_producer_release(struct java_producer *j)
{
	java_tool_free(j->tool);
}

static bool java_must_give_up(const struct java_producer *j)
{
	return atomic_load(&java_control(j)->give_up) ||
	       atomic_load(&java_control(j)->quit);
}

/* ---- ended and started again ---- */

/* The tool may have sent some records ahead of its schedule. Without a response, they may be written, and so need their
 * numbers. */
static void java_expect_ahead(struct java_producer *j)
{
	int64_t n = 2 + j->sender->plan->rate_mps * AHEAD_MS / 1000 / 1000;

	for (; j->start_ms && n > 0; n--)
		java_expect_next(j, j->until_ns);
}

/* True: in order. */
static bool java_end_tool(struct java_producer *j, enum client_state how, struct err *e)
{
	if (how == CLIENT_STOPPED &&
	    java_tool_end_wait(j->tool, (int)(PRODUCER_FLUSH_NS / NS_PER_MS)))
		return true;
	(void)java_tool_kill(j->tool, e);
	return false;
}

static void java_producer_end(struct java_producer *j, enum client_state how)
{
	int64_t open, now = control_now(java_control(j));
	struct err why = {0};
	bool is_in_order;
	char *text;

	java_expect_due(j);
	j->until_ns = now;
	is_in_order = java_end_tool(j, how, &why);
	if (why.kind != ERR_NONE) {
		j->until_ns = INT64_MAX;
		client_switch_refuse(j->client_switch, &why);
		return;
	}
	open = j->sender->inflight.n_open;
	text = xasprintf("%lld records in flight", (long long)open);
	if (!is_in_order)
		java_expect_ahead(j);
	sender_disown_inflight(j->sender);
	(void)sender_give_up(j->sender);
	java_tool_free(j->tool);
	j->tool = NULL;
	control_event_at(java_control(j), j->sender->plan->name, 0, now, "%s; %s",
			 is_in_order ? "stopped" : "killed", text);
	client_switch_confirm(j->client_switch, how,
			      is_in_order ? control_now(java_control(j)) : now, text);
	free(text);
}

static void java_producer_run_again(struct java_producer *j)
{
	int64_t now = control_now(java_control(j));
	struct err why = {0};

	if (java_producer_start_tool(j, &why) < 0) {
		client_switch_refuse(j->client_switch, &why);
		return;
	}
	control_event(java_control(j), j->sender->plan->name, 0, "started again");
	client_switch_confirm(j->client_switch, CLIENT_RUNNING, now, "runs again");
}

static void java_producer_refuse_pause(struct java_producer *j)
{
	struct err why = {0};

	err_set(&why, CODE_NO_LOAD, "Kafka's producer tool cannot be paused");
	client_switch_refuse(j->client_switch, &why);
}

static void java_producer_follow_switch(struct java_producer *j)
{
	enum client_state want = client_switch_wanted(j->client_switch);

	if (want == client_switch_state(j->client_switch))
		return;
	if (want == CLIENT_RUNNING)
		java_producer_run_again(j);
	else if (want == CLIENT_PAUSED)
		java_producer_refuse_pause(j);
	else
		java_producer_end(j, want);
}

/* ---- its thread ---- */

/* False: the tool has ended by itself. */
static bool java_producer_poll(struct java_producer *j)
{
	bool runs;

	if (!j->tool) {
		clock_sleep_until(java_control(j)->clock,
				  control_now(java_control(j)) +
					  LOAD_GLANCE_MS * NS_PER_MS);
		return false;
	}
	runs = java_tool_poll(j->tool, LOAD_GLANCE_MS);
	java_expect_due(j);
	return runs;
}

/* Without its tool, the records stay due: to the user, the application is down. Before the load begins, it is of no
 * use. */
int64_t java_producer_run(struct java_producer *j)
{
	bool runs = true, is_ending = false;

	while (!java_must_give_up(j) &&
	       (runs || (java_end_ns(j) == INT64_MAX &&
			 atomic_load(&java_control(j)->begin_ns) != NEVER))) {
		java_producer_follow_switch(j);
		runs = java_producer_poll(j);
		if (runs && !is_ending && java_end_ns(j) != INT64_MAX) {
			is_ending = true;
			java_tool_end(j->tool);
		}
	}
	return sender_give_up(j->sender);
}
