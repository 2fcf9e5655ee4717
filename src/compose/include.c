/* include.c - `include` and `extends`: parts of the model that are in other files. */
#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/dotenv.h"
#include "compose/files.h"
#include "compose/values.h"

/* ---- variables that are only named ---- */

/* "NAME" in a list becomes "NAME=value", "NAME:" in a mapping gets it. */
static void resolve_variable(struct ynode *value, const char *name,
			     const struct file_scope *s, bool is_entry)
{
	const char *text = name_index_value(&s->dotenv_names, &s->dotenv, name);
	char *item;

	if (!text || compose_variable(s->compose, name))
		return;
	item = is_entry ? xstrdup(text) : xasprintf("%s=%s", name, text);
	ynode_set_text(value, item);
	free(item);
}

void model_resolve_variables(struct ynode *model, const struct file_scope *s)
{
	yaml_foreach (e, ynode_get(model, "services"))
		yaml_foreach (v, ynode_get(e->value, "environment")) {
			if (v->key && ynode_is_null(v->value))
				resolve_variable(v->value, v->key->text, s, true);
			else if (!v->key && ynode_is_scalar(v->value) &&
				 !strchr(v->value->text, '='))
				resolve_variable(v->value, v->value->text, s, false);
		}
}

/* ---- include ---- */

/* Everything else at the top of an included file is its own business. */
static const char *const sections[] = {"services", "networks", "volumes", "secrets",
				       "configs"};

static bool check_circle(const struct file_scope *s, const char *file,
			 const struct ynode *at, struct diags *d)
{
	int depth = 0;

	for (; s; s = s->parent, depth++)
		if (strcmp(s->file, file) == 0) {
			diags_report(
				d, CODE_COMPOSE_DANGLING, at,
				"'include' goes in a circle: this file is read already");
			return false;
		}
	if (depth < COMPOSE_DEPTH_MAX)
		return true;
	diags_report(d, CODE_TOO_LARGE, at,
		     "files include each other over more than %d levels",
		     COMPOSE_DEPTH_MAX);
	return false;
}

static const char *look_up_parent(void *arg, const char *name)
{
	const struct file_scope *s = arg;
	const char *value = compose_variable(s->compose, name);

	for (; s && !value; s = s->parent)
		value = name_index_value(&s->dotenv_names, &s->dotenv, name);
	return value;
}

static void load_env_file(struct file_scope *s, const char *path, bool must,
			  const struct ynode *at, struct diags *d)
{
	struct dotenv_file file = {.path = path,
				   .may_lack = !must,
				   .outside = look_up_parent,
				   .arg = s,
				   .diags = d,
				   .at = at};

	dotenv_read(&file, &s->dotenv);
	name_index_add_pairs(&s->dotenv_names, &s->dotenv);
}

/* Those that are named, else the .env in the included file's folder. */
static void load_variables(struct file_reader *r, struct file_scope *s,
			   const struct ynode *env_file)
{
	struct text_list names = {0};
	char *path;

	if (!env_file || ynode_is_null(env_file)) {
		path = path_join(s->dir, ".env");
		if (strcmp(s->dir, r->compose->dir) != 0)
			load_env_file(s, path, false, NULL, r->diags);
		free(path);
		return;
	}
	(void)compose_read_texts(env_file, "env_file", &names,
				 r->diags); /* reports errors itself */
	for (size_t i = 0; i < names.len; i++) {
		path = file_scope_path(s->parent, names.items[i]);
		if (strcmp(path, "/dev/null") != 0)
			load_env_file(s, path, true, env_file, r->diags);
		free(path);
	}
	text_list_release(&names);
}

