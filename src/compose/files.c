#include "compose/files.h"

#include <errno.h>
#include <sys/stat.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/yaml/interpolate.h"
#include "compose/port_reservation.h"
#include "compose/port_variables.h"
#include "compose/project_name.h"
#include "compose/redact.h"

/* What Compose looks for in a folder when no file is named, in this order. */
static const char *const default_names[] = {"compose.yaml", "compose.yml",
					    "docker-compose.yml", "docker-compose.yaml"};
static const char *const override_names[] = {
	"compose.override.yml", "compose.override.yaml", "docker-compose.override.yml",
	"docker-compose.override.yaml"};

/* ---- scopes ---- */

/* Without links and dots, or as it is when there is nothing. Caller frees. */
static char *real_path(const char *path)
{
	char *real = realpath(path, NULL);

	return real ? real : xstrdup(path);
}

struct file_scope *file_scope_new(struct file_reader *r, const struct file_scope *parent,
				  const char *path, const char *dir)
{
	struct file_scope *s = xcalloc(1, sizeof(*s));

	*GROW(r->scopes, r->n_scopes) = s;
	s->parent = parent;
	s->compose = parent->compose;
	s->file = real_path(path);
	s->shown_dir = dir ? file_scope_path(parent, dir) : path_dir(path);
	s->dir = real_path(s->shown_dir);
	return s;
}

static void release_scopes(struct file_reader *r)
{
	for (size_t i = 0; i < r->n_scopes; i++) {
		free(r->scopes[i]->file);
		free(r->scopes[i]->dir);
		free(r->scopes[i]->shown_dir);
		name_index_release(&r->scopes[i]->dotenv_names);
		pair_list_release(&r->scopes[i]->dotenv);
		free(r->scopes[i]);
	}
	free(r->scopes);
	free(r->extended);
}

char *file_scope_path(const struct file_scope *s, const char *name)
{
	while (str_starts(name, "./"))
		name += 2;
	return strcmp(s->shown_dir, ".") == 0 ? xstrdup(name)
					      : path_join(s->shown_dir, name);
}

/* The first file's variables beat those of the files it includes. */
static const char *file_scope_find_variable(const struct file_scope *s, const char *name)
{
	const char *value = s->parent ? file_scope_find_variable(s->parent, name)
				      : compose_variable(s->compose, name);

	return value ? value : name_index_value(&s->dotenv_names, &s->dotenv, name);
}

/* A chosen port is the variable's value everywhere. */
static const char *file_scope_resolve_variable(void *arg, const char *name)
{
	const struct file_scope *s = arg;
	const struct port_reservations *claims = s->compose->claims;
	const char *port = claims ? port_reservations_get(claims, name) : NULL;

	return port ? port : file_scope_find_variable(s, name);
}

/* ---- one file ---- */

static bool is_readable(const char *path, const struct ynode *at, struct diags *d)
{
	struct stat st;

	if (stat(path, &st) < 0)
		diags_report(d, CODE_COMPOSE_MISSING, at, "'%s' cannot be read: %s", path,
			     strerror(errno)); // NOLINT(concurrency-mt-unsafe)
	else if (!S_ISREG(st.st_mode))
		diags_report(d, CODE_COMPOSE_MISSING, at, "'%s' is no file", path);
	else
		return true;
	return false;
}

static void prepare_layer(struct file_reader *r, const struct file_scope *s,
			  struct ynode *layer)
{
	struct file_scope lookup = *s; /* not written to: the argument has no const */

	compose_scan_secrets(layer, file_scope_resolve_variable, &lookup);
	yaml_interpolate(layer, file_scope_resolve_variable, &lookup, r->diags);
	if (strcmp(s->dir, r->compose->dir) != 0)
		model_resolve_paths(layer, s->dir);
	if (s->dotenv.len)
		model_resolve_variables(layer, s);
}

static void choose_ports(struct file_reader *r, const struct yaml_doc *doc)
{
	for (size_t i = 0; r->choose_ports && i < doc->n_layers; i++)
		port_variables_choose(r->compose, doc->layers[i], r->diags);
}

struct yaml_doc *file_reader_load(struct file_reader *r, const struct file_scope *s,
				  const char *path, const struct ynode *at)
{
	struct compose *c = r->compose;
	struct yaml_doc *doc;

	if (c->n_files == COMPOSE_FILES_MAX) {
		diags_report(r->diags, CODE_TOO_LARGE, at,
			     "more than %d files are included or extended",
			     COMPOSE_FILES_MAX);
		return NULL;
	}
	if (!is_readable(path, at, r->diags))
		return NULL;
	doc = xcalloc(1, sizeof(*doc));
	*GROW(c->files, c->n_files) = doc;
	if (yaml_load_layers(doc, path, NULL, 0, r->diags) < 0)
		return NULL;
	r->merge.has_tags |= doc->has_tags;
	choose_ports(r, doc);
	for (size_t i = 0; i < doc->n_layers; i++)
		prepare_layer(r, s, doc->layers[i]);
	return doc;
}

