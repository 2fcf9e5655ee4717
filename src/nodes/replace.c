#include "nodes/replace.h"

#include "base/mem.h"
#include "base/str.h"
#include "compose/keys.h"
#include "compose/readers.h"
#include "model/kafka/image_maker.h"
#include "nodes/image_settings.h"
#include "nodes/listeners.h"
#include "nodes/node_set.h"
#include "nodes/replacing.h"

/* The last Kafka that speaks to clients from before 2.1, and the one of the shipped clusters. */
#define IMAGE_FOR_OLD "apache/kafka:3.9.1"
#define IMAGE_FOR_NEW "apache/kafka:4.3.1"

/* ---- the file as it is ---- */

static bool is_never_node(UNUSED const struct service *s)
{
	return false;
}

/* Mistakes are reported when the new tree is read, if they are still in it. */
static void read_old_services(struct replacing *x, const struct ynode *services)
{
	struct compose *c = x->reader->compose;
	struct diags ignored = DIAGS_INIT;
	struct compose_reader quiet = {
		.compose = c, .diags = &ignored, .is_node = is_never_node};

	yaml_foreach (e, services) {
		struct service *s = GROW(x->services, x->n_services);

		*s = (struct service){
			.name = xstrdup(e->key->text),
			.container = xasprintf("%s-%s-1", c->own_project, e->key->text),
			.at = e->key,
			.map = e->value};
		if (ynode_is_map(e->value))
			read_service(&quiet, s, e->value);
		s->is_off |= str_starts(s->name, "x-");
	}
	for (size_t i = 0; i < c->n_volumes; i++)
		c->volumes[i].is_used = false;
	diags_release(&ignored);
}

/* Without its env_file, the broker's settings would silently be others. */
static void check_env_file(struct replacing *x, const struct service *s)
{
	const struct ynode *files = ynode_get(s->map, "env_file");
	struct service scratch = {.name = xstrdup(s->name), .at = s->at, .map = s->map};

	if (files)
		read_env_file(x->reader, &scratch, files);
	service_release(&scratch);
}

static bool is_old_server(const struct service *s)
{
	return old_kind_of(s) != OLD_NONE;
}

static void find_old_brokers(struct replacing *x)
{
	struct compose all = {.services = x->services,
			      .n_services = x->n_services,
			      .image_env = x->reader->compose->image_env};
	struct compose_reader old = {.compose = &all, .is_node = is_old_server};
	struct text_list helpers = {0};

	nodes_add_image_settings(&old);
	kafka_find_helpers(&all, &helpers);
	for (size_t i = 0; i < x->n_services; i++) {
		const struct service *s = &x->services[i];
		enum old_kind kind = s->is_off || text_list_has(&helpers, s->name)
					     ? OLD_NONE
					     : old_kind_of(s);

		if (kind == OLD_CONTROLLER) {
			text_list_add(&x->removed, s->name);
		} else if (kind != OLD_NONE && kind != OLD_ZOOKEEPER) {
			check_env_file(x, s);
			old_broker_read(s, GROW(x->brokers, x->n_brokers));
		}
	}
	text_list_release(&helpers);
}

/* Nothing but the name of its image, such as "acme/kafka", says that it is a broker. */
static bool is_broker_by_name_only(const struct old_broker *b)
{
	static const char *const keys[] = {"listeners", "advertised.listeners",
					   "advertised.host.name", "broker.id"};

	for (size_t i = 0; i < ARRAY_LEN(keys); i++)
		if (settings_find(&b->settings, keys[i]))
			return false;
	return b->kind == OLD_UNKNOWN;
}

/* Beside a certain broker such a service is an application. Of several, one that depends on nothing is the broker. */
static void drop_doubtful_brokers(struct replacing *x)
{
	bool has_certain = false, has_first = false;
	size_t kept = 0;

	for (size_t i = 0; i < x->n_brokers; i++) {
		has_certain |= !is_broker_by_name_only(&x->brokers[i]);
		has_first |= x->brokers[i].service->n_depends == 0;
	}
	for (size_t i = 0; i < x->n_brokers; i++) {
		struct old_broker *b = &x->brokers[i];

		if (is_broker_by_name_only(b) &&
		    (has_certain || (has_first && b->service->n_depends > 0)))
			old_broker_release(b);
		else
			x->brokers[kept++] = *b;
	}
	x->n_brokers = kept;
}

