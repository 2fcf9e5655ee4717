#include "compose/service.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/build.h"

const char *compose_variable(const struct compose *c, const char *name)
{
	const char *value = pair_list_get(&c->given, name);

	if (c->project && strcmp(name, "COMPOSE_PROJECT_NAME") == 0)
		return c->project;
	if (!value)
		value = environment_get(name);
	return value ? value : name_index_value(&c->dotenv_names, &c->dotenv, name);
}

struct service *compose_service(const struct compose *c, const char *name)
{
	for (size_t i = 0; i < c->n_services; i++)
		if (strcmp(c->services[i].name, name) == 0)
			return &c->services[i];
	return NULL;
}

static struct resource *find_resource(struct resource *list, size_t n, const char *key)
{
	for (size_t i = 0; i < n; i++)
		if (strcmp(list[i].key, key) == 0)
			return &list[i];
	return NULL;
}

struct resource *compose_network(const struct compose *c, const char *key)
{
	return find_resource(c->networks, c->n_networks, key);
}

struct resource *compose_volume(const struct compose *c, const char *key)
{
	return find_resource(c->volumes, c->n_volumes, key);
}

bool compose_path_is_remote(const char *path)
{
	return strstr(path, "://") || str_starts(path, "git@") ||
	       str_starts(path, "github.com/");
}

char *compose_absolute_path(const struct compose *c, const char *path)
{
	const char *home = compose_variable(c, "HOME");

	while (str_starts(path, "./"))
		path += 2;
	if (*path == '~' && (path[1] == '/' || !path[1]))
		return path_join(home ? home : "/", path[1] ? path + 2 : "");
	return path_join(c->dir, path);
}

/* ---- one service ---- */

const char *service_env(const struct service *s, const char *key,
			const struct ynode **out_at)
{
	for (size_t i = 0; i < s->n_env; i++) {
		if (strcmp(s->env[i].key, key) != 0)
			continue;
		if (out_at)
			*out_at = s->env[i].at;
		return s->env[i].value;
	}
	return NULL;
}

void service_names(const struct service *s, struct text_list *out)
{
	text_list_add_once(out, s->name);
	text_list_add_once(out, s->container);
	text_list_add_once(out, s->own_name);
	text_list_add_once(out, s->spec.hostname);
	for (size_t i = 0; i < s->n_networks; i++) {
		text_list_copy(out, &s->networks[i].aliases);
		text_list_add_once(out, s->networks[i].ipv4);
		text_list_add_once(out, s->networks[i].ipv6);
	}
}

bool service_has_name(const struct service *s, const char *host)
{
	SCOPED(text_list_release) struct text_list names = {0};

	service_names(s, &names);
	return text_list_has(&names, host);
}

bool service_depends_on(const struct service *s, const char *name)
{
	for (size_t i = 0; i < s->n_depends; i++)
		if (strcmp(s->depends[i].service, name) == 0)
			return true;
	return false;
}

bool service_has_command(const struct service *s)
{
	return s->spec.cmd.len + s->spec.entrypoint.len > 0;
}

bool service_is_on_host(const struct service *s)
{
	return s->spec.network_mode && strcmp(s->spec.network_mode, "host") == 0;
}

void service_add_dependency(struct service *s, const char *name, const struct ynode *at)
{
	size_t i = 0;

	while (i < s->n_depends && strcmp(s->depends[i].service, name) != 0)
		i++;
	if (i == s->n_depends)
		*GROW(s->depends, s->n_depends) = (struct dependency){
			.service = xstrdup(name), .kind = DEPENDS_STARTED, .at = at};
}

struct service_network *service_add_network(struct service *s, const char *key,
					    const struct ynode *at)
{
	struct service_network *n = GROW(s->networks, s->n_networks);

	n->key = xstrdup(key);
	n->at = at;
	return n;
}

void service_leave_networks(struct service *s)
{
	for (size_t i = 0; i < s->n_networks; i++) {
		FREE_TEXTS(s->networks[i].key, s->networks[i].ipv4, s->networks[i].ipv6,
			   s->networks[i].mac);
		pair_list_release(&s->networks[i].driver_options);
		text_list_release(&s->networks[i].link_local_ips);
		text_list_release(&s->networks[i].aliases);
	}
	free(s->networks);
	s->networks = NULL;
	s->n_networks = 0;
}

void service_release(struct service *s)
{
	for (size_t i = 0; i < s->n_env; i++) {
		free(s->env[i].key);
		free(s->env[i].value);
	}
	service_leave_networks(s);
	for (size_t i = 0; i < s->n_depends; i++)
		free(s->depends[i].service);
	free(s->env);
	free(s->depends);
	free(s->port_origins);
	FREE_TEXTS(s->name, s->container, s->own_name, s->left_out, s->replica_of);
	for (size_t i = 0; i < s->n_copies; i++) {
		free(s->copies[i].path);
		free(s->copies[i].text);
	}
	free(s->copies);
	service_build_free(s->build);
	text_list_release(&s->links);
	text_list_release(&s->external_links);
	pair_list_release(&s->files);
	container_spec_release(&s->spec);
}

/* ---- volumes in memory ---- */

struct resource *compose_mounted_volume(const struct compose *c,
					const struct mount_map *m)
{
	for (size_t i = 0; m->kind == MOUNT_VOLUME && m->source && i < c->n_volumes; i++)
		if (strcmp(c->volumes[i].name, m->source) == 0)
			return &c->volumes[i];
	return NULL;
}

bool volume_is_tmpfs(const char *driver, const struct pair_list *options)
{
	const char *type = pair_list_get(options, "type");

	return (!driver || strcmp(driver, "local") == 0) && type &&
	       strcmp(type, "tmpfs") == 0;
}

/* "300m" as mount(8) takes it: k, m, g, or bytes. A percentage depends on the host's memory: 0. */
static int64_t read_size(const char *text, size_t len)
{
	static const char units[] = "kmg";
	SCOPED(text_free) char *number = xstrndup(text, len);
	const char *unit;
	int64_t n = 0;

	len = strlen(number);
	unit = len > 0 ? strchr(units, number[len - 1] | 0x20) : NULL;
	if (unit)
		number[len - 1] = '\0';
	if (!str_to_int(number, &n) || n < 0 || n > INT64_MAX >> 30)
		n = 0;
	return unit ? n << (10 * (unit - units + 1)) : n;
}

/* In the options of mount(8), the last one counts. */
int64_t volume_size(const struct pair_list *options)
{
	const char *o = pair_list_get(options, "o");
	int64_t size = 0;

	if (!o || !volume_is_tmpfs(NULL, options))
		return 0;
	while (*o) {
		size_t n = strcspn(o, ",");

		if (str_starts(o, "size="))
			size = read_size(o + 5, n - 5);
		o += n + (o[n] == ',');
	}
	return size;
}

void service_add_port(struct service *s, struct port_map port, const char *host_ip,
		      const struct ynode *at)
{
	port.host_ip = xstrdup_or_null(host_ip);
	*GROW(s->spec.ports, s->spec.n_ports) = port;
	GROW(s->port_origins, s->n_port_origins)->at = at;
}

bool compose_has_host_port(const struct compose *c, uint16_t port)
{
	for (size_t i = 0; i < c->n_services; i++)
		for (size_t k = 0; k < c->services[i].spec.n_ports; k++)
			if (c->services[i].spec.ports[k].host_port == port)
				return true;
	return false;
}