/* ---- several as one ---- */

/* Each document over those before it, as if they were files. */
static struct ynode *merge_layers(struct file_reader *r, const struct file_scope *s,
				  const struct yaml_doc *doc, struct ynode *model)
{
	for (size_t i = 0; i < doc->n_layers; i++) {
		struct ynode *layer = doc->layers[i];

		if (ynode_is_map(layer)) {
			layer = file_reader_include(r, s, layer);
			layer = file_reader_extend(r, s, layer);
			model = merge_files(&r->merge, model, layer);
		} else {
			diags_report(r->diags, CODE_WRONG_SHAPE, layer,
				     "a Compose file is a mapping, not %s",
				     ynode_kind_name(layer));
		}
	}
	return model;
}

struct ynode *file_reader_model(struct file_reader *r, const struct file_scope *s,
				const struct text_list *paths, const struct ynode *at)
{
	struct ynode *model = NULL;

	for (size_t i = 0; i < paths->len; i++) {
		const struct yaml_doc *doc = file_reader_load(r, s, paths->items[i], at);

		if (doc)
			model = merge_layers(r, s, doc, model);
	}
	return model;
}

/* ---- the first file, and those that are merged over it ---- */

/* The first of the names that is in the folder. Caller frees; NULL: none. */
static char *compose_find_in_dir(const char *dir, const char *const *names, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		char *path = strcmp(dir, ".") == 0 ? xstrdup(names[i])
						   : path_join(dir, names[i]);

		if (file_exists(path))
			return path;
		free(path);
	}
	return NULL;
}

/* "docker compose up" merges the override beside the file that it finds by itself. */
static char *find_override(const struct file_scope *s)
{
	SCOPED(text_free)
	char *found = compose_find_in_dir(s->shown_dir, default_names,
					  ARRAY_LEN(default_names));
	SCOPED(text_free) char *real = found ? realpath(found, NULL) : NULL;
	char *override = NULL;

	if (real && strcmp(real, s->file) == 0)
		override = compose_find_in_dir(s->shown_dir, override_names,
					       ARRAY_LEN(override_names));
	return override;
}

void compose_files_of_variable(const struct compose *c, const char *dir,
			       struct text_list *out)
{
	const char *list = compose_variable(c, "COMPOSE_FILE");
	const char *separator = compose_variable(c, "COMPOSE_PATH_SEPARATOR");

	if (!separator || !*separator)
		separator = ":";
	while (list && *list && out->len <= COMPOSE_FILES_MAX) {
		const char *end = strstr(list, separator);
		char *name = xstrndup(list, end ? (size_t)(end - list) : strlen(list));

		if (*name)
			text_list_take(out,
				       path_join(strcmp(dir, ".") == 0 ? "" : dir, name));
		free(name);
		list = end ? end + strlen(separator) : NULL;
	}
}

/* Fills compose->merged. Returns why they are merged; NULL: the caller has named them. */
static const char *find_merged(struct compose *c, const struct file_scope *s,
			       const char *outer, const struct compose_opts *opts)
{
	struct text_list named = {0};
	char *path = NULL;
	bool is_first;

	if (opts->more_files && opts->more_files->len) {
		text_list_copy(&c->merged, opts->more_files);
		return NULL;
	}
	compose_files_of_variable(c, outer ? outer : s->shown_dir, &named);
	if (named.len)
		path = real_path(named.items[0]);
	is_first = path && strcmp(path, s->file) == 0;
	for (size_t i = 1; is_first && i < named.len; i++)
		text_list_add(&c->merged, named.items[i]);
	text_list_release(&named);
	free(path);
	if (is_first)
		return "as COMPOSE_FILE says";
	path = find_override(s);
	if (path)
		text_list_take(&c->merged, path);
	return "as 'docker compose up' does in this folder";
}

struct merged_file {
	const struct file_scope *scope;
	const struct yaml_doc *doc;
};

/* The relative paths of a merged file start in the folder of the first. */
static const struct file_scope *merged_scope(struct file_reader *r,
					     const struct file_scope *first,
					     const char *path)
{
	struct file_scope *s = file_scope_new(r, first, path, NULL);

	FREE_TEXTS(s->dir, s->shown_dir);
	s->dir = xstrdup(first->dir);
	s->shown_dir = xstrdup(first->shown_dir);
	return s;
}

