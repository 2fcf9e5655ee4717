#include "compose/build.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/readers.h"

void service_build_free(struct service_build *b)
{
	if (!b)
		return;
	FREE_TEXTS(b->context, b->dockerfile, b->text, b->target, b->network,
		   b->plugin_key);
	pair_list_release(&b->args);
	free(b);
}

bool service_lacks_dockerfile(const struct service *s)
{
	const struct ynode *policy = ynode_get(s->map, "pull_policy");

	return s->has_build && !s->replica_of && !s->build->is_remote &&
	       s->build->dockerfile && !file_exists(s->build->dockerfile) &&
	       (!ynode_get(s->map, "image") ||
		(policy && word_list_has("never build", policy->text)));
}

int service_build_dockerfile(const struct service_build *b, struct strbuf *out,
			     struct err *e)
{
	if (b->dockerfile)
		return file_read(b->dockerfile, DOCKERFILE_MAX, out, e);
	strbuf_addstr(out, b->text);
	return 0;
}

/* NULL: it is missing or empty. Caller frees. */
static char *build_read_text(struct compose_reader *r, const struct ynode *map,
			     const char *key)
{
	char *text = ynode_is_null(ynode_get(map, key)) ? NULL
							: compose_read_text(r, map, key);

	if (text && *text)
		return text;
	free(text);
	return NULL;
}

/* One without a value is that of the project's variables, or is not passed. */
static void build_read_arg(struct compose_reader *r, struct service_build *b,
			   const struct yentry *e)
{
	const char *written = e->value->text,
		   *equals = e->key ? NULL : strchr(written, '=');
	char *name = e->key ? xstrdup(e->key->text)
			    : xstrndup(written, strcspn(written, "="));
	char *value;

	if (e->key && !ynode_is_null(e->value))
		value = value_print(e->value);
	else
		value = xstrdup_or_null(equals ? equals + 1
					       : compose_variable(r->compose, name));
	if (value) {
		secret_add_setting(name, value);
		pair_list_set(&b->args, name, value);
	}
	FREE_TEXTS(name, value);
}

static void build_read_args(struct compose_reader *r, struct service_build *b,
			    const struct ynode *args)
{
	if (!args || !compose_check_items(args, "'args'", r->diags))
		return;
	yaml_foreach (e, args)
		if (ynode_is_null(e->value) ||
		    compose_check_scalar(e->value, "args", r->diags))
			build_read_arg(r, b, e);
}

/* Other keys, such as `cache_from` and `labels`, do not change what runs in the image. */
static char *build_find_plugin_key(const struct ynode *map)
{
	static const char *const keys[] = {
		"additional_contexts", "secrets",     "ssh",
		"entitlements",        "extra_hosts", "privileged"};

	for (size_t i = 0; i < ARRAY_LEN(keys); i++)
		if (!ynode_is_null(ynode_get(map, keys[i])))
			return xstrdup(keys[i]);
	return NULL;
}

/* The project's folder; an included file has its own. Caller frees. */
static char *build_default_context(const struct compose *c, const struct ynode *v)
{
	const char *file = v->pos.source ? v->pos.source->path : NULL;
	char *real = file && !text_list_has(&c->merged, file) ? realpath(file, NULL)
							      : NULL;
	char *dir = real ? path_dir(real) : xstrdup(c->dir);

	free(real);
	return dir;
}

void read_build(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	struct service_build *b;
	char *context, *dockerfile;

	if (ynode_is_null(v) ||
	    (!ynode_is_scalar(v) && !compose_check_map(v, "'build'", r->diags)))
		return;
	s->has_build = true;
	s->build = b = xcalloc(1, sizeof(*b));
	context = ynode_is_scalar(v) ? xstrdup(v->text)
				     : build_read_text(r, v, "context");
	dockerfile = build_read_text(r, v, "dockerfile");
	b->is_remote = context && compose_path_is_remote(context);
	b->context = !context       ? build_default_context(r->compose, v)
		     : b->is_remote ? xstrdup(context)
				    : compose_absolute_path(r->compose, context);
	if (b->is_remote)
		secret_add_parts(context);
	b->text = build_read_text(r, v, "dockerfile_inline");
	if (!b->text)
		b->dockerfile = path_join(b->context,
					  dockerfile ? dockerfile : "Dockerfile");
	b->target = build_read_text(r, v, "target");
	b->network = build_read_text(r, v, "network");
	b->plugin_key = build_find_plugin_key(v);
	build_read_args(r, b, ynode_get(v, "args"));
	FREE_TEXTS(context, dockerfile);
}
