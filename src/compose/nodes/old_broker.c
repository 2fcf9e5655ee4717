/* old_broker.c - what applications know of a broker of any kind: its listeners, settings and topics. */
#include <ctype.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/nodes/listeners.h"
#include "compose/nodes/old_kafka.h"
#include "compose/nodes/settings_file.h"
#include "compose/nodes/shell_script.h"
#include "compose/service_files.h"

enum { TOPIC_NAME_MAX = 249 };

/* ---- settings that images have under names of their own ---- */

static void alias_variables(struct old_broker *b)
{
	static const char *const rows[][2] = {
		{"ADVERTISED_HOST", "advertised.host.name"},
		{"ADVERTISED_HOST_NAME", "advertised.host.name"},
		{"ADV_HOST", "advertised.host.name"},
		{"ADVERTISED_PORT", "advertised.port"},
		{"BROKER_PORT", "port"},
		{"JMX_PORT", "jmx.port"},
		{"NUM_PARTITIONS", "num.partitions"},
		{"AUTO_CREATE_TOPICS", "auto.create.topics.enable"},
		{"LOG_RETENTION_HOURS", "log.retention.hours"},
		{"LOG_RETENTION_BYTES", "log.retention.bytes"},
		{"CREATE_TOPICS", "create.topics"},
		{"ZOOKEEPER_CONNECT", "zookeeper.connect"},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		const char *value = service_env(b->service, rows[i][0], NULL);

		if (value)
			settings_add_default(&b->settings, rows[i][1], value);
	}
}

/* "export KAFKA_NUM_PARTITIONS=6" before the image's own start script. */
static void read_assigned_settings(struct old_broker *b)
{
	struct text_list words = {0};

	start_command_words(b->service, &words);
	for (size_t i = 0; i < words.len; i++) {
		size_t n = shell_assignment(words.items[i]);
		char *variable = xstrndup(words.items[i], n),
		     *key = setting_key(variable);

		if (key)
			settings_set_by_command(&b->settings, b->service, key,
						words.items[i] + n + 1);
		FREE_TEXTS(variable, key);
	}
	text_list_release(&words);
}

/* Its values in "--option a --option=b", with commas. Caller frees. */
static char *redpanda_option(const struct text_list *words, const char *option)
{
	struct strbuf all = STRBUF_INIT;

	for (size_t i = 0; i < words->len; i++) {
		const char *word = words->items[i], *value;

		word += str_starts(word, "--set=") ? strlen("--set=") : 0;
		if (!str_starts(word, option))
			continue;
		value = word + strlen(option);
		if (*value == '=' || (!*value && i + 1 < words->len))
			strbuf_addf(&all, "%s%s", all.len ? "," : "",
				    *value ? value + 1 : words->items[i + 1]);
	}
	return strbuf_detach(&all);
}

static void alias_redpanda_options(struct old_broker *b,
				   const struct text_list *of_scripts)
{
	static const char *const rows[][2] = {
		{"--kafka-addr", "listeners"},
		{"--advertise-kafka-addr", "advertised.listeners"},
		{"redpanda.auto_create_topics_enabled", "auto.create.topics.enable"},
		{"redpanda.default_topic_partitions", "num.partitions"},
		{"redpanda.kafka_batch_max_bytes", "message.max.bytes"},
		{"redpanda.enable_sasl", "enable.sasl"},
	};
	struct text_list words = {0};

	start_command_words(b->service, &words);
	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		char *own = redpanda_option(&words, rows[i][0]);
		char *mounted = redpanda_option(of_scripts, rows[i][0]);
		const char *value = *own ? own : mounted, *last = strrchr(value, ',');

		/* Of a setting that is no list of addresses, the last value counts. */
		settings_set_by_command(&b->settings, b->service, rows[i][1],
					last && *rows[i][0] != '-' ? last + 1 : value);
		FREE_TEXTS(own, mounted);
	}
	text_list_release(&words);
}

/* ---- listeners ---- */

/* Leaves out what is no listener, such as one with a port that a command finds. Redpanda's may have no name. */
static void parse_each_listener(const char *text /* or NULL */, struct listeners *out)
{
	char *item;

	while (text && (item = names_next(&text))) {
		char *named = xasprintf("%s%s", strstr(item, "://") ? "" : "PLAINTEXT://",
					item);

		(void)listeners_parse(named, out);
		FREE_TEXTS(item, named);
	}
}

