/* secrets.c - `secrets` and `configs`, at the top level and of a service. */
#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "compose/readers.h"

static const char *what_of(bool is_secret)
{
	return is_secret ? "secret" : "config";
}

/* ---- the top level ---- */

static void read_from_environment(struct compose_reader *r, struct file_object *o,
				  const struct ynode *v)
{
	const char *value;

	if (!compose_check_scalar(v, "environment", r->diags))
		return;
	value = compose_variable(r->compose, v->text);
	o->text = xstrdup_or_null(value);
	o->variable = xstrdup(v->text);
}

/* A file that cannot be read here has nothing to mask; the engine mounts it. */
static void file_object_add_secrets(const struct file_object *o)
{
	struct strbuf text = STRBUF_INIT;
	struct err unread = {0};

	if (o->text)
		strbuf_addstr(&text, o->text);
	else if (o->file && path_is_file(o->file))
		(void)file_read(o->file, YAML_MAX_SCALAR, &text, &unread);
	if (o->is_secret || o->variable)
		secret_add_setting("secret", strbuf_text(&text));
	else
		secret_add_parts(strbuf_text(&text));
	strbuf_release(&text);
}

static void read_object(struct compose_reader *r, const struct yentry *e, bool is_secret)
{
	struct file_object *o = GROW(r->compose->file_objects,
				     r->compose->n_file_objects);
	const struct ynode *file = ynode_get(e->value, "file"),
			   *variable = ynode_get(e->value, "environment"),
			   *content = ynode_get(e->value, "content");
	const struct ynode *external = ynode_get(e->value, "external");

	*o = (struct file_object){
		.key = xstrdup(e->key->text), .is_secret = is_secret, .at = e->key};
	if (external && strcmp(external->text, "false") != 0)
		return; /* a mistake of the service that uses it, if one does */
	if (file && compose_check_scalar(file, "file", r->diags))
		o->file = compose_absolute_path(r->compose, file->text);
	else if (file)
		return;
	else if (variable)
		read_from_environment(r, o, variable);
	else if (content && compose_check_scalar(content, "content", r->diags))
		o->text = xstrdup(content->text);
	else if (!content)
		diags_report(r->diags, CODE_KEY_MISSING, e->key,
			     "%s '%s' needs a 'file', 'environment' or 'content'",
			     what_of(is_secret), o->key);
	file_object_add_secrets(o);
}

void read_file_objects(struct compose_reader *r, const struct ynode *root)
{
	const struct ynode *secrets = ynode_get(root, "secrets"),
			   *configs = ynode_get(root, "configs");

	yaml_foreach (e, ynode_is_map(secrets) ? secrets : NULL)
		read_object(r, e, true);
	yaml_foreach (e, ynode_is_map(configs) ? configs : NULL)
		read_object(r, e, false);
}

/* ---- of a service ---- */

static const struct file_object *find_object(const struct compose *c, const char *key,
					     bool is_secret)
{
	for (size_t i = 0; i < c->n_file_objects; i++)
		if (c->file_objects[i].is_secret == is_secret &&
		    strcmp(c->file_objects[i].key, key) == 0)
			return &c->file_objects[i];
	return NULL;
}

bool read_file_mode(const struct ynode *n, unsigned *out, struct diags *d)
{
	char *number = ynode_is_scalar(n) ? value_print(n) : xstrdup("");
	/* Unquoted it is one of YAML's numbers, which is decimal by now. */
	bool is_octal = !n->is_plain || n->interpolated;
	char *end = NULL;
	long mode = strtol(number, &end, is_octal ? 8 : 10);
	bool ok = *number && !*end && mode >= 0 && mode <= 07777;

	if (ok)
		*out = (unsigned)mode;
	else
		diags_report(d, CODE_WRONG_VALUE, n,
			     "'mode' must be an octal number such as 0440, not '%s'",
			     n->text);
	free(number);
	return ok;
}

static void mount_file(struct service *s, const struct file_object *o, const char *target)
{
	struct mount_map *m = GROW(s->spec.mounts, s->spec.n_mounts);

	*m = (struct mount_map){.kind = MOUNT_BIND,
				.source = xstrdup(o->file),
				.target = xstrdup(target),
				.is_read_only = true};
}

