#include "compose/compose.h"

#include <ctype.h>
#include <errno.h>

#include "base/file.h"
#include "base/mem.h"
#include "compose/compose_files.h"
#include "compose/compose_read.h"
#include "compose/dotenv.h"
#include "compose/kafka_node.h"
#include "compose/port_reservation.h"
#include "compose/translate.h"

/* Far beyond any cluster; keeps every search through them short. */
enum { SERVICES_MAX = 200 };

const char *compose_variable(const struct compose *c, const char *name)
{
	const char *value = pair_list_get(&c->given, name);

	if (c->project && strcmp(name, "COMPOSE_PROJECT_NAME") == 0)
		return c->project;
	if (!value && !c->no_environment)
		value = environment_get(name);
	return value ? value : name_index_value(&c->dotenv_names, &c->dotenv, name);
}

static const char *look_up_outside(UNUSED void *arg, const char *name)
{
	return environment_get(name);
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
	FREE_TEXTS(s->name, s->container, s->own_name, s->left_out);
	for (size_t i = 0; i < s->n_copies; i++) {
		free(s->copies[i].path);
		free(s->copies[i].text);
	}
	free(s->copies);
	text_list_release(&s->links);
	text_list_release(&s->external_links);
	pair_list_release(&s->files);
	container_spec_release(&s->spec);
}

static void resources_free(struct resource *list, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		FREE_TEXTS(list[i].key, list[i].name, list[i].driver, list[i].subnet,
			   list[i].address_driver);
		for (size_t k = 0; k < list[i].n_pools; k++) {
			free(list[i].pools[k].subnet);
			free(list[i].pools[k].gateway);
			free(list[i].pools[k].range);
			pair_list_release(&list[i].pools[k].taken);
		}
		free(list[i].pools);
		pair_list_release(&list[i].address_options);
		free(list[i].pinned);
		pair_list_release(&list[i].options);
		pair_list_release(&list[i].labels);
	}
	free(list);
}

void compose_free(struct compose *c)
{
	if (!c)
		return;
	for (size_t i = 0; i < c->n_services; i++)
		service_release(&c->services[i]);
	free(c->services);
	resources_free(c->networks, c->n_networks);
	resources_free(c->volumes, c->n_volumes);
	file_objects_free(c->file_objects, c->n_file_objects);
	topology_release(&c->topology);
	port_reservations_free(c->claims);
	pair_list_release(&c->given);
	name_index_release(&c->dotenv_names);
	pair_list_release(&c->dotenv);
	pair_list_release(&c->left_out);
	for (size_t i = 0; i < c->n_files; i++) {
		yaml_release(c->files[i]);
		free(c->files[i]);
	}
	free(c->files);
	free(c->override);
	yaml_release(&c->doc);
	FREE_TEXTS(c->path, c->file, c->dir, c->project, c->own_project);
	free(c);
}

const char *compose_project(const struct compose *c)
{
	return c->project;
}

const struct topology *compose_topology(const struct compose *c)
{
	return &c->topology;
}

static bool fits_name(char c, bool is_first)
{
	bool is_mark = c == '_' || c == '-';

	return isalnum((unsigned char)c) || (is_mark && !is_first);
}

static char project_lower(char c)
{
	return (char)tolower((unsigned char)c);
}

/* What Compose makes of a folder's name: lower case, letters, digits, '_' and '-'. */
static char *project_from_dir(const char *dir)
{
	const char *slash = strrchr(dir, '/');
	struct strbuf out = STRBUF_INIT;

	for (const char *p = slash ? slash + 1 : dir; *p; p++)
		if (fits_name(*p, out.len == 0))
			strbuf_addch(&out, project_lower(*p));
	return strbuf_detach(&out);
}

static bool is_project_name(const char *name)
{
	if (!isalnum((unsigned char)*name))
		return false;
	for (; *name; name++)
		if (!islower((unsigned char)*name) && !isdigit((unsigned char)*name) &&
		    !strchr("_-", *name))
			return false;
	return true;
}

void compose_name_project(struct compose *c, const struct ynode *at, const char *wanted,
			  struct diags *d)
{
	const char *name = compose_variable(c, "COMPOSE_PROJECT_NAME");