static void refuse_several_clusters(struct replacing *x)
{
	for (size_t i = 1; i < x->n_brokers; i++)
		if (old_brokers_are_apart(&x->brokers[0], &x->brokers[i])) {
			diags_report(
				x->reader->diags, CODE_NOT_REPLACEABLE,
				x->brokers[i].service->at,
				"services '%s' and '%s' are brokers of two clusters, and kchaos tests one: give the other a profile, or remove it",
				x->brokers[0].service->name, x->brokers[i].service->name);
			return;
		}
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

/* ---- ZooKeeper ---- */

static bool is_zookeeper_of(const struct old_broker *b, const struct service *s)
{
	const char *list = settings_get(&b->settings, "zookeeper.connect", NULL);
	bool found = false;
	char *item;

	while (list && (item = names_next(&list))) {
		item[strcspn(item, ":/")] = '\0';
		found |= service_has_name(s, item);
		free(item);
	}
	return found;
}

static bool is_named_as_zookeeper(const struct replacing *x, const struct service *s)
{
	for (size_t i = 0; i < x->n_brokers; i++)
		if (is_zookeeper_of(&x->brokers[i], s))
			return !s->is_off && !replacing_broker(x, s->name);
	return false;
}

/* A ZooKeeper that no broker names is another's, unless the brokers' settings do not show theirs. */
static bool is_old_zookeeper(const struct replacing *x, const struct service *s)
{
	const char *others = service_env(s, "ZOO_SERVERS", NULL);
	bool is_any_named = false;

	if (is_named_as_zookeeper(x, s))
		return true;
	if (s->is_off || old_kind_of(s) != OLD_ZOOKEEPER)
		return false;
	others = others ? others : service_env(s, "ZOOKEEPER_SERVERS", NULL);
	for (size_t i = 0; i < x->n_services; i++) {
		if (!is_named_as_zookeeper(x, &x->services[i]))
			continue;
		is_any_named = true;
		if (others && strstr(others, x->services[i].name))
			return true; /* of the same ensemble */
	}
	return !is_any_named;
}

/* "apachepinot/pinot" has "pinot"; "brainstorm" has not "storm". */
static bool image_has_word(const char *image, const char *word)
{
	for (const char *at = image; at && (at = strstr(at, word)); at++)
		if ((at == image || strchr("/-_", at[-1])) &&
		    strchr("/-_:@", at[strlen(word)]))
			return true;
	return false;
}

/* Servers that keep their own data in ZooKeeper. */
static bool zookeeper_has_other_users(const struct replacing *x)
{
	static const char *const users[] = {"clickhouse", "druid", "hbase", "nifi",
					    "pinot",      "solr",  "storm"};

	for (const struct service *s = x->services; s && s < x->services + x->n_services;
	     s++)
		for (size_t k = 0; k < ARRAY_LEN(users); k++)
			if (!s->is_off && image_has_word(s->spec.image, users[k]))
				return true;
	return false;
}

static void remove_zookeeper(struct replacing *x)
{
	for (size_t i = 0; i < x->n_brokers; i++)
		x->has_lost_zookeeper |= x->brokers[i].kind == OLD_ALL_IN_ONE;
	if (zookeeper_has_other_users(x))
		return;
	for (const struct service *s = x->services; s && s < x->services + x->n_services;
	     s++) {
		if (!is_old_zookeeper(x, s))
			continue;
		x->has_lost_zookeeper = true;
		text_list_add(&x->removed, s->name);
		text_list_add_once(&x->zookeeper_names, s->name);
		text_list_add_once(&x->zookeeper_names, s->own_name);
		text_list_add_once(&x->zookeeper_names, s->spec.hostname);
	}
}

/* ---- names and image of the nodes ---- */

static bool is_name_taken(const struct replacing *x, const char *name)
{
	for (size_t i = 0; i < x->n_services; i++)
		if (service_has_name(&x->services[i], name))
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
	int version = image_kafka_version(old);

	if (image_maker_of(given) == &maker_apache)
		return given;
	if (image_maker_of(old) == &maker_apache && version >= 309)
		return old;
	if (b->kind != OLD_KRAFT || !image_maker_of(old))
		return IMAGE_FOR_OLD;
	return version == 0 || version >= 400 ? IMAGE_FOR_NEW : IMAGE_FOR_OLD;
}

/* ---- the new tree ---- */

static void write_services(struct replacing *x)
{
	struct ynode *root = x->reader->compose->doc.root;

	x->tree = replacing_copy(x, NULL, YNODE_MAP);
	replace_add_nodes(x);
	for (size_t i = 0; i < x->n_brokers; i++)
		replace_add_bootstrap(x, &x->brokers[i]);
	for (const struct service *s = x->services; s && s < x->services + x->n_services;
	     s++)
		if (text_list_has(&x->removed, s->name))
			replacement_add(x->done, REPLACED_REMOVED, s->name, NULL, NULL);
		else if (!replacing_broker(x, s->name) && !str_starts(s->name, "x-"))
			replace_add_client(x, s);
	ynode_put(root, ynode_key(root, "services"), x->tree);
}

static void replace_old_brokers(struct replacing *x)
{
	x->place = x->brokers[0].service->at;
	refuse_several_clusters(x);
	for (size_t i = 0; i < x->n_brokers; i++)
		refuse_shared_network(x, x->brokers[i].service);
	replace_find_entrances(x);
	remove_zookeeper(x);
	name_nodes(x);
	x->image = xstrdup(choose_image(x));
	x->done->nodes = x->plan->nodes;
	/* Also after a refusal: the old brokers would only add that they are no KRaft nodes. */
	write_services(x);
}

static void refuse_without_broker(struct replacing *x, const struct ynode *at)
{
	for (const struct service *s = x->services; s && s < x->services + x->n_services;
	     s++) {
		const struct yentry *profile = ynode_first(ynode_get(s->map, "profiles"));

		if (!profile || !image_is_of_kafka(s->spec.image) ||
		    old_kind_of(s) == OLD_NONE)
			continue;
		diags_report(
			x->reader->diags, CODE_NOT_REPLACEABLE, profile->value,
			"the broker '%s' runs only with a profile: add '--profile %s'",
			s->name, profile->value->text);
		return;
	}
	diags_report(
		x->reader->diags, CODE_NOT_REPLACEABLE, at,
		"no service runs a Kafka broker that could be replaced: none has the image or the listeners of one");
}

static void replacing_release(struct replacing *x)
{
	for (size_t i = 0; i < x->n_entrances; i++)
		FREE_TEXTS(x->entrances[i].name, x->entrances[i].host_name);
	for (size_t i = 0; i < x->n_brokers; i++)
		old_broker_release(&x->brokers[i]);
	for (size_t i = 0; i < x->n_services; i++)
		service_release(&x->services[i]);
	free(x->brokers);
	free(x->services);
	free(x->image);
	text_list_release(&x->removed);
	text_list_release(&x->zookeeper_names);
	text_list_release(&x->node_names);
}

void replace_kafka(struct compose_reader *r, const struct compose_opts *opts)
{
	enum { SERVICES_MOST = 200 }; /* more are refused when they are read */
	struct compose *c = r->compose;
	const struct ynode *services = ynode_get(c->doc.root, "services");
	struct replacing x = {
		.reader = r, .plan = opts->replace, .done = &c->topology.replacement};

	if (!x.plan || x.plan->nodes == 0 || !ynode_is_map(services) ||
	    services->len > SERVICES_MOST)
		return;
	read_old_services(&x, services);
	find_old_brokers(&x);
	drop_doubtful_brokers(&x);
	if (x.n_brokers > 0)
		replace_old_brokers(&x);
	else
		refuse_without_broker(&x, ynode_key(c->doc.root, "services"));
	replacing_release(&x);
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
		if (!s->is_kafka && is_setup_service(s))
			replacement_add(&c->topology.replacement, REPLACED_SETUP, s->name,
					NULL, NULL);
}