/* A path, or a mapping with one or several; all but the first are merged over it. */
static bool read_paths(struct file_reader *r, const struct file_scope *s,
		       const struct ynode *entry, struct text_list *out)
{
	const struct ynode *path = ynode_is_map(entry) ? ynode_get(entry, "path") : entry;
	struct text_list names = {0};

	if (!path)
		diags_report(r->diags, CODE_KEY_MISSING, entry,
			     "an entry of 'include' needs a 'path'");
	else
		(void)compose_read_texts(path, "include", &names,
					 r->diags); /* reports errors itself */
	for (size_t i = 0; i < names.len; i++) {
		if (compose_path_is_remote(names.items[i]))
			diags_report(r->diags, CODE_COMPOSE_UNSUPPORTED, path,
				     "'%s' is not on this machine: fetch it, and include "
				     "the copy",
				     names.items[i]);
		else
			text_list_take(out, file_scope_path(s, names.items[i]));
	}
	text_list_release(&names);
	return out->len > 0;
}

static struct ynode *load_entry(struct file_reader *r, const struct file_scope *s,
				const struct ynode *entry)
{
	const struct ynode *dir = ynode_get(entry, "project_directory");
	struct text_list paths = {0};
	struct ynode *model = NULL;

	if (read_paths(r, s, entry, &paths)) {
		struct file_scope *own = file_scope_new(r, s, paths.items[0],
							dir ? dir->text : NULL);

		if (check_circle(s, own->file, entry, r->diags)) {
			load_variables(r, own, ynode_get(entry, "env_file"));
			model = file_reader_model(r, own, &paths, entry);
		}
	}
	text_list_release(&paths);
	return model;
}

/* What both define is merged: the including file has the last word. */
static void import_section(struct file_reader *r, struct ynode *model,
			   const char *section, const struct ynode *from)
{
	const struct ynode *old = ynode_get(model, section);
	struct ynode *all;

	if (!ynode_is_map(from) || (old && !ynode_is_null(old) && !ynode_is_map(old)))
		return;
	all = ynode_new(r->merge.owner, YNODE_MAP, old ? old : from);
	yaml_foreach (e, old)
		ynode_put(all, e->key, e->value);
	yaml_foreach (e, from) {
		struct ynode *own = ynode_get(all, e->key->text);

		ynode_put(all, own ? ynode_key(all, e->key->text) : e->key,
			  own ? merge_entries(&r->merge, section, e->value, own)
			      : e->value);
	}
	ynode_put(model,
		  old ? ynode_key(model, section)
		      : ynode_new_text(r->merge.owner, section, from),
		  all);
}

struct ynode *file_reader_include(struct file_reader *r, const struct file_scope *s,
				  struct ynode *model)
{
	const struct ynode *include = ynode_get(model, "include");
	struct ynode *out;

	if (!include)
		return model;
	out = ynode_new(r->merge.owner, YNODE_MAP, model);
	yaml_foreach (e, model)
		if (e->value != include)
			ynode_put(out, e->key, e->value);
	if (!ynode_is_list(include) && !ynode_is_null(include))
		diags_report(r->diags, CODE_WRONG_SHAPE, include,
			     "'include' must be a list of files, not %s",
			     ynode_kind_name(include));
	yaml_foreach (e, ynode_is_list(include) ? include : NULL) {
		const struct ynode *imported = load_entry(r, s, e->value);

		for (size_t i = 0; imported && i < ARRAY_LEN(sections); i++)
			import_section(r, out, sections[i],
				       ynode_get(imported, sections[i]));
	}
	return out;
}

/* ---- extends ---- */

/* The services that are being extended, the last one first. */
struct extension {
	const struct extension *before;
	const char *file;
	const char *name;
	int depth;
};

/* The same file has other variables when another scope refers to it. */
static struct extended_file load_extended(struct file_reader *r,
					  const struct file_scope *s, const char *path,
					  const struct ynode *at)
{
	struct extended_file f = {.scope = file_scope_new(r, s, path, NULL)};
	const struct yaml_doc *doc;
	struct ynode *model = NULL;

	for (size_t i = 0; i < r->n_extended; i++)
		if (strcmp(r->extended[i].scope->file, f.scope->file) == 0 &&
		    r->extended[i].scope->parent == s)
			return r->extended[i];
	doc = file_reader_load(r, f.scope, path, at);
	for (size_t i = 0; doc && i < doc->n_layers; i++)
		model = merge_files(&r->merge, model, doc->layers[i]);
	f.services = ynode_get(model, "services");
	if (doc && !ynode_is_map(f.services))
		diags_report(r->diags, CODE_COMPOSE_DANGLING, at,
			     "'%s' has no 'services'", path);
	*GROW(r->extended, r->n_extended) = f;
	return f;
}

