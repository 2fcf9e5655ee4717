#include "compose/nodes/replace.h"

#include "base/label_names.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/choice.h"
#include "compose/nodes/listeners.h"
#include "compose/nodes/replacing.h"
#include "compose/readers.h"
#include "model/kafka/image_maker.h"

/* The last Kafka that speaks to clients from before 2.1, and the one of the shipped clusters. */
#define IMAGE_FOR_OLD "apache/kafka:3.9.1"
#define IMAGE_FOR_NEW NEWEST_KAFKA_IMAGE

/* ---- brokers that cannot be replaced ---- */

/* Without its env_file, the broker's settings would silently be others. */
static void check_env_file(struct replacing *x, const struct service *s)
{
	const struct ynode *files = ynode_get(s->map, "env_file");
	struct service scratch = {.name = xstrdup(s->name), .at = s->at, .map = s->map};

	if (files)
		read_env_file(x->reader, &scratch, files);
	service_release(&scratch);
}

static void refuse_shared_network(struct replacing *x, const struct service *s)
{
	if (s->spec.network_mode && !service_is_on_host(s))
		diags_report(
			x->reader->diags, CODE_NOT_REPLACEABLE,
			ynode_get(s->map, "network_mode"),
			"service '%s' has 'network_mode: %s', where several nodes cannot reach each other: put it into a network",
			s->name, s->spec.network_mode);
}

/* Of listeners, names and ports are enough: a host such as $(hostname -i) is the container's own. */
static bool setting_is_unknown(const struct kafka_setting *s)
{
	struct listeners l = {0};
	bool is = s->is_computed &&
		  !(str_ends(s->key, "listeners") && listeners_parse(s->value, &l));

	for (size_t i = 0; i < l.len; i++)
		is |= strchr(l.items[i].name, '$') != NULL;
	listeners_release(&l);
	return is;
}

static void refuse_computed_settings(struct replacing *x, const struct old_broker *b)
{
	for (size_t i = 0; i < b->settings.len; i++) {
		const struct kafka_setting *s = &b->settings.items[i];

		if (setting_is_unknown(s) &&
		    (replace_carries_setting(s->key) || strstr(s->key, "listener") ||
		     str_starts(s->key, "ssl.") || str_starts(s->key, "sasl.")))
			diags_report(
				x->reader->diags, CODE_NOT_REPLACEABLE, s->at,
				"the command of service '%s' takes '%s' from a variable or a program whose value the file does not show: set the variable under 'environment', or write the value here",
				b->service->name, s->key);
	}
}

static void check_old_broker(struct replacing *x, const struct old_broker *b)
{
	check_env_file(x, b->service);
	refuse_shared_network(x, b->service);
	refuse_computed_settings(x, b);
	if (b->n_topics > OLD_TOPICS_MAX)
		diags_report(
			x->reader->diags, CODE_TOO_LARGE, b->service->at,
			"service '%s' creates more than the %d topics that kchaos carries over: create them in a set-up service",
			b->service->name, OLD_TOPICS_MAX);
}

/* ---- names and image of the nodes ---- */

static bool is_name_taken(const struct replacing *x, const char *name)
{
	for (size_t i = 0; i < x->survey->len; i++)
		if (service_has_name(&x->survey->services[i], name))
			return true;
	for (size_t i = 0; i < x->n_brokers; i++)
		for (size_t k = 0; k < x->brokers[i].n_listeners; k++)
			if (strcmp(x->brokers[i].listeners[k].host, name) == 0)
				return true;
	return false;
}

static void name_nodes(struct replacing *x)
{
	struct strbuf stem = STRBUF_INIT;

	strbuf_addstr(&stem, "kafka");
	while (x->node_names.len < (size_t)x->plan->nodes) {
		char *name = xasprintf("%s%zu", strbuf_text(&stem),
				       x->node_names.len + 1);

		text_list_take(&x->node_names, name);
		if (is_name_taken(x, name)) {
			text_list_release(&x->node_names);
			strbuf_addstr(&stem, "-node");
		}
	}
	strbuf_release(&stem);
}

/* Images of other makers that --image names are put in later, with their translation. */
static const char *choose_image(const struct replacing *x)
{
	const struct old_broker *b = &x->brokers[0];
	const char *old = b->service->spec.image, *given = x->reader->image;
	int major = image_kafka_major(old);

	if (image_maker_of(given) == &maker_apache)
		return given;
	if (image_maker_of(old) == &maker_apache && image_kafka_version(old) >= 309)
		return old;
	if (b->kind != OLD_KRAFT || !image_maker_of(old))
		return IMAGE_FOR_OLD;
	return major == 0 || major >= 4 ? IMAGE_FOR_NEW : IMAGE_FOR_OLD;
}

