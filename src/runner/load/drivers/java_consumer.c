/*
 * java_consumer.c - the driver of a workload that Kafka's Java client reads: each member of the
 * group is a VerifiableConsumer in a container. It commits every auto.commit.interval.ms, as
 * Java's client does by default.
 */
#include "base/mem.h"
#include "runner/load/drivers/java_tool.h"
#include "runner/load/received_records.h"

/* At the end of the run; the container is removed anyway. */
static const int64_t LEAVE_NS = 2 * NS_PER_S;

struct java_consumer {
	struct java_tool *tool; /* NULL: it was ended */
	struct ids partitions;  /* that the member has */
	int64_t last_ns;        /* when it last received a record */
};

/* These have options of their own, whose defaults replace what the configuration file has. */
static const struct {
	const char *property;
	const char *option;
} java_consumer_options[] = {
	{"auto.offset.reset", "--reset-policy"},
	{"group.instance.id", "--group-instance-id"},
	{"partition.assignment.strategy", "--assignment-strategy"},
	{"session.timeout.ms", "--session-timeout"},
};

#define ASSIGNOR(name) "org.apache.kafka.clients.consumer." name "Assignor"

/* librdkafka's names, so that one `config` serves both clients. */
static const char *const java_assignors[][2] = {
	{"range", ASSIGNOR("Range")},
	{"roundrobin", ASSIGNOR("RoundRobin")},
	{"range,roundrobin", ASSIGNOR("Range") "," ASSIGNOR("RoundRobin")},
	{"cooperative-sticky", ASSIGNOR("CooperativeSticky")},
};

static const char *java_option_value(const struct params *config, const char *property)
{
	const char *value = params_text(config, property, NULL);

	if (!value || strcmp(property, "partition.assignment.strategy") != 0)
		return value;
	for (size_t i = 0; i < ARRAY_LEN(java_assignors); i++)
		if (strcmp(value, java_assignors[i][0]) == 0)
			return java_assignors[i][1];
	return value;
}

/* "payments/0,1", as rebalance_fn gets it. */
static void java_format_partitions(const char *topic, const struct ids *partitions,
				   struct strbuf *out)
{
	if (partitions->len == 0) {
		strbuf_addstr(out, "nothing");
		return;
	}
	strbuf_addf(out, "%s/", topic);
	ids_text(partitions, out);
}

static void java_on_record(struct client *c, const struct java_event *event)
{
	struct java_consumer *j = c->data;
	const char *value = js_text(event->members, "value");
	struct kmessage m = {.partition = (int32_t)js_int(event->members, "partition"),
			     .offset = js_int(event->members, "offset"),
			     .value = value,
			     .value_len = strlen(value)};

	if (event->at_ns > j->last_ns)
		j->last_ns = event->at_ns;
	received_note_record(c, &m, event->at_ns);
}

static void java_on_rebalance(struct client *c, bool is_assigned, const json_t *list)
{
	struct java_consumer *j = c->data;
	struct ids changed = {0};
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < json_array_size(list); i++) {
		int32_t p = (int32_t)js_int(json_array_get(list, i), "partition");

		ids_add(&changed, p);
		ids_remove(&j->partitions, p);
		if (is_assigned)
			ids_add(&j->partitions, p);
	}
	java_format_partitions(c->plan->topic, &changed, &text);
	received_note_rebalance(c, is_assigned, (int)changed.len, strbuf_text(&text));
	strbuf_release(&text);
	ids_release(&changed);
}

static void java_consumer_on_event(struct client *c, const struct java_event *event)
{
	bool is_assigned = strcmp(event->name, "partitions_assigned") == 0;

	if (strcmp(event->name, "record_data") == 0)
		java_on_record(c, event);
	else if (is_assigned || strcmp(event->name, "partitions_revoked") == 0)
		java_on_rebalance(c, is_assigned, js_at(event->members, "partitions"));
}

static void java_consumer_add_options(const char *group, const struct params *config,
				      struct text_list *to)
{
	static const char NEW_PROTOCOL[] = "consumer";
	const char *protocol = params_text(config, "group.protocol", "");