/* Is it extended by itself, or over too many steps? */
static bool check_extension(const struct extension *x, const struct ynode *at,
			    struct diags *d)
{
	for (const struct extension *b = x->before; b; b = b->before)
		if (strcmp(b->file, x->file) == 0 && strcmp(b->name, x->name) == 0) {
			diags_report(d, CODE_COMPOSE_DANGLING, at,
				     "'extends' goes in a circle: service '%s' extends "
				     "itself",
				     x->name);
			return false;
		}
	if (x->depth <= COMPOSE_DEPTH_MAX)
		return true;
	diags_report(d, CODE_TOO_LARGE, at,
		     "services extend each other over more than %d steps",
		     COMPOSE_DEPTH_MAX);
	return false;
}

static struct ynode *extend(struct file_reader *r, const struct file_scope *s,
			    struct ynode *services, const struct extension *x);

/* The service that is extended, with what it extends itself; NULL: there is none, which was reported. */
static struct ynode *find_base(struct file_reader *r, const struct file_scope *s,
			       struct ynode *services, const struct extension *x,
			       const struct ynode *extends)
{
	const struct ynode *name = ynode_is_map(extends) ? ynode_get(extends, "service")
							 : extends;
	const struct ynode *file = ynode_get(extends, "file");
	struct extension next = {.before = x, .depth = x->depth + 1};
	struct extended_file f = {.scope = s, .services = services};

	if (!ynode_is_scalar(name) || ynode_is_null(name)) {
		diags_report(r->diags, CODE_KEY_MISSING, extends,
			     "'extends' needs the name of a 'service'");
		return NULL;
	}
	if (file && !ynode_is_null(file)) {
		char *path = file_scope_path(s, file->text);

		f = load_extended(r, s, path, file);
		free(path);
		if (!ynode_is_map(f.services))
			return NULL;
	}
	next.file = f.scope->file;
	next.name = name->text;
	if (!ynode_get(f.services, name->text)) {
		diags_report(r->diags, CODE_COMPOSE_DANGLING, name,
			     "service '%s' extends '%s', which is not in %s", x->name,
			     name->text, f.scope == s ? "this file" : file->text);
		return NULL;
	}
	return check_extension(&next, name, r->diags)
		       ? extend(r, f.scope, f.services, &next)
		       : NULL;
}

/* The service as it is in the end, which also is what is in the list from now on. */
static struct ynode *extend(struct file_reader *r, const struct file_scope *s,
			    struct ynode *services, const struct extension *x)
{
	struct ynode *own = ynode_get(services, x->name);
	const struct ynode *extends = ynode_get(own, "extends");
	struct ynode *base, *alone;

	if (!extends)
		return own;
	alone = ynode_new(r->merge.owner, YNODE_MAP, own);
	yaml_foreach (e, own)
		if (e->value != extends)
			ynode_put(alone, e->key, e->value);
	base = find_base(r, s, services, x, extends);
	if (ynode_is_map(base))
		alone = merge_entries(&r->merge, "services",
				      merge_resolve_tags(&r->merge, base), alone);
	/* What it lacks then is no mistake of its own. */
	alone->is_broken = !ynode_is_map(base) || base->is_broken;
	ynode_put(services, ynode_key(services, x->name), alone);
	return alone;
}

static bool has_extends(const struct ynode *services)
{
	yaml_foreach (e, ynode_is_map(services) ? services : NULL)
		if (ynode_get(e->value, "extends"))
			return true;
	return false;
}

struct ynode *file_reader_extend(struct file_reader *r, const struct file_scope *s,
				 struct ynode *model)
{
	struct ynode *services = ynode_get(model, "services");

	if (!has_extends(services))
		return model;
	for (size_t i = 0; i < services->len; i++) {
		struct extension first = {.file = s->file,
					  .name = services->items[i].key->text};

		(void)extend(r, s, services, &first);
	}
	return model;
}