static void file_object_copy_text(struct compose_reader *r, struct service *s,
				  const struct file_object *o, const char *target,
				  const struct ynode *use)
{
	enum { ID_MAX = 07777777 }; /* as an archive can hold it */
	const struct ynode *mode = ynode_get(use, "mode"), *uid = ynode_get(use, "uid"),
			   *gid = ynode_get(use, "gid");
	int64_t id;
	struct file_copy *f = GROW(s->copies, s->n_copies);

	*f = (struct file_copy){
		.path = xstrdup(target), .text = xstrdup(o->text), .mode = 0444};
	if (mode)
		(void)read_file_mode(mode, &f->mode,
				     r->diags); /* reports errors itself */
	if (uid && compose_read_int(uid, "uid", 0, ID_MAX, &id, r->diags))
		f->uid = (unsigned)id;
	if (gid && compose_read_int(gid, "gid", 0, ID_MAX, &id, r->diags))
		f->gid = (unsigned)id;
	if (strlen(target) > TAR_NAME_MAX)
		diags_report(r->diags, CODE_WRONG_VALUE, use,
			     "the path '%s' is longer than %d characters", target,
			     TAR_NAME_MAX);
	if (!o->is_secret)
		pair_list_set(&s->files, target, o->text);
}

/* Where it is in the container; caller frees. */
static char *file_object_target(const struct ynode *use, const char *key, bool is_secret)
{
	const struct ynode *target = ynode_get(use, "target");
	const char *name = target && !ynode_is_null(target) ? target->text : key;

	return *name == '/' ? xstrdup(name)
			    : xasprintf("%s/%s", is_secret ? "/run/secrets" : "", name);
}

/* What there is nothing to mount or copy of. */
static void file_object_report_missing(struct compose_reader *r,
				       const struct file_object *o,
				       const struct ynode *at)
{
	const char *what = what_of(o->is_secret);

	if (o->file)
		diags_report(r->diags, CODE_COMPOSE_DANGLING, at,
			     "the file of %s '%s' is not there: '%s'", what, o->key,
			     o->file);
	else if (o->variable)
		diags_report(r->diags, CODE_COMPOSE_DANGLING, at,
			     "%s '%s' is the value of the variable %s, which is not set",
			     what, o->key, o->variable);
	else
		diags_report(
			r->diags, CODE_COMPOSE_UNSUPPORTED, at,
			"%s '%s' is external, which only swarms have: give its 'file'",
			what, o->key);
}

static void use_object(struct compose_reader *r, struct service *s,
		       const struct ynode *use, bool is_secret)
{
	const struct ynode *source = ynode_is_map(use) ? ynode_get(use, "source") : use;
	const struct file_object *o;
	char *target;

	if (!source || !compose_check_scalar(source, what_of(is_secret), r->diags))
		return;
	o = find_object(r->compose, source->text, is_secret);
	if (!o) {
		diags_report(r->diags, CODE_COMPOSE_DANGLING, source,
			     "%s '%s' is not among the file's '%ss'", what_of(is_secret),
			     source->text, what_of(is_secret));
		return;
	}
	target = file_object_target(use, o->key, is_secret);
	if (o->file && (r->compose->has_hosts || file_exists(o->file)))
		mount_file(s, o, target);
	else if (o->text)
		file_object_copy_text(r, s, o, target, use);
	else
		file_object_report_missing(r, o, source);
	free(target);
}

static void use_objects(struct compose_reader *r, struct service *s,
			const struct ynode *v, bool is_secret)
{
	if (!ynode_is_list(v) && !ynode_is_null(v))
		diags_report(r->diags, CODE_WRONG_SHAPE, v,
			     "'%ss' of a service must be a list, not %s",
			     what_of(is_secret), ynode_kind_name(v));
	yaml_foreach (e, ynode_is_list(v) ? v : NULL)
		use_object(r, s, e->value, is_secret);
}

void read_secrets(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	use_objects(r, s, v, true);
}

void read_configs(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	use_objects(r, s, v, false);
}
