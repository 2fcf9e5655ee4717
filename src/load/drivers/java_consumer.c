#include "load/drivers/java_consumer.h"

#include "base/mem.h"

struct java_consumer {
	struct java_consumer_spec spec;
	struct java_tool *tool;
	struct ids partitions; /* that the member has */
	int64_t last_ns;       /* when it last received a record */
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

/* "payments/0,1", as consumer.h has it. */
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

static void java_on_record(struct java_consumer *j, const struct java_event *event)
{
	const char *value = js_text(event->members, "value");
	struct kmessage m = {.partition = (int32_t)js_int(event->members, "partition"),
			     .offset = js_int(event->members, "offset"),
			     .value = value,
			     .value_len = strlen(value)};

	if (event->at_ns > j->last_ns)
		j->last_ns = event->at_ns;
	j->spec.on_message(j->spec.arg, &m, event->at_ns);
}

static void java_on_rebalance(struct java_consumer *j, bool is_assigned,
			      const json_t *list)
{
	struct ids changed = {0};
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < json_array_size(list); i++) {
		int32_t p = (int32_t)js_int(json_array_get(list, i), "partition");

		ids_add(&changed, p);
		ids_remove(&j->partitions, p);
		if (is_assigned)
			ids_add(&j->partitions, p);
	}
	java_format_partitions(j->spec.workload->topic, &changed, &text);
	j->spec.on_rebalance(j->spec.arg, is_assigned, (int)changed.len,
			     strbuf_text(&text));
	strbuf_release(&text);
	ids_release(&changed);
}

static void java_consumer_on_event(void *arg, const struct java_event *event)
{
	struct java_consumer *j = arg;
	bool is_assigned = strcmp(event->name, "partitions_assigned") == 0;

	if (strcmp(event->name, "record_data") == 0)
		java_on_record(j, event);
	else if (is_assigned || strcmp(event->name, "partitions_revoked") == 0)
		java_on_rebalance(j, is_assigned, js_at(event->members, "partitions"));
}

static void java_consumer_add_options(const struct java_consumer_spec *spec,
				      struct text_list *to)
{
	static const char NEW_PROTOCOL[] = "consumer";
	const char *protocol = params_text(spec->config, "group.protocol", "");

	text_list_add(to, "--verbose");
	text_list_add(to, "--enable-autocommit");
	text_list_add(to, "--group-id");
	text_list_add(to, spec->workload->group);
	for (size_t i = 0; i < ARRAY_LEN(java_consumer_options); i++) {
		const char *value = java_option_value(spec->config,
						      java_consumer_options[i].property);

		if (!value)
			continue;
		text_list_add(to, java_consumer_options[i].option);
		text_list_add(to, value);
	}
	if (strcasecmp(protocol, NEW_PROTOCOL) ==
	    0) { /* tools before 3.7 lack the option */
		text_list_add(to, "--group-protocol");
		text_list_add(to, NEW_PROTOCOL);
	} else if (!params_get(spec->config, "session.timeout.ms")) {
		/* The default of Kafka 3's tool is 30 s, that of the client 45 s. */
		text_list_add(to, "--session-timeout");
		text_list_add(to, "45000");
	}
}

struct java_consumer *java_consumer_start(const struct java_consumer_spec *spec,
					  struct err *e)
{
	struct java_consumer *j = xcalloc(1, sizeof(*j));
	struct text_list arguments = {0};
	struct java_tool_spec tool = {
		.control = spec->control,
		.workload = spec->workload,
		.member = spec->member,
		.class_name = "org.apache.kafka.tools.VerifiableConsumer",
		.config_option = "--consumer.config",
		.arguments = &arguments,
		.config = spec->config,
		.on_event = java_consumer_on_event,
		.arg = j,
	};

	j->spec = *spec;
	j->last_ns = NEVER;
	java_consumer_add_options(spec, &arguments);
	j->tool = java_tool_start(&tool, e);
	text_list_release(&arguments);
	if (j->tool)
		return j;
	free(j);
	return NULL;
}

bool java_consumer_poll(struct java_consumer *j, int timeout_ms)
{
	return java_tool_poll(j->tool, timeout_ms);
}

void java_consumer_assignment(const struct java_consumer *j, struct strbuf *out)
{
	java_format_partitions(j->spec.workload->topic, &j->partitions, out);
}

int64_t java_consumer_last_ns(const struct java_consumer *j)
{
	return j->last_ns;
}

bool java_consumer_leave(struct java_consumer *j, int timeout_ms)
{
	return java_tool_end_wait(j->tool, timeout_ms);
}

int java_consumer_kill(struct java_consumer *j, struct err *e)
{
	return java_tool_kill(j->tool, e);
}

int java_consumer_freeze(struct java_consumer *j, bool is_frozen, struct err *e)
{
	return java_tool_freeze(j->tool, is_frozen, e);
}

void java_consumer_free(struct java_consumer *j)
{
	if (!j)
		return;
	java_tool_free(j->tool);
	ids_release(&j->partitions);
	free(j);
}
