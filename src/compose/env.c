/* env.c - the keys `environment`, `env_file` and `profiles` of a service. */
#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "compose/dotenv.h"
#include "compose/port_reservation.h"
#include "compose/readers.h"

/* A service's variables while they are read: each is found by its name at once. */
struct env_reader {
	struct compose_reader *r;
	struct service *service;
	struct name_index names; /* of service->env */
};

static void env_begin(struct env_reader *x, struct compose_reader *r, struct service *s)
{
	*x = (struct env_reader){.r = r, .service = s};
	for (size_t i = 0; i < s->n_env; i++)
		name_index_add(&x->names, s->env[i].key, i);
}

/* Drops those that were unset. */
static void env_end(struct env_reader *x)
{
	struct service *s = x->service;
	size_t n = 0;

	for (size_t i = 0; i < s->n_env; i++) {
		if (s->env[i].value)
			s->env[n++] = s->env[i];
		else
			free(s->env[i].key);
	}
	s->n_env = n;
	name_index_release(&x->names);
}

/* NULL: it shall not be set. */
static void env_set(struct env_reader *x, const char *key, const char *value,
		    const struct ynode *at)
{
	struct service *s = x->service;
	ptrdiff_t found = name_index_find(&x->names, key);
	struct env_var *var = found < 0 ? GROW(s->env, s->n_env) : &s->env[found];

	if (found < 0) {
		var->key = xstrdup(key);
		name_index_add(&x->names, var->key, s->n_env - 1);
	}
	if (value)
		secret_add_setting(key, value);
	free(var->value);
	var->value = xstrdup_or_null(value);
	var->at = at;
}

/* As in the rest of the file, where a port that was chosen is its variable's value. */
static const char *project_variable(const struct compose *c, const char *name)
{
	const char *port = c->claims ? port_reservations_get(c->claims, name) : NULL;

	return port ? port : compose_variable(c, name);
}

/* Named without a value: as in the environment, or not at all, even if an env_file has it. */
static void env_inherit(struct env_reader *x, const char *key, const struct ynode *at)
{
	env_set(x, key, project_variable(x->r->compose, key), at);
}

/* "KAFKA_NODE_ID = 1" would set a variable whose name ends in a space: no program looks for it. */
static bool env_check_name(struct env_reader *x, const char *name, const struct ynode *at)
{
	if (!*name)
		diags_report(x->r->diags, CODE_WRONG_VALUE, at,
			     "a variable without a name: write NAME=value");
	else if (env_is_padded(name))
		diags_report(x->r->diags, CODE_WRONG_VALUE, at,
			     "variable '%s' has a space at an end of its name: write "
			     "NAME=value, without spaces around '='",
			     name);
	else
		return true;
	return false;
}

static void env_read_item(struct env_reader *x, const struct ynode *v)
{
	const char *equals;
	char *key;

	if (!compose_check_scalar(v, "environment", x->r->diags))
		return;
	equals = strchr(v->text, '=');
	key = xstrndup(v->text, equals ? (size_t)(equals - v->text) : strlen(v->text));
	if (env_check_name(x, key, v) && equals)
		env_set(x, key, equals + 1, v);
	else if (!equals)
		env_inherit(x, key, v);
	free(key);
}

static void env_read_entry(struct env_reader *x, const struct yentry *e)
{
	char *value;

	if (!env_check_name(x, e->key->text, e->key))
		return;
	if (ynode_is_null(e->value)) {
		env_inherit(x, e->key->text, e->value);
		return;
	}
	if (!ynode_is_scalar(e->value)) {
		diags_report(x->r->diags, CODE_WRONG_SHAPE, e->value,
			     "variable '%s' must be a text, not %s", e->key->text,
			     ynode_kind_name(e->value));
		return;
	}
	value = value_print(e->value);
	env_set(x, e->key->text, value, e->value);
	free(value);
}

void read_environment(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	struct env_reader x;

	if (ynode_is_scalar(v) && !ynode_is_null(v)) {
		diags_report(
			r->diags, CODE_WRONG_SHAPE, v,
			"'environment' must be a mapping or a list of 'NAME=value', not %s",
			ynode_kind_name(v));
		return;
	}
	env_begin(&x, r, s);
	yaml_foreach (e, v) {
		if (e->key)
			env_read_entry(&x, e);
		else
			env_read_item(&x, e->value);
	}
	env_end(&x);
}

/* ---- env_file ---- */

/* The files of one service. Each sees the project's variables, then the service's own `environment`, then the
 * variables of the files before it. */
struct env_files {
	struct env_reader reader;
	struct service own; /* with `environment` alone */
	struct name_index own_names;
};

