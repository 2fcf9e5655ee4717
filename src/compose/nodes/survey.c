#include "compose/nodes/survey.h"

#include "base/mem.h"
#include "base/str.h"
#include "compose/keys.h"
#include "compose/nodes/image_settings.h"
#include "compose/nodes/mentions.h"
#include "compose/nodes/node_set.h"

/* ---- the services ---- */

static bool is_never_node(UNUSED const struct service *s)
{
	return false;
}

static bool is_old_server(const struct service *s)
{
	return old_kind_of(s) != OLD_NONE;
}

/* Mistakes are reported when the model is made, if they are still in it. `helpers`: see kafka_find_helpers(). */
static void survey_read_services(struct compose *c, const struct ynode *services,
				 struct survey *out, struct text_list *helpers)
{
	struct diags ignored = DIAGS_INIT;
	struct compose_reader quiet = {
		.compose = c, .diags = &ignored, .is_node = is_never_node};
	struct compose all = {.image_env = c->image_env};

	yaml_foreach (e, services) {
		struct service *s = GROW(all.services, all.n_services);

		*s = (struct service){
			.name = xstrdup(e->key->text),
			.container = xasprintf("%s-%s-1", c->own_project, e->key->text),
			.at = e->key,
			.map = e->value};
		if (ynode_is_map(e->value))
			read_service(&quiet, s, e->value);
		s->is_off |= str_starts(s->name, "x-") || s->replicas == NO_REPLICAS;
	}
	diags_release(&ignored);
	nodes_add_image_settings(
		&(struct compose_reader){.compose = &all, .is_node = is_old_server});
	kafka_find_helpers(&all, helpers);
	out->services = all.services;
	out->len = all.n_services;
}

bool surveyed_is_broker(const struct surveyed *it)
{
	return it->server.service && it->kind != OLD_CONTROLLER;
}

size_t survey_count_brokers(const struct survey *s)
{
	size_t n = 0;

	survey_foreach (it, s)
		n += surveyed_is_broker(it);
	return n;
}