/* ---- the new tree ---- */

/* A label tells all later steps, and commands that see only the containers, that it is no node. */
static void exclude_service(struct replacing *x, const struct service *s)
{
	struct ynode *service = replacing_copy(x, ynode_get(x->tree, s->name), YNODE_MAP);

	replacing_set_pair(x, service, "labels", LABEL_NODE, "false");
	ynode_put(x->tree, s->at, service);
}

static void write_services(struct replacing *x)
{
	x->tree = replacing_copy(x, NULL, YNODE_MAP);
	replace_add_nodes(x);
	for (size_t i = 0; i < x->n_brokers; i++)
		replace_add_bootstrap(x, &x->brokers[i]);
	survey_foreach (it, x->survey) {
		const char *name = it->service->name;

		if (text_list_has(&x->removed, name))
			replacement_add(x->done, REPLACED_REMOVED, name, NULL, NULL);
		else if (!replacing_broker(x, name) && !str_starts(name, "x-"))
			replace_add_client(x, it->service);
	}
}

static void replace_old_brokers(struct replacing *x)
{
	x->place = x->brokers[0].service->at;
	x->forwarded = xcalloc(x->n_brokers, sizeof(*x->forwarded));
	for (size_t i = 0; i < x->n_brokers; i++)
		check_old_broker(x, &x->brokers[i]);
	replace_find_entrances(x);
	name_nodes(x);
	x->image = xstrdup(choose_image(x));
	replace_find_movable(x);
	replace_decide_on_zookeeper(x);
	x->done->nodes = x->plan->nodes;
	/* Also after a refusal: the old brokers would only add that they are no KRaft nodes. */
	write_services(x);
}

static void sort_servers(struct replacing *x)
{
	survey_foreach (it, x->survey) {
		if (!it->server.service)
			continue;
		if (!server_is_chosen(x->survey, x->plan->kafka, it))
			replacement_add(x->done, REPLACED_OTHER_KAFKA, it->service->name,
					NULL, NULL);
		else if (it->kind == OLD_CONTROLLER)
			text_list_add(&x->removed, it->service->name);
		else
			*GROW(x->brokers, x->n_brokers) = it->server;
	}
}

struct replacing *replace_begin(struct compose_reader *r, const struct survey *s,
				const struct replace_plan *plan)
{
	struct ynode *root = r->compose->doc.root;
	struct replacing *x = xcalloc(1, sizeof(*x));

	*x = (struct replacing){.reader = r,
				.plan = plan,
				.survey = s,
				.place = ynode_key(root, "services"),
				.done = &r->compose->topology.replacement};
	sort_servers(x);
	if (plan->nodes && x->n_brokers)
		replace_old_brokers(x);
	else
		x->tree = replacing_copy(x, ynode_get(root, "services"), YNODE_MAP);
	survey_foreach (it, s)
		if (replacement_has(x->done, REPLACED_OTHER_KAFKA, it->service->name))
			exclude_service(x, it->service);
	ynode_put(root, ynode_key(root, "services"), x->tree);
	return x;
}

void replace_end(struct replacing *x)
{
	if (x->forwarded)
		replace_check_result(x);
	for (size_t i = 0; i < x->n_entrances; i++)
		FREE_TEXTS(x->entrances[i].name, x->entrances[i].host_name);
	for (size_t i = 0; x->forwarded && i < x->n_brokers; i++)
		ids_release(&x->forwarded[i]);
	free(x->forwarded);
	free(x->brokers);
	free(x->image);
	text_list_release(&x->removed);
	text_list_release(&x->movable);
	text_list_release(&x->zookeeper_names);
	ids_release(&x->zookeeper_ports);
	text_list_release(&x->node_names);
	free(x);
}

static bool is_setup_service(const struct service *s)
{
	struct text_list words = {0};
	bool is;

	service_script_words(s, &words);
	is = text_list_has(&words, "--create") || words_follow(&words, "topic", "create");
	is = is && !words_follow(&words, "sleep", "infinity") &&
	     !words_follow(&words, "tail", "-f") && !words_follow(&words, "tail", "-F");
	text_list_release(&words);
	return is;
}

void replace_note_setup(struct compose *c)
{
	for (const struct service *s = c->services; s && s < c->services + c->n_services;
	     s++)
		if (!s->is_kafka && !service_is_excluded(s) && is_setup_service(s))
			replacement_add(&c->topology.replacement, REPLACED_SETUP, s->name,
					NULL, NULL);
}