	text_list_add(to, "--verbose");
	text_list_add(to, "--enable-autocommit");
	java_add_option(to, "--group-id", group);
	for (size_t i = 0; i < ARRAY_LEN(java_consumer_options); i++) {
		const char *value = java_option_value(config,
						      java_consumer_options[i].property);

		if (value)
			java_add_option(to, java_consumer_options[i].option, value);
	}
	/* Tools before 3.7 lack the option. */
	if (strcasecmp(protocol, NEW_PROTOCOL) == 0)
		java_add_option(to, "--group-protocol", NEW_PROTOCOL);
	/* The default of Kafka 3's tool is 30 s, that of the client 45 s. */
	else if (!params_get(config, "session.timeout.ms"))
		java_add_option(to, "--session-timeout", "45000");
}

static int java_consumer_start_tool(struct client *c, struct err *e)
{
	struct java_consumer *j = c->data;
	struct params config = group_member_config(c);
	struct text_list arguments = {0};
	struct java_tool_spec spec = {
		.client = c,
		.class_name = "org.apache.kafka.tools.VerifiableConsumer",
		.config_option = "--consumer.config",
		.arguments = &arguments,
		.config = &config,
		.on_event = java_consumer_on_event,
	};

	j->last_ns = NEVER;
	params_set(&config, "client.id", "kchaos", 0);
	java_consumer_add_options(c->plan->group, &config, &arguments);
	j->tool = java_tool_start(&spec, e);
	text_list_release(&arguments);
	params_release(&config);
	return j->tool ? 0 : -1;
}

static int java_consumer_open(struct client *c, struct err *e)
{
	c->data = xcalloc(1, sizeof(struct java_consumer));
	return java_consumer_start_tool(c, e);
}

/* Also while the tool is frozen: what it had received may arrive late. */
static bool java_consumer_poll(struct client *c)
{
	struct java_consumer *j = c->data;

	if (j->tool)
		atomic_store(&c->has_died, !java_tool_poll(j->tool, LOAD_GLANCE_MS));
	else
		control_sleep(c->control, INT64_MAX);
	return true;
}

static void java_consumer_clear(struct java_consumer *j)
{
	java_tool_free(j->tool);
	ids_release(&j->partitions);
	*j = (struct java_consumer){0};
}

/* The tool goes on reading until the signal arrives: it has ended when it received its last
 * record. */
static int java_consumer_end(struct java_consumer *j, struct client_effect *effect,
			     struct err *e)
{
	int64_t asked_ns = effect->at_ns;

	if (java_tool_stop(j->tool, effect, e) < 0)
		return -1;
	effect->event_ns = j->last_ns > asked_ns ? j->last_ns : asked_ns;
	if (effect->state == CLIENT_KILLED)
		effect->at_ns = effect->event_ns;
	java_consumer_clear(j);
	return 0;
}

static int java_consumer_change(struct client *c, struct client_effect *effect,
				struct err *e)
{
	struct java_consumer *j = c->data;

	if (effect->state == CLIENT_RUNNING)
		return j->tool ? java_tool_freeze(j->tool, false, e)
			       : java_consumer_start_tool(c, e);
	java_format_partitions(c->plan->topic, &j->partitions, &effect->text);
	if (effect->state != CLIENT_PAUSED)
		return java_consumer_end(j, effect, e);
	if (java_tool_freeze(j->tool, true, e) < 0)
		return -1;
	effect->at_ns = control_now(c->control);
	return 0;
}

static int64_t java_consumer_leave(struct client *c)
{
	struct java_consumer *j = c->data;

	if (j->tool)
		(void)java_tool_end_wait(j->tool, LEAVE_NS);
	return 0;
}

static void java_consumer_release(struct client *c)
{
	java_consumer_clear(c->data);
	free(c->data);
}

const struct client_ops java_consumer_ops = {
	.open = java_consumer_open,
	.poll = java_consumer_poll,
	.change = java_consumer_change,
	.finish = java_consumer_leave,
	.release = java_consumer_release,
};