	c->is_renamed = wanted != NULL;
	if (name && *name)
		at = NULL;
	else
		name = at && (wanted || compose_check_scalar(at, "name", d)) ? at->text
									     : NULL;
	c->own_project = name ? xstrdup(name) : project_from_dir(c->dir);
	if (wanted) {
		name = wanted;
		at = NULL;
	}
	c->project = xstrdup(wanted ? wanted : c->own_project);
	if (!is_project_name(c->project))
		diags_report(
			d, CODE_COMPOSE_PROJECT, at,
			"'%s' is no project name: lower case letters, digits, '_' and '-', "
			"starting with a letter or digit%s",
			c->project, name ? "" : "; set 'name:' at the top of the file");
}

static void load_dotenv(struct compose *c, struct diags *d)
{
	char *path = path_join(c->dir, ".env");
	struct dotenv_file file = {.path = path,
				   .may_lack = true,
				   .outside = look_up_outside,
				   .warnings = d};
	struct err e = {0};

	if (dotenv_read(&file, &c->dotenv, &e) < 0)
		diags_report_at(d, e.code, NULL, "%s", e.msg);
	name_index_add_pairs(&c->dotenv_names, &c->dotenv);
	free(path);
}

static void read_one_service(struct compose_reader *r, const struct yentry *e)
{
	struct compose *c = r->compose;
	struct service s = {.name = xstrdup(e->key->text), .at = e->key, .map = e->value};

	if (!ynode_is_map(e->value))
		diags_report(r->diags, CODE_WRONG_SHAPE, e->value,
			     "service '%s' must be a mapping, not %s", s.name,
			     ynode_kind_name(e->value));
	else
		read_service(r, &s, e->value);
	check_image(r, &s);
	if (s.left_out && !s.is_off)
		pair_list_set(&c->left_out, s.name, s.left_out);
	if (s.is_off || s.left_out) {
		service_release(&s);
		return;
	}
	if (s.own_name && !r->compose->is_renamed)
		s.container = xstrdup(s.own_name);
	else
		s.container = xasprintf("%s-%s-1", r->compose->project, s.name);
	*GROW(c->services, c->n_services) = s;
}

static void read_services(struct compose_reader *r, const struct ynode *root)
{
	const struct ynode *services = ynode_get(root, "services");

	if (!ynode_is_map(services) || services->len == 0) {
		diags_report(
			r->diags, CODE_COMPOSE_SERVICES, services ? services : root,
			"a Compose file needs 'services', a mapping of names to what they are");
		return;
	}
	if (services->len > SERVICES_MAX) {
		diags_report(r->diags, CODE_TOO_LARGE, services,
			     "%zu services are more than the %d kchaos handles",
			     services->len, SERVICES_MAX);
		return;
	}
	yaml_foreach (e, services)
		read_one_service(r, e);
}

static void compose_read_model(struct compose *c, const struct compose_opts *opts,
			       struct diags *d)
{
	struct compose_reader r = {.compose = c, .diags = d, .image = opts->image};
	const struct ynode *root = c->doc.root;

	check_top_level(&r, root);
	c->has_hosts = opts->hosts && opts->hosts->len > 0;
	read_resources(&r, root);
	read_file_objects(&r, root);
	read_services(&r, root);
	translate_nodes(&r);
	check_links(&r);
	kafka_topology(c, &c->topology, d);
	if (opts->hosts && opts->hosts->len > 0 &&
	    diags_count_errors(d) == c->errors_before)
		compose_place(c, opts->hosts, d);
	c->topology.project = xstrdup(c->project);
}

struct compose *compose_parse(const char *path, const char *text, size_t len,
			      const struct compose_opts *opts, struct diags *d)
{
	struct compose *c = xcalloc(1, sizeof(*c));
	char *file;

	c->errors_before = diags_count_errors(d);
	c->client = opts->client;
	c->no_environment = opts->no_environment;
	for (size_t i = 0; opts->variables && i < opts->variables->len; i++)
		pair_list_set(&c->given, opts->variables->item[i].name,
			      opts->variables->item[i].text);
	file = realpath(path, NULL);
	c->path = xstrdup(path);
	c->file = file ? xstrdup(file) : xstrdup(path);
	c->dir = path_dir(c->file);
	free(file);
	load_dotenv(c, d);
	if (compose_files_read(c, text, len, opts, d)) {
		compose_read_model(c, opts, d);
		diags_find_subjects(d, compose_service_at, c);
		if (diags_count_errors(d) == c->errors_before)
			return c;
	}
	compose_free(c);
	return NULL;
}

struct compose *compose_load(const char *path, const struct compose_opts *opts,
			     struct diags *d)
{
	return compose_parse(path, NULL, 0, opts, d);
}
