#include "compose/read.h"

#include <sys/stat.h>

#include "base/file.h"
#include "base/mem.h"
#include "compose/dotenv.h"
#include "compose/files.h"
#include "compose/keys.h"
#include "compose/readers.h"

static const char *look_up_outside(UNUSED void *arg, const char *name)
{
	return environment_get(name);
}

static void load_dotenv(struct compose *c, struct diags *d)
{
	SCOPED(text_free) char *path = path_join(c->dir, ".env");
	struct dotenv_file file = {
		.path = path, .may_lack = true, .outside = look_up_outside, .diags = d};

	dotenv_read(&file, &c->dotenv);
	name_index_add_pairs(&c->dotenv_names, &c->dotenv);
}

/* ---- replicas ---- */

/* "app-2", unless the file has a service of that name. Caller frees. */
static char *replica_name(const struct compose *c, const char *name, int number)
{
	char *plain = xasprintf("%s-%d", name, number);

	if (!ynode_get(ynode_get(c->doc.root, "services"), plain))
		return plain;
	free(plain);
	return xasprintf("%s-replica-%d", name, number);
}

/* Gives up what only one container can have: the first has it. */
static void replica_give_up_fixed(struct service *s, const struct service *first)
{
	for (size_t i = 0; i < s->spec.n_ports && i < first->spec.n_ports; i++)
		if (s->spec.ports[i].host_port == first->spec.ports[i].host_port)
			s->spec.ports[i].host_port = 0;
	for (size_t i = 0; i < s->n_networks; i++) {
		FREE_TEXTS(s->networks[i].ipv4, s->networks[i].ipv6, s->networks[i].mac);
		s->networks[i].ipv4 = s->networks[i].ipv6 = s->networks[i].mac = NULL;
	}
	FREE_TEXTS(s->own_name, s->spec.mac_address);
	s->own_name = s->spec.mac_address = NULL;
}

/* Each further container is a service of its own, read from the same keys. */
static void read_replica(struct compose_reader *r, const struct yentry *e, int number)
{
	struct compose *c = r->compose;
	struct service s = {.name = xstrdup(e->key->text), .at = e->key, .map = e->value};
	struct diags again = DIAGS_INIT; /* the first one has reported the same */
	struct compose_reader quiet = *r;

	quiet.diags = &again;
	read_service(&quiet, &s, e->value);
	check_image(&quiet, &s);
	diags_release(&again);
	replica_give_up_fixed(&s, compose_service(c, s.name));
	s.replica_of = s.name;
	s.name = replica_name(c, s.replica_of, number);
	s.container = xasprintf("%s-%s-%d", c->project, s.replica_of, number);
	*GROW(c->services, c->n_services) = s;
}

static void read_replicas(struct compose_reader *r, const struct yentry *e, int replicas)
{
	if (r->compose->n_services + (size_t)replicas > SERVICES_MAX + 1) {
		diags_report(
			r->diags, CODE_TOO_LARGE, e->key,
			"with %d replicas of '%s' there are more than the %d containers that kchaos handles",
			replicas, e->key->text, SERVICES_MAX);
		return;
	}
	for (int number = 2; number <= replicas; number++)
		read_replica(r, e, number);
}

/* ---- services ---- */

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
	if (s.is_off)
		text_list_add(&c->off, s.name);
	else if (s.replicas == NO_REPLICAS)
		text_list_add(&c->without_replicas, s.name);
	else if (s.left_out)
		pair_list_set(&c->left_out, s.name, s.left_out);
	if (s.is_off || s.left_out || s.replicas == NO_REPLICAS) {
		service_release(&s);
		return;
	}
	if (s.own_name && !r->compose->is_renamed)
		s.container = xstrdup(s.own_name);
	else
		s.container = xasprintf("%s-%s-1", r->compose->project, s.name);
	*GROW(c->services, c->n_services) = s;
	if (s.replicas > 1 && !s.is_kafka)
		read_replicas(r, e, s.replicas);
}

/* Reports it if so. An error in `profiles` is not reported a second time. */
static bool faulty_service_is_off(struct compose_reader *r, const struct yentry *e)
{
	const struct ynode *profiles = ynode_get(e->value, "profiles");
	struct service s = {.name = xstrdup(e->key->text)};
	SCOPED(diags_release) struct diags again = DIAGS_INIT;
	struct compose_reader quiet = *r;
	bool is_off;

	quiet.diags = &again;
	if (profiles)
		read_profiles(&quiet, &s, profiles);
	is_off = s.is_off && diags_count_errors(&again) == 0;
	if (is_off)
		read_profiles(r, &s, profiles);
	free(s.name);
	return is_off;
}