static enum security_protocol old_protocol(const struct old_broker *b, const char *name)
{
	const char *map = settings_get(&b->settings, "listener.security.protocol.map",
				       NULL);
	const char *sasl = settings_get(&b->settings, "enable.sasl", NULL);
	char *mapped = map ? names_value(map, name) : NULL;
	enum security_protocol p = SECURITY_PLAINTEXT;

	if (sasl && strcmp(sasl, "true") == 0)
		p = SECURITY_SASL_PLAINTEXT;
	else
		(void)security_protocol_from(mapped ? mapped + strspn(mapped, " ") : name,
					     &p);
	free(mapped);
	return p;
}

static void add_old_listener(struct old_broker *b, const struct listener *bound,
			     const struct listener *advertised)
{
	const char *controllers = settings_get(&b->settings, "controller.listener.names",
					       NULL);

	if (bound->port == 0 ||
	    names_has(controllers ? controllers : "CONTROLLER", bound->name))
		return;
	*GROW(b->listeners, b->n_listeners) = (struct old_listener){
		.name = xstrdup(bound->name),
		.protocol = old_protocol(b, bound->name),
		.port = bound->port,
		.host = xstrdup(strcmp(advertised->host, "0.0.0.0") != 0 &&
						!strchr(advertised->host, '$')
					? advertised->host
					: ""),
		.advertised_port = advertised->port ? advertised->port : bound->port};
}

static int number_in(const char *text /* or NULL */, int most, int otherwise)
{
	int64_t n;

	return text && str_to_int(text, &n) && n > 0 && n <= most ? (int)n : otherwise;
}

static bool looks_like_kafka_port(int port)
{
	return port % 10000 / 10 == KAFKA_USUAL_PORT / 10 && port % 10 > 0;
}

/* By the settings from before there were listeners; and the image may have listeners that the file does not show. */
static void add_listener_of_old_style(struct old_broker *b, const struct ids *asked)
{
	const struct container_spec *spec = &b->service->spec;
	const char *host = settings_get(&b->settings, "advertised.host.name", NULL);
	char *name = xstrdup("PLAINTEXT"), *known = xstrdup(host ? host : "");
	struct listener bound = {name, known, KAFKA_USUAL_PORT}, advertised = bound;

	bound.port = number_in(settings_get(&b->settings, "port", NULL), UINT16_MAX,
			       KAFKA_USUAL_PORT);
	advertised.port = number_in(settings_get(&b->settings, "advertised.port", NULL),
				    UINT16_MAX, bound.port);
	add_old_listener(b, &bound, &advertised);
	*known = '\0';
	for (size_t i = 0; i < spec->n_ports + asked->len; i++) {
		advertised.port = i < spec->n_ports ? spec->ports[i].container_port
						    : asked->id[i - spec->n_ports];
		if (advertised.port != bound.port &&
		    looks_like_kafka_port(advertised.port))
			add_old_listener(b, &advertised, &advertised);
	}
	FREE_TEXTS(name, known);
}

static void read_old_listeners(struct old_broker *b, const struct ids *asked)
{
	struct listeners bound = {0}, advertised = {0};

	parse_each_listener(settings_get(&b->settings, "listeners", NULL), &bound);
	parse_each_listener(settings_get(&b->settings, "advertised.listeners", NULL),
			    &advertised);
	for (const struct listener *l = bound.items; l && l < bound.items + bound.len;
	     l++) {
		const struct listener *its = listeners_find(&advertised, l->name);

		add_old_listener(b, l, its ? its : l);
	}
	for (size_t i = 0; i < advertised.len; i++)
		if (!listeners_find(&bound, advertised.items[i].name))
			add_old_listener(b, &advertised.items[i], &advertised.items[i]);
	if (b->n_listeners == 0)
		add_listener_of_old_style(b, asked);
	listeners_release(&bound);
	listeners_release(&advertised);
}

/* ---- topics ---- */

static bool is_made_of(const char *text, const char *marks)
{
	for (const char *p = text; *p; p++)
		if (!isalnum((unsigned char)*p) && !strchr(marks, *p))
			return false;
	return *text != '\0';
}

/* The texts go into a shell's script, so they are checked as Kafka checks them. */
static struct old_topic *add_old_topic(struct old_broker *b, const char *const part[3])
{
	struct old_topic *t;

