#include "compose/nodes/old_kafka.h"

#include "base/file.h"
#include "base/label_names.h"
#include "base/lists.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/nodes/listeners.h"
#include "compose/nodes/settings_file.h"
#include "compose/service_files.h"
#include "model/kafka/image_maker.h"

enum { SCRIPTS_MAX = 20 };

/* ---- what a service runs ---- */

static void add_script_words(const char *text, struct text_list *out)
{
	static const char gaps[] = " \t\r\n;|&()<>\"'`=\\";

	while (*(text += strspn(text, gaps))) {
		size_t n = strcspn(text, *text == '#' ? "\n" : gaps);

		if (*text != '#')
			text_list_take(out, xstrndup(text, n));
		text += n;
	}
}

/* A relative path is looked for among all that is mounted, since the image's folder is not known. */
bool service_add_script_words(const struct service *s, const char *word,
			      struct text_list *out)
{
	SCOPED(text_list_release) struct text_list paths = {0};
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	struct err ignored = {0}; /* it is one of the image */
	bool found = false;

	if (*word == '/')
		text_list_add(&paths, word);
	else if (str_ends(word, ".sh"))
		service_files_list(s, path_last(word), &paths);
	if (paths.len > 0 && service_has_file(s, paths.items[0]))
		found = service_file_read(s, paths.items[0], &text, &ignored) == 0;
	if (found && (str_ends(word, ".sh") || str_starts(strbuf_text(&text), "#!")))
		add_script_words(strbuf_text(&text), out);
	return found;
}

static void add_command_words(const struct service *s, struct text_list *out)
{
	const struct text_list *parts[] = {&s->spec.entrypoint, &s->spec.cmd};
	size_t first = out->len;

	for (size_t i = 0; i < ARRAY_LEN(parts); i++)
		for (size_t k = 0; k < parts[i]->len; k++)
			add_script_words(parts[i]->items[k], out);
	for (size_t i = first, read = 0; i < out->len && read < SCRIPTS_MAX; i++)
		if (!kafka_tool_of(out->items[i]))
			read += service_add_script_words(s, out->items[i], out);
}

void service_script_words(const struct service *s, struct text_list *out)
{
	add_command_words(s, out);
	for (size_t i = 0; i < s->spec.health.test.len; i++)
		add_script_words(s->spec.health.test.items[i], out);
}

const char *kafka_tool_of(const char *word)
{
	static const char *const tools[] = {"kafka-acls",
					    "kafka-broker-api-versions",
					    "kafka-cluster",
					    "kafka-configs",
					    "kafka-console-consumer",
					    "kafka-console-producer",
					    "kafka-consumer-groups",
					    "kafka-consumer-perf-test",
					    "kafka-delete-records",
					    "kafka-get-offsets",
					    "kafka-leader-election",
					    "kafka-log-dirs",
					    "kafka-metadata-quorum",
					    "kafka-reassign-partitions",
					    "kafka-producer-perf-test",
					    "kafka-topics",
					    "kafka-verifiable-consumer",
					    "kafka-verifiable-producer"};
	const char *name = path_last(word);

	for (size_t i = 0; i < ARRAY_LEN(tools); i++)
		if (str_starts(name, tools[i]) &&
		    (!name[strlen(tools[i])] ||
		     strcmp(name + strlen(tools[i]), ".sh") == 0))
			return tools[i];
	return NULL;
}

bool words_follow(const struct text_list *words, const char *first, const char *second)
{
	for (size_t i = 1; i < words->len; i++)
		if (strcmp(path_last(words->items[i - 1]), first) == 0 &&
		    strcmp(words->items[i], second) == 0)
			return true;
	return false;
}

bool tool_needs_zookeeper(const struct text_list *words)
{
	return text_list_has(words, "--authorizer-properties") ||
	       (words_mention(words, "--zookeeper") && text_list_has(words, "--alter") &&
		text_list_has(words, "--config"));
}

/* ---- which kind of server ---- */

static bool image_is_one_of(const char *image, const char *const *names)
{
	while (*names && !image_is(image, *names))
		names++;
	return *names != NULL;
}

static const char *const all_in_one_images[] = {
	"spotify/kafka",   "spotify/kafkaproxy", "fast-data-dev",          "lensesio/box",
	"kafka-zookeeper", "zookeeper-kafka",    "obsidiandynamics/kafka", NULL};

bool image_is_of_kafka(const char *image)
{
	static const char *const names[] = {"kafka",        "confluent-local",
					    "kafka-kraft",  "cp-enterprise-kafka",
					    "kafka-native", NULL};

	return image_maker_of(image) || image_is_one_of(image, names) ||
	       image_is_one_of(image, all_in_one_images);
}