static bool service_skip_faulty(struct compose_reader *r, const struct yentry *e)
{
	struct compose *c = r->compose;
	const char *why = c->faulty ? pair_list_get(c->faulty, e->key->text) : NULL;

	if (!why)
		return false;
	if (faulty_service_is_off(r, e)) {
		text_list_add(&c->off, e->key->text);
		return true;
	}
	diags_report(r->diags, CODE_COMPOSE_LEFT_OUT, e->key,
		     "service '%s' is left out: %s", e->key->text, why);
	pair_list_set(&c->left_out, e->key->text, why);
	return true;
}

/* An error may stand in an anchor or in another file; it is about this service all the same. */
static void read_service_or_skip(struct compose_reader *r, const struct yentry *e)
{
	struct diags *d = r->diags;
	size_t from = d ? d->len : 0;

	if (!service_skip_faulty(r, e))
		read_one_service(r, e);
	for (size_t i = from; d && i < d->len; i++)
		if (d->list[i].kind == DIAG_ERROR && !d->list[i].subject)
			d->list[i].subject = xstrdup(e->key->text);
}

void compose_read_services(struct compose_reader *r)
{
	const struct ynode *root = r->compose->doc.root,
			   *services = ynode_get(root, "services");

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
		read_service_or_skip(r, e);
}

struct compose *compose_new(const char *path, const struct compose_opts *opts)
{
	struct compose *c = xcalloc(1, sizeof(*c));
	char *file = realpath(path, NULL);

	c->client = opts->client;
	c->image_env = opts->image_env;
	c->has_hosts = opts->hosts && opts->hosts->len > 0;
	for (size_t i = 0; opts->variables && i < opts->variables->len; i++)
		pair_list_set(&c->given, opts->variables->item[i].name,
			      opts->variables->item[i].text);
	c->path = xstrdup(path);
	c->file = file ? file : xstrdup(path);
	c->dir = path_dir(c->file);
	return c;
}

/* ---- COMPOSE_FILE ---- */

/* The variables of a folder, without a file. compose_free(). */
static struct compose *compose_of_folder(const char *folder)
{
	struct compose *c = xcalloc(1, sizeof(*c));
	SCOPED(text_free) char *dotenv = path_join(folder, ".env");
	struct stat st;

	c->dir = xstrdup(folder);
	if (stat(dotenv, &st) == 0 && S_ISREG(st.st_mode)) /* a pipe would block */
		load_dotenv(c, NULL);
	return c;
}

char *compose_file_of_variable(const char *folder)
{
	struct compose *c = compose_of_folder(folder);
	SCOPED(text_list_release) struct text_list files = {0};
	char *first;

	compose_files_of_variable(c, folder, &files);
	first = files.len ? xstrdup(files.items[0]) : NULL;
	compose_free(c);
	return first;
}

static bool folder_names_first(const char *folder, const struct compose *c)
{
	char *first = compose_file_of_variable(folder);
	char *real = first ? realpath(first, NULL) : NULL;
	bool is_same = real && strcmp(real, c->file) == 0;

	FREE_TEXTS(first, real);
	return is_same;
}

/* As in Compose, they beat those of the .env beside the file, but not the environment. */
static void take_variables_of_folder(struct compose *c, const char *folder)
{
	struct compose *outer = compose_of_folder(folder);

	for (size_t i = 0; i < outer->dotenv.len; i++) {
		const struct text_pair *v = &outer->dotenv.items[i];

		if (!pair_list_get(&c->given, v->key) && !environment_get(v->key))
			pair_list_set(&c->given, v->key, v->value);
	}
	compose_free(outer);
}

/* With COMPOSE_FILE=deploy/a.yaml:deploy/b.yaml, the names begin in a folder above the file. Caller frees; NULL:
 * in none. */
static char *find_outer_folder(const struct compose *c)
{
	char *folder = path_dir(c->path);
	bool is_over = folder_names_first(folder, c);

	while (!is_over) {
		char *above = path_dir(folder);

		is_over = strcmp(above, folder) == 0;
		free(folder);
		folder = above;
		if (!is_over && folder_names_first(folder, c))
			return folder;
	}
	free(folder);
	return NULL;
}

static const struct ynode *read_merged_tree(struct compose_reader *r, const char *text,
					    size_t len, const struct compose_opts *opts)
{
	struct compose *c = r->compose;
	bool are_named = opts->more_files && opts->more_files->len;
	SCOPED(text_free) char *outer = are_named ? NULL : find_outer_folder(c);
	const struct ynode *root;

	if (outer)
		take_variables_of_folder(c, outer);
	load_dotenv(c, r->diags);
	root = compose_files_read(c, text, len, outer, opts, r->diags);
	return root;
}

bool compose_read_tree(struct compose_reader *r, const char *text, size_t len,
		       const struct compose_opts *opts)
{
	const struct ynode *root = read_merged_tree(r, text, len, opts);

	if (!root)
		return false;
	check_top_level(r, root);
	read_resources(r, root);
	read_file_objects(r, root);
	return true;
}