	if (!part[0] || !is_made_of(part[0], "._-") || strlen(part[0]) > TOPIC_NAME_MAX ||
	    b->n_topics > OLD_TOPICS_MAX)
		return NULL;
	t = GROW(b->topics, b->n_topics);
	t->name = xstrdup(part[0]);
	t->partitions = number_in(part[1], INT32_MAX, -1);
	t->replicas = number_in(part[2], INT16_MAX, 1);
	return t;
}

static void old_topic_set(struct old_topic *t /* or NULL */, const char *key,
			  const char *value /* or NULL */)
{
	if (t && value && is_made_of(key, ".") && is_made_of(value, ",._-"))
		pair_list_set(&t->config, key, value);
}

/* "NAME:PARTITIONS:REPLICAS:POLICY,..." */
static void read_topics_variable(struct old_broker *b)
{
	const char *text = settings_get(&b->settings, "create.topics", NULL);
	const char *between = settings_get(&b->settings, "create.topics.separator", NULL);
	char *gaps = xasprintf(" \t\n\"'%s", between ? between : ",");

	for (char *p = gaps; *p; p++) /* as in $'\n' */
		if (isalnum((unsigned char)*p))
			*p = ' ';
	while (text && *(text += strspn(text, gaps))) {
		char *item = xstrndup(text, strcspn(text, gaps)), *rest = item;
		const char *part[4] = {0};

		text += strlen(item);
		for (size_t i = 0; i < ARRAY_LEN(part); i++)
			part[i] = strsep(&rest, ":");
		old_topic_set(add_old_topic(b, part), "cleanup.policy", part[3]);
		free(item);
	}
	free(gaps);
}

/* The call of kafka-topics that begins at word `at`. */
static void read_topics_call(struct old_broker *b, const struct text_list *words,
			     size_t at)
{
	static const char *const options[] = {"--topic", "--partitions",
					      "--replication-factor"};
	const char *part[3] = {0};
	struct old_topic *t;
	bool creates = false;
	size_t end = at + 1;

	for (; end < words->len && !kafka_tool_of(words->items[end]); end++) {
		creates |= strcmp(words->items[end], "--create") == 0;
		for (size_t k = 0; k < ARRAY_LEN(options) && end + 1 < words->len; k++)
			if (strcmp(words->items[end], options[k]) == 0)
				part[k] = words->items[end + 1];
	}
	t = creates ? add_old_topic(b, part) : NULL;
	for (size_t i = at + 1; i + 2 < end; i++)
		if (strcmp(words->items[i], "--config") == 0)
			old_topic_set(t, words->items[i + 1], words->items[i + 2]);
	b->has_own_script |= creates;
}

static void read_script_topics(struct old_broker *b, struct text_list *words)
{
	struct text_list scripts = {0};

	service_files_list(b->service, ".sh", &scripts);
	for (size_t i = 0; i < scripts.len; i++)
		if (path_below(scripts.items[i], "/docker-entrypoint-initdb.d"))
			b->has_own_script |= service_add_script_words(
				b->service, scripts.items[i], words);
	for (size_t i = 0; i < words->len; i++) {
		const char *tool = kafka_tool_of(words->items[i]);

		if (tool && strcmp(tool, "kafka-topics") == 0)
			read_topics_call(b, words, i);
		else if (tool)
			b->has_own_script |= word_list_has(
				"kafka-acls kafka-configs kafka-console-producer", tool);
	}
	text_list_release(&scripts);
}

/* ---- a broker ---- */

void old_broker_read(const struct service *s, enum old_kind kind, const struct ids *asked,
		     struct old_broker *out)
{
	struct text_list words = {0};

	*out = (struct old_broker){.service = s, .kind = kind};
	settings_read(s, &out->settings, NULL);
	service_script_words(s, &words);
	if (out->kind == OLD_REDPANDA)
		alias_redpanda_options(out, &words);
	read_assigned_settings(out);
	alias_variables(out);
	read_old_listeners(out, asked);
	out->jmx_port = number_in(settings_get(&out->settings, "jmx.port", NULL),
				  UINT16_MAX, 0);
	read_topics_variable(out);
	read_script_topics(out, &words);
	text_list_release(&words);
}

void old_broker_release(struct old_broker *b)
{
	for (size_t i = 0; i < b->n_listeners; i++)
		FREE_TEXTS(b->listeners[i].name, b->listeners[i].host);
	for (size_t i = 0; i < b->n_topics; i++) {
		free(b->topics[i].name);
		pair_list_release(&b->topics[i].config);
	}
	free(b->listeners);
	free(b->topics);
	settings_release(&b->settings);
}