static void survey_read_server(const struct survey *s, struct surveyed *it)
{
	struct ids asked = {0};

	survey_foreach (other, s)
		if (it->kind == OLD_UNKNOWN && other->kind == OLD_NONE)
			(void)text_names_service(other->text, it->service, &asked);
	old_broker_read(it->service, it->kind, &asked, &it->server);
	ids_release(&asked);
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
static void drop_doubtful_brokers(struct survey *s, const char *named)
{
	bool has_certain = *named != '\0', has_first = false;

	survey_foreach (it, s) {
		has_certain |= surveyed_is_broker(it) &&
			       !is_broker_by_name_only(&it->server);
		has_first |= surveyed_is_broker(it) && it->service->n_depends == 0;
	}
	for (struct surveyed *it = s->at; it < s->at + s->len; it++) {
		if (!is_broker_by_name_only(&it->server) ||
		    names_has(named, it->service->name) ||
		    !(has_certain || (has_first && it->service->n_depends > 0)))
			continue;
		old_broker_release(&it->server);
		it->server = (struct old_broker){0};
		it->kind = OLD_NONE;
	}
}

/* ---- clusters ---- */

static const char *server_setting(const struct old_broker *b, const char *key)
{
	const char *value = settings_get(&b->settings, key, NULL);

	return value ? value : "";
}

bool server_names(const struct old_broker *b, const char *key, const struct service *s)
{
	struct text_list names = {0};
	bool found = false;

	if (b->service)
		service_names_for(b->service, s, &names);
	for (size_t i = 0; i < names.len; i++)
		found |= text_names_host(server_setting(b, key), names.items[i], NULL);
	text_list_release(&names);
	return found;
}

/* Each container has its own loopback address, unless it is in the network of the host. */
static bool servers_share_address(const struct old_broker *a, const struct old_broker *b,
				  const char *key)
{
	const char *list = server_setting(a, key);
	bool found = false;
	char *item;

	while ((item = names_next(&list))) {
		found |= names_has(server_setting(b, key), item) &&
			 (service_is_on_host(a->service) ||
			  !(strstr(item, "localhost:") || strstr(item, "127.0.0.1:") ||
			    strstr(item, "0.0.0.0:") || strstr(item, "@:")));
		free(item);
	}
	return found;
}

/* The first server of the ensemble that the broker uses; NULL: it is not in the file. */
static const struct surveyed *ensemble_of(const struct survey *s,
					  const struct old_broker *b)
{
	survey_foreach (it, s)
		if (it->kind == OLD_ZOOKEEPER &&
		    server_names(b, "zookeeper.connect", it->service))
			return it->group;
	return NULL;
}

/* The folder in ZooKeeper: "east" of "zoo:2181/east". */
static const char *zookeeper_root(const struct old_broker *b)
{
	const char *slash = strchr(server_setting(b, "zookeeper.connect"), '/');

	return slash ? slash + 1 : "";
}

/* In the value of --seeds, or in the lines behind "seed_servers". */
static bool redpanda_has_seed(const struct surveyed *it, const struct service *seed)
{
	enum { SEED_LIST_BYTES = 300 };
	bool found = false;

	for (const char *at = it->text; !found && (at = strstr(at, "seed")); at++) {
		const char *value = at + strcspn(at, " =");
		char *list;

		value += strspn(value, " =");
		list = xstrndup(value, str_starts(at, "seed_servers")
					       ? SEED_LIST_BYTES
					       : strcspn(value, " \n"));
		found = text_names_service(list, seed, NULL);
		free(list);
	}
	return found;
}

/* Do the settings of `a` show that it is in one cluster with `b`? */
static bool server_joins(const struct survey *s, const struct surveyed *a,
			 const struct surveyed *b)
{
	static const char *const lists[] = {"controller.quorum.voters",
					    "controller.quorum.bootstrap.servers",
					    "zookeeper.connect"};
	const struct surveyed *mine, *its;

	if (a->kind == OLD_REDPANDA || b->kind == OLD_REDPANDA)
		return a->kind == b->kind && redpanda_has_seed(a, b->service);
	if (strcmp(zookeeper_root(&a->server), zookeeper_root(&b->server)) != 0)
		return false;
	mine = a->kind == OLD_WITH_ZOOKEEPER ? ensemble_of(s, &a->server) : NULL;
	its = mine ? ensemble_of(s, &b->server) : NULL;
	if (its)
		return mine == its;
	for (size_t i = 0; i < ARRAY_LEN(lists); i++)
		if (server_names(&a->server, lists[i], b->service) ||
		    servers_share_address(&a->server, &b->server, lists[i]))
			return true;
	return false;
}

/* An image or a start script may find the cluster by itself. */
static bool server_hides_cluster(const struct surveyed *it)
{
	const struct old_broker *b = &it->server;

	if (it->kind == OLD_KRAFT || it->kind == OLD_CONTROLLER)
		return settings_find(&b->settings, "process.roles") &&
		       !*server_setting(b, "controller.quorum.voters") &&
		       !*server_setting(b, "controller.quorum.bootstrap.servers");
	return it->kind == OLD_UNKNOWN || (it->kind == OLD_WITH_ZOOKEEPER &&
					   !*server_setting(b, "zookeeper.connect"));
}

static bool servers_share_id(const struct old_broker *a, const struct old_broker *b)
{
	const char *key = settings_find(&a->settings, "node.id") ? "node.id"
								 : "broker.id";

	return *server_setting(a, key) &&
	       strcmp(server_setting(a, key), server_setting(b, key)) == 0;
}

static void survey_join(struct survey *s, const struct surveyed *a,
			const struct surveyed *b)
{
	const struct surveyed *first = a->group < b->group ? a->group : b->group;
	const struct surveyed *second = a->group < b->group ? b->group : a->group;

	for (size_t i = 0; i < s->len; i++)
		if (s->at[i].group == second)
			s->at[i].group = first;
}

/* Without a port, "zookeeper" may be any word. */
static bool zookeeper_has_peer(const struct surveyed *it, const struct service *peer)
{
	struct ids ports = {0};
	bool has = text_names_service(it->text, peer, &ports) && ports.len;

	ids_release(&ports);
	return has;
}

static void survey_find_ensembles(struct survey *s)
{
	for (struct surveyed *it = s->at; it < s->at + s->len; it++)
		for (size_t k = 0;
		     k < s->len && it->kind == OLD_NONE && !it->service->is_off; k++)
			if (server_names(&s->at[k].server, "zookeeper.connect",
					 it->service))
				it->kind = OLD_ZOOKEEPER;
	survey_foreach (a, s)
		for (size_t k = 0; k < s->len && a->kind == OLD_ZOOKEEPER; k++)
			if (s->at[k].kind == OLD_ZOOKEEPER &&
			    zookeeper_has_peer(a, s->at[k].service))
				survey_join(s, a, &s->at[k]);
}

static void survey_find_clusters(struct survey *s)
{
	survey_foreach (a, s)
		for (const struct surveyed *b = s->at;
		     a->server.service && b < s->at + s->len; b++)
			if (b->server.service && a->group != b->group &&
			    server_joins(s, a, b))
				survey_join(s, a, b);
}

/* Without the user's word, a server whose cluster is not shown counts to that of the first other one. */
static void survey_guess_cluster(struct survey *s, const struct surveyed *it)
{
	const struct surveyed *first = NULL;

	survey_foreach (other, s) {
		if (other == it || !other->server.service || other->kind == OLD_REDPANDA)
			continue;
		if (other->group == it->group ||
		    servers_share_id(&it->server, &other->server))
			return;
		first = first ? first : other;
	}
	if (first)
		survey_join(s, it, first);
}

void survey_read(struct compose *c, const struct ynode *services, const char *named,
		 struct survey *out)
{
	struct text_list helpers = {0};

	named = named ? named : "";
	survey_read_services(c, services, out, &helpers);
	out->at = xcalloc(out->len + 1, sizeof(*out->at));
	for (size_t i = 0; i < out->len; i++) {
		const struct service *s = &out->services[i];
		struct surveyed *it = &out->at[i];

		*it = (struct surveyed){.service = s,
					.text = s->is_off ? xstrdup("")
							  : service_config_text(s),
					.group = it};
		if (!s->is_off && !service_is_excluded(s) &&
		    !text_list_has(&helpers, s->name))
			it->kind = old_kind_of(s);
		if (!s->is_off && it->kind == OLD_NONE && names_has(named, s->name))
			it->kind = OLD_UNKNOWN;
	}
	text_list_release(&helpers);
	for (size_t i = 0; i < out->len; i++)
		if (out->at[i].kind != OLD_NONE && out->at[i].kind != OLD_ZOOKEEPER)
			survey_read_server(out, &out->at[i]);
	drop_doubtful_brokers(out, named);
	survey_find_ensembles(out);
	survey_find_clusters(out);
	for (size_t i = 0; !*named && i < out->len; i++)
		if (server_hides_cluster(&out->at[i]))
			survey_guess_cluster(out, &out->at[i]);
}

void survey_release(struct survey *s)
{
	for (size_t i = 0; i < s->len; i++) {
		old_broker_release(&s->at[i].server);
		free(s->at[i].text);
		service_release(&s->services[i]);
	}
	free(s->at);
	free(s->services);
}