static const char *env_files_find_outside(void *arg, const char *name)
{
	const struct env_files *f = arg;
	const char *value = project_variable(f->reader.r->compose, name);
	ptrdiff_t at = value ? -1 : name_index_find(&f->own_names, name);

	return at < 0 ? value : f->own.env[at].value;
}

static const char *env_files_find_earlier(void *arg, const char *name)
{
	const struct env_files *f = arg;
	ptrdiff_t at = name_index_find(&f->reader.names, name);

	return at < 0 ? NULL : f->reader.service->env[at].value;
}

/* Takes the path. */
static void read_one_file(struct env_files *f, const struct ynode *at,
			  struct dotenv_file file, char *take_path)
{
	struct compose_reader *r = f->reader.r;
	struct pair_list vars = {0};

	file.path = take_path;
	file.outside = env_files_find_outside;
	file.earlier = env_files_find_earlier;
	file.arg = f;
	file.diags = r->diags;
	file.at = at;
	dotenv_read(&file, &vars);
	for (size_t i = 0; i < vars.len; i++)
		env_set(&f->reader, vars.items[i].key, vars.items[i].value, at);
	pair_list_release(&vars);
	free(take_path);
}

static char *env_file_path(const struct compose *c, const char *name)
{
	const char *home = compose_variable(c, "HOME");

	if (home && name[0] == '~' && name[1] == '/')
		return path_join(home, name + 2);
	return path_join(c->dir, name);
}

static bool read_format(struct compose_reader *r, const struct ynode *v, bool *out_raw)
{
	if (!v)
		return true;
	if (!compose_check_scalar(v, "format", r->diags))
		return false;
	*out_raw = strcmp(v->text, "raw") == 0;
	if (*out_raw || !*v->text)
		return true;
	diags_report(r->diags, CODE_WRONG_VALUE, v,
		     "'format' of an env_file is raw, or left out, not '%s'", v->text);
	return false;
}

/* A name, or {path, required, format}. */
static void read_file_item(struct env_files *f, const struct ynode *v)
{
	struct compose_reader *r = f->reader.r;
	const struct ynode *path = ynode_is_map(v) ? ynode_get(v, "path") : v;
	const struct ynode *required = ynode_get(v, "required");
	struct dotenv_file file = {0};
	bool must = true;

	if (!path) {
		diags_report(r->diags, CODE_KEY_MISSING, v,
			     "an entry of 'env_file' needs a 'path'");
		return;
	}
	if (!read_format(r, ynode_get(v, "format"), &file.is_raw) ||
	    (required && !compose_read_bool(required, "required", &must, r->diags)))
		return;
	file.may_lack = !must;
	if (compose_check_scalar(path, "env_file", r->diags))
		read_one_file(f, path, file, env_file_path(r->compose, path->text));
}

void read_env_file(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	struct env_files files = {0};
	const struct ynode *environment = ynode_get(s->map, "environment");
	struct compose_reader quiet = {.compose = r->compose};

	env_begin(&files.reader, r, s);
	if (environment)
		read_environment(&quiet, &files.own, environment);
	for (size_t i = 0; i < files.own.n_env; i++)
		name_index_add(&files.own_names, files.own.env[i].key, i);
	if (ynode_is_list(v))
		yaml_foreach (e, v)
			read_file_item(&files, e->value);
	else
		read_file_item(&files, v);
	env_end(&files.reader);
	name_index_release(&files.own_names);
	service_release(&files.own);
}

static bool is_profile_active(const struct compose_reader *r, const char *profile)
{
	const char *active = compose_variable(r->compose, "COMPOSE_PROFILES");
	size_t n = strlen(profile);

	/* Compose splits an empty list into one profile without a name. */
	if (!active || !*active)
		return n == 0;
	while (*active) {
		size_t len = strcspn(active, ",");

		if ((len == 1 && *active == '*') ||
		    (len == n && strncmp(active, profile, n) == 0))
			return true;
		active += len + (active[len] == ',');
	}
	return false;
}

void read_profiles(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	struct text_list profiles = {0};

	if (compose_read_texts(v, "profiles", &profiles, r->diags)) {
		s->is_off = profiles.len > 0;
		for (size_t i = 0; i < profiles.len; i++)
			if (is_profile_active(r, profiles.items[i]))
				s->is_off = false;
		if (s->is_off && !*profiles.items[0])
			diags_report(
				r->diags, CODE_COMPOSE_LEFT_OUT, v,
				"service '%s' is left out: its empty profile is active only if no other is",
				s->name);
		else if (s->is_off)
			diags_report(
				r->diags, CODE_COMPOSE_LEFT_OUT, v,
				"service '%s' is left out: its profile is not active; --profile %s starts it",
				s->name, profiles.items[0]);
	}
	text_list_release(&profiles);
}
