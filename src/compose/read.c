#include "compose/read.h"

#include "base/file.h"
#include "base/mem.h"
#include "compose/dotenv.h"
#include "compose/files.h"
#include "compose/keys.h"
#include "compose/readers.h"

/* Far beyond any cluster; keeps every search through them short. */
enum { SERVICES_MAX = 200 };

static const char *look_up_outside(UNUSED void *arg, const char *name)
{
	return environment_get(name);
}

static void load_dotenv(struct compose *c, struct diags *d)
{
	char *path = path_join(c->dir, ".env");
	struct dotenv_file file = {
		.path = path, .may_lack = true, .outside = look_up_outside, .diags = d};

	dotenv_read(&file, &c->dotenv);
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

struct compose *compose_new(const char *path, const struct compose_opts *opts,
			    const struct diags *d)
{
	struct compose *c = xcalloc(1, sizeof(*c));
	char *file = realpath(path, NULL);

	c->errors_before = diags_count_errors(d);
	c->client = opts->client;
	c->no_environment = opts->no_environment;
	c->has_hosts = opts->hosts && opts->hosts->len > 0;
	for (size_t i = 0; opts->variables && i < opts->variables->len; i++)
		pair_list_set(&c->given, opts->variables->item[i].name,
			      opts->variables->item[i].text);
	c->path = xstrdup(path);
	c->file = file ? file : xstrdup(path);
	c->dir = path_dir(c->file);
	return c;
}

bool compose_read(struct compose_reader *r, const char *text, size_t len,
		  const struct compose_opts *opts)
{
	const struct ynode *root;

	load_dotenv(r->compose, r->diags);
	root = compose_files_read(r->compose, text, len, opts, r->diags);
	if (!root)
		return false;
	check_top_level(r, root);
	read_resources(r, root);
	read_file_objects(r, root);
	if (r->rewrite)
		r->rewrite(r, opts);
	read_services(r, root);
	return true;
}