static const struct yaml_doc *load_merged(struct file_reader *r, const char *path,
					  const char *why)
{
	struct compose *c = r->compose;
	struct yaml_doc *doc;

	if (c->n_files == COMPOSE_FILES_MAX) {
		diags_report(r->diags, CODE_TOO_LARGE, NULL,
			     "more than %d Compose files are merged", COMPOSE_FILES_MAX);
		return NULL;
	}
	if (why && !file_exists(path)) {
		diags_report(
			r->diags, CODE_COMPOSE_MISSING, NULL,
			"COMPOSE_FILE names '%s', which does not exist: correct it in the environment or in .env",
			path);
		return NULL;
	}
	doc = xcalloc(1, sizeof(*doc));
	*GROW(c->files, c->n_files) = doc;
	if (yaml_load_layers(doc, path, NULL, 0, r->diags) < 0)
		return NULL;
	if (why)
		diags_remark(r->diags, &(struct ypos){.source = &doc->source},
			     "merged over '%s', %s", path_last(c->path), why);
	r->merge.has_tags |= doc->has_tags;
	return doc;
}

/* The last one given counts. Its variables cannot refer to the project's name. */
static const struct ynode *compose_find_project_name(const struct yaml_doc *doc,
						     const struct file_scope *s,
						     struct diags *d,
						     const struct ynode *before)
{
	struct file_scope lookup = *s;

	for (size_t i = 0; doc && i < doc->n_layers; i++) {
		struct ynode *name = ynode_get(doc->layers[i], "name");

		yaml_interpolate(name, file_scope_resolve_variable, &lookup, d);
		if (name && !ynode_is_null(name))
			before = name;
	}
	return before;
}

static struct ynode *read_first(struct file_reader *r, const struct file_scope *s,
				const char *outer, const struct compose_opts *opts)
{
	struct compose *c = r->compose;
	const char *why = find_merged(c, s, outer, opts);
	struct merged_file *files = xcalloc(c->merged.len + 1, sizeof(*files));
	const struct ynode *name = NULL;
	struct ynode *model = NULL;
	size_t n = 0;

	files[n++] = (struct merged_file){s, &c->doc};
	for (size_t i = 0; i < c->merged.len; i++) {
		const struct yaml_doc *doc = load_merged(r, c->merged.items[i], why);

		if (doc)
			files[n++] = (struct merged_file){
				merged_scope(r, s, c->merged.items[i]), doc};
	}
	for (size_t i = 0; i < n; i++)
		choose_ports(r, files[i].doc);
	for (size_t i = 0; i < n; i++)
		name = compose_find_project_name(files[i].doc, s, r->diags, name);
	compose_name_project(c, name, opts, r->diags);
	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; k < files[i].doc->n_layers; k++)
			prepare_layer(r, files[i].scope, files[i].doc->layers[k]);
	for (size_t i = 0; i < n; i++)
		model = merge_layers(r, files[i].scope, files[i].doc, model);
	free(files);
	return model;
}

struct ynode *compose_files_read(struct compose *c, const char *text, size_t len,
				 const char *outer, const struct compose_opts *opts,
				 struct diags *d)
{
	struct file_reader r = {.compose = c,
				.merge = {.owner = &c->doc, .diags = d},
				.diags = d,
				.choose_ports = opts->choose_ports};
	struct file_scope s = {.compose = c, .file = c->file, .dir = c->dir};
	struct ynode *root = NULL;

	s.shown_dir = path_dir(c->path);
	if (opts->choose_ports)
		c->claims = port_reservations_new(opts->ports_on_other_machine);
	if (yaml_load_layers(&c->doc, c->path, text, len, d) == 0) {
		r.merge.has_tags = c->doc.has_tags;
		root = read_first(&r, &s, outer, opts);
	}
	c->doc.root = root;
	free(s.shown_dir);
	release_scopes(&r);
	return root;
}

/* The last key at or above the line, or NULL. */
static const struct yentry *entry_of_line(const struct ynode *map, size_t line)
{
	const struct yentry *found = NULL;

	yaml_foreach (e, map)
		if (e->key && e->key->pos.line <= line &&
		    (!found || e->key->pos.line >= found->key->pos.line))
			found = e;
	return found;
}

/* Of several documents the last one that begins at or above the line counts. */
static const char *service_of_line(const struct yaml_doc *doc, size_t line)
{
	const char *name = NULL;

	for (size_t i = 0; i < doc->n_layers; i++) {
		const struct yentry *section = entry_of_line(doc->layers[i], line);
		const struct yentry *service;

		if (!section)
			continue;
		service = strcmp(section->key->text, "services") == 0
				  ? entry_of_line(section->value, line)
				  : NULL;
		name = service ? service->key->text : NULL;
	}
	return name;
}

char *compose_service_at(void *compose, const char *path, size_t line)
{
	const struct compose *c = compose;
	const char *name = NULL;

	if (c->doc.source.path && strcmp(c->doc.source.path, path) == 0)
		name = service_of_line(&c->doc, line);
	for (size_t i = 0; i < c->n_files && !name; i++)
		if (c->files[i]->source.path &&
		    strcmp(c->files[i]->source.path, path) == 0)
			name = service_of_line(c->files[i], line);
	return xstrdup_or_null(name);
}