static bool words_start_broker(const struct text_list *words)
{
	static const char *const starts[] = {
		"kafka-server-start", "start-kafka", "docker/run", "docker/launch",
		"kafka/run.sh",       "kafka.Kafka", "supervisord"};

	for (size_t i = 0; i < ARRAY_LEN(starts); i++)
		if (words_mention(words, starts[i]))
			return true;
	return words->len == 1 && word_list_has("start /run.sh", words->items[0]);
}

static bool service_publishes(const struct service *s, int port)
{
	for (size_t i = 0; i < s->spec.n_ports; i++)
		if (s->spec.ports[i].container_port == port)
			return true;
	return false;
}

/* Applications share a broker's variables by anchors and files; they do not have its name or its port. */
static bool listens_as_itself(const struct service *s, const struct settings *all)
{
	const char *const keys[] = {"advertised.listeners", "listeners"};
	const char *host = settings_get(all, "advertised.host.name", NULL);
	bool found = host && (service_has_name(s, host) ||
			      service_publishes(s, KAFKA_USUAL_PORT));

	for (size_t k = 0; k < ARRAY_LEN(keys); k++) {
		const char *text = settings_get(all, keys[k], NULL);
		SCOPED(listeners_release) struct listeners l = {0};

		(void)listeners_parse(text ? text : "", &l); /* those before a mistake */
		for (size_t i = 0; i < l.len; i++)
			found |= service_has_name(s, l.items[i].host) ||
				 service_publishes(s, l.items[i].port);
	}
	return found;
}

static bool runs_broker(const struct service *s, const struct settings *all,
			const struct text_list *words)
{
	bool has_role = settings_find(all, "zookeeper.connect") ||
			settings_find(all, "process.roles");

	if (image_is_of_kafka(s->spec.image) &&
	    (!service_has_command(s) || words_start_broker(words)))
		return true;
	if (start_command_is_client(s))
		return false;
	return words_mention(words, "kafka-server-start") || listens_as_itself(s, all) ||
	       (has_role && !service_has_command(s) &&
		(settings_find(all, "node.id") ||
		 service_publishes(s, KAFKA_USUAL_PORT) ||
		 word_list_has("kafka broker", s->name)));
}

static bool runs_redpanda(const struct service *s, const struct text_list *words)
{
	return image_is(s->spec.image, "redpanda") &&
	       (words->len == 0 || strcmp(words->items[0], "start") == 0 ||
		words_follow(words, "redpanda", "start"));
}

static bool runs_zookeeper(const struct service *s, const struct text_list *words)
{
	static const char *const names[] = {"zookeeper", "cp-zookeeper", NULL};

	return words_mention(words, "zookeeper-server-start") ||
	       (image_is_one_of(s->spec.image, names) && !words_mention(words, "zkCli") &&
		!words_mention(words, "zookeeper-shell"));
}

static enum old_kind kind_of_broker(const struct service *s, const struct settings *all,
				    const struct text_list *words)
{
	const char *roles = settings_get(all, "process.roles", NULL);
	const struct image_maker *maker = image_maker_of(s->spec.image);

	if (roles)
		return names_has(roles, "broker") ? OLD_KRAFT : OLD_CONTROLLER;
	if (image_is_one_of(s->spec.image, all_in_one_images) ||
	    words_mention(words, "zookeeper-server-start"))
		return OLD_ALL_IN_ONE;
	if (settings_find(all, "zookeeper.connect") ||
	    service_env(s, "ZOOKEEPER_CONNECT", NULL))
		return OLD_WITH_ZOOKEEPER;
	return maker == &maker_apache || maker == &maker_native ? OLD_KRAFT : OLD_UNKNOWN;
}

bool service_is_excluded(const struct service *s)
{
	return pair_list_carries(&s->spec.labels, LABEL_NODE "=false");
}

enum old_kind old_kind_of(const struct service *s)
{
	enum old_kind kind = OLD_NONE;
	SCOPED(text_list_release) struct text_list words = {0};
	SCOPED(settings_release) struct settings all = {0};

	settings_read(s, &all, NULL);
	add_command_words(s, &words);
	if (runs_redpanda(s, &words))
		kind = OLD_REDPANDA;
	else if (runs_zookeeper(s, &words) &&
		 !words_mention(&words, "kafka-server-start"))
		kind = OLD_ZOOKEEPER;
	else if (runs_broker(s, &all, &words))
		kind = kind_of_broker(s, &all, &words);
	return kind;
}
