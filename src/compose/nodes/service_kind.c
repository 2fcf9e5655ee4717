#include "compose/nodes/service_kind.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/nodes/mentions.h"
#include "model/cluster/store.h"

/* The names of their images. */
#define KAFKA_UI_IMAGES "kafka-ui akhq kafdrop kowl control-center kafka-manager cmak"
#define TOOL_IMAGES \
	"schema-registry kafka-exporter prometheus grafana pgadmin4 adminer phpmyadmin mongo-express zookeeper"

/* "confluentinc/cp-schema-registry:7.5" is a "schema-registry". An image that the project builds is none of them. */
static bool service_is_one_of(const struct service *s, const char *images)
{
	static const char *const makers[] = {"cp-", "cp-enterprise-"};
	const char *slash = s->spec.image ? strrchr(s->spec.image, '/') : NULL;
	const char *last = slash ? slash + 1 : s->spec.image;
	char *name = last && !s->has_build ? xstrndup(last, strcspn(last, ":@")) : NULL;
	bool is = name && word_list_has(images, name);

	for (size_t i = 0; name && !is && i < ARRAY_LEN(makers); i++)
		is = str_starts(name, makers[i]) &&
		     word_list_has(images, name + strlen(makers[i]));
	free(name);
	return is;
}

static enum store_use service_store_use(const struct service *s)
{
	const struct store *store = s->spec.image && !s->has_build
					    ? store_of_image(s->spec.image)
					    : NULL;

	return store ? store->use : STORE_IS_BESIDE;
}

/* Also an image of the user's own that is named after one, and is set up like the official ones. */
bool service_is_database(const struct service *s)
{
	bool has_login = false;

	for (size_t i = 0; i < s->n_env; i++)
		has_login |= word_list_has(
			"POSTGRES_PASSWORD POSTGRES_HOST_AUTH_METHOD MYSQL_ROOT_PASSWORD MARIADB_ROOT_PASSWORD MYSQL_RANDOM_ROOT_PASSWORD MARIADB_RANDOM_ROOT_PASSWORD",
			s->env[i].key);
	return service_store_use(s) == STORE_IS_DATABASE ||
	       (has_login && !s->n_depends && s->spec.image &&
		(strstr(s->spec.image, "postgres") || strstr(s->spec.image, "mysql") ||
		 strstr(s->spec.image, "mariadb")));
}

bool service_is_only_searched(const struct service *s)
{
	return service_store_use(s) == STORE_IS_SEARCHED;
}

bool service_is_proxy(const struct service *s)
{
	return service_is_one_of(s,
				 "nginx traefik haproxy envoy caddy kong httpd apisix");
}

/* A migration has the image of its database, and ends. */
bool service_is_awaited_to_end(const struct compose *c, const struct service *s)
{
	for (size_t i = 0; i < c->n_services; i++)
		for (size_t k = 0; k < c->services[i].n_depends; k++)
			if (c->services[i].depends[k].kind == DEPENDS_COMPLETED &&
			    strcmp(c->services[i].depends[k].service, s->name) == 0)
				return true;
	return false;
}

bool service_is_store(const struct compose *c, const struct service *s)
{
	return (service_is_database(s) || service_store_use(s) != STORE_IS_BESIDE) &&
	       !service_is_awaited_to_end(c, s);
}

static bool words_start_connect(const struct text_list *words)
{
	static const char *const starters[] = {
		"connect-distributed", "connect-standalone", "cli.ConnectDistributed",
		"cli.ConnectStandalone", "kafka_connect_run.sh"};

	for (size_t i = 0; i < words->len; i++)
		for (size_t k = 0; k < ARRAY_LEN(starters); k++)
			if (strstr(words->items[i], starters[k]))
				return true;
	return false;
}

/* The images of Confluent and Debezium, and those built on them, do not start without that variable. */
static bool service_is_connect(const struct service *s)
{
	return service_env(s, "CONNECT_CONFIG_STORAGE_TOPIC", NULL) ||
	       service_env(s, "CONFIG_STORAGE_TOPIC", NULL) ||
	       words_start_connect(&s->spec.cmd) ||
	       words_start_connect(&s->spec.entrypoint);
}

/* Connect has ignored rest.port since Kafka 3.0. */
int service_connect_port(const struct service *s)
{
	enum { CONNECT_USUAL_PORT = 8083 };
	SCOPED(text_free) char *text = nullptr;
	const char *at;
	long port = 0;

	if (!service_is_connect(s))
		return 0;
	text = service_config_text(s);
	at = strcasestr(text, "listeners=http://");
	if (at)
		at += strlen("listeners=http://");
	if (at && at[strcspn(at, ":\n")] == ':')
		port = strtol(strchr(at, ':') + 1, nullptr, 10);
	if (port <= 0 || port > UINT16_MAX)
		return CONNECT_USUAL_PORT;
	return (int)port;
}

bool service_is_kafka_ui(const struct service *s)
{
	return service_is_one_of(s, KAFKA_UI_IMAGES) ||
	       (s->spec.image && strstr(s->spec.image, "redpandadata/console"));
}

bool service_is_tool(const struct service *s)
{
	return service_is_one_of(s, TOOL_IMAGES) || service_is_kafka_ui(s);
}
