/* merge.c - merges several Compose files into one model, by Compose's rule for each key. */
#include "base/mem.h"
#include "compose/files.h"
#include "compose/values.h"

enum { SEGMENTS_MAX = 8 /* no rule reaches deeper */ };

/* How two values of one key become one. */
enum merge_rule {
	MERGE_BY_KIND, /* mappings by key, lists joined, texts replaced */
	MERGE_REPLACE,
	MERGE_VARIABLES, /* NAME=value items or NAME: value entries */
	MERGE_TEXTS,   /* a text, a list of texts, or NAME: value entries, as one list */
	MERGE_NAMES,   /* a list of names is a mapping without settings */
	MERGE_LOGGING, /* options of two different drivers do not mix */
	MERGE_BUILD,   /* a text is the context */
	MERGE_POOLS,   /* address pools, by subnet */
};

/* Two items of a list with the same identity are one: the later replaces the earlier. Caller frees. */
typedef char *identity_fn(const struct ynode *item);

/* The place in the model: "services", "kafka1", "environment". */
struct merge_path {
	const char *segments[SEGMENTS_MAX];
	size_t len;
};

struct merge_rule_row {
	const char *path; /* '*' is any one segment */
	enum merge_rule rule;
	identity_fn *identity; /* of a list's items; NULL: equal items only */
};

/* ---- identities ---- */

/* Up to '=': "KEY=value", "NET_ADMIN", "10.0.0.2". */
static char *identity_name(const struct ynode *item)
{
	return xstrndup(item->text, strcspn(item->text, "="));
}

/* The second part of "source:target:mode", or `target` of the long form. */
static char *identity_target(const struct ynode *item)
{
	const struct ynode *target = ynode_get(item, "target");
	const char *colon = strchr(item->text, ':');

	if (target)
		return xstrdup(target->text);
	return colon ? xstrndup(colon + 1, strcspn(colon + 1, ":")) : xstrdup(item->text);
}

static char *identity_mount(const struct ynode *item, const char *folder)
{
	const struct ynode *target = ynode_get(item, "target"),
			   *source = ynode_get(item, "source");

	if (target)
		return xstrdup(target->text);
	return xasprintf("%s/%s", folder, source ? source->text : item->text);
}

static char *identity_secret(const struct ynode *item)
{
	return identity_mount(item, "/run/secrets");
}

static char *identity_config(const struct ynode *item)
{
	return identity_mount(item, "");
}

static char *identity_path(const struct ynode *item)
{
	const struct ynode *path = ynode_get(item, "path");

	return xstrdup(path ? path->text : item->text);
}

static const char *merge_text_or(const struct ynode *map, const char *key,
				 const char *otherwise)
{
	const struct ynode *v = ynode_get(map, key);

	return v ? v->text : otherwise;
}

/* "address:published:target/protocol", whichever way it is written. */
static char *identity_port(const struct ynode *item)
{
	const char *text = item->text, *protocol = strchr(text, '/') ? "" : "/tcp";

	if (ynode_is_map(item))
		return xasprintf("%s:%s:%s/%s", merge_text_or(item, "host_ip", "0.0.0.0"),
				 merge_text_or(item, "published", ""),
				 merge_text_or(item, "target", ""),
				 merge_text_or(item, "protocol", "tcp"));
	if (!strchr(text, ':'))
		return xasprintf("0.0.0.0::%s%s", text, protocol);
	if (strchr(text, ':') == strrchr(text, ':'))
		return xasprintf("0.0.0.0:%s%s", text, protocol);
	return xasprintf("%s%s", text, protocol);
}

static const struct merge_rule_row rules[] = {
	{"jobs.*.*", MERGE_REPLACE, NULL}, /* they are not started */
	{"services.*.annotations", MERGE_VARIABLES, NULL},
	{"services.*.build", MERGE_BUILD, NULL},
	{"services.*.build.args", MERGE_VARIABLES, NULL},
	{"services.*.cap_add", MERGE_BY_KIND, identity_name},
	{"services.*.cap_drop", MERGE_BY_KIND, identity_name},
	{"services.*.command", MERGE_REPLACE, NULL},
	{"services.*.configs", MERGE_BY_KIND, identity_config},
	{"services.*.depends_on", MERGE_NAMES, NULL},
	{"services.*.deploy.labels", MERGE_VARIABLES, NULL},
	{"services.*.devices", MERGE_BY_KIND, identity_target},
	{"services.*.dns", MERGE_TEXTS, identity_name},
	{"services.*.dns_opt", MERGE_TEXTS, identity_name},
	{"services.*.dns_search", MERGE_TEXTS, identity_name},
	{"services.*.entrypoint", MERGE_REPLACE, NULL},
	{"services.*.env_file", MERGE_TEXTS, identity_path},
	{"services.*.environment", MERGE_VARIABLES, NULL},
	{"services.*.expose", MERGE_BY_KIND, identity_name},
	{"services.*.extra_hosts", MERGE_TEXTS, NULL},
	{"services.*.healthcheck.test", MERGE_REPLACE, NULL},
	{"services.*.label_file", MERGE_TEXTS, identity_name},
	{"services.*.labels", MERGE_VARIABLES, NULL},
	{"services.*.links", MERGE_BY_KIND, identity_name},
	{"services.*.logging", MERGE_LOGGING, NULL},
	{"services.*.networks", MERGE_NAMES, NULL},
	{"services.*.networks.*.aliases", MERGE_BY_KIND, identity_name},
	{"services.*.networks.*.link_local_ips", MERGE_BY_KIND, identity_name},
	{"services.*.ports", MERGE_BY_KIND, identity_port},
	{"services.*.profiles", MERGE_BY_KIND, identity_name},
	{"services.*.secrets", MERGE_BY_KIND, identity_secret},
	{"services.*.sysctls", MERGE_VARIABLES, NULL},
	{"services.*.tmpfs", MERGE_TEXTS, identity_name},
	{"services.*.volumes", MERGE_BY_KIND, identity_target},
	{"networks.*.ipam.config", MERGE_POOLS, NULL},
	{"networks.*.labels", MERGE_VARIABLES, NULL},
	{"volumes.*.labels", MERGE_VARIABLES, NULL},
};

static bool merge_path_is(const struct merge_path *p, const char *pattern)
{
	for (size_t i = 0; i < p->len; i++) {
		size_t n = strcspn(pattern, ".");

		if (!*pattern || (strncmp(pattern, "*", n) != 0 &&
				  (strlen(p->segments[i]) != n ||
				   strncmp(pattern, p->segments[i], n) != 0)))
			return false;
		pattern += n + (pattern[n] == '.');
	}
	return !*pattern;
}

static const struct merge_rule_row *merge_rule_find(const struct merge_path *p)
{
	static const struct merge_rule_row plain = {NULL, MERGE_BY_KIND, NULL};

	for (size_t i = 0; i < ARRAY_LEN(rules); i++)
		if (merge_path_is(p, rules[i].path))
			return &rules[i];
	return &plain;
}

/* Below the last segment that a rule may name all paths are alike: none has a rule. */
static struct merge_path merge_path_to(struct merge_path p, const char *key)
{
	if (p.len < SEGMENTS_MAX)
		p.segments[p.len++] = key;
	return p;
}

/* ---- values in one form ---- */

enum {
	ENTRIES_MAX = 2000, /* of one merged mapping or list: each is searched for each */
};

static struct ynode *merge_by_rule(struct merge *m, struct merge_path p,
				   struct ynode *base, struct ynode *over);

/* ---- one form for both sides ---- */

/* "NAME=value" as an entry; a NAME alone has no value, as in a mapping. */
static void put_variable(struct merge *m, struct ynode *map, const struct ynode *item)
{
	const char *equals = strchr(item->text, '=');
	char *name = xstrndup(item->text, strcspn(item->text, "="));
	struct ynode *value = ynode_new_text(m->owner, equals ? equals + 1 : "", item);

	value->is_null = equals == NULL;
	value->is_broken = item->is_broken;
	ynode_put(map, ynode_new_text(m->owner, name, item), value);
	free(name);
}

static struct ynode *as_variables(struct merge *m, struct ynode *n)
{
	struct ynode *map;

	if (!ynode_is_list(n))
		return n;
	map = ynode_new(m->owner, YNODE_MAP, n);
	yaml_foreach (e, n)
		if (ynode_is_scalar(e->value))
			put_variable(m, map, e->value);
	return map;
}

/* A dependency that is only named waits for the start of the other. */
static struct ynode *no_settings(struct merge *m, const struct merge_path *p,
				 const struct ynode *name)
{
	struct ynode *n;

	if (!merge_path_is(p, "services.*.depends_on")) {
		n = ynode_new_text(m->owner, "", name);
		n->is_null = true;
		return n;
	}
	n = ynode_new(m->owner, YNODE_MAP, name);
	ynode_put(n, ynode_new_text(m->owner, "condition", name),
		  ynode_new_text(m->owner, "service_started", name));
	ynode_put(n, ynode_new_text(m->owner, "required", name),
		  ynode_new_text(m->owner, "true", name));
	return n;
}

static struct ynode *as_names(struct merge *m, const struct merge_path *p,
			      struct ynode *n)
{
	struct ynode *map;

	if (!ynode_is_list(n))
		return n;
	map = ynode_new(m->owner, YNODE_MAP, n);
	yaml_foreach (e, n)
		if (ynode_is_scalar(e->value))
			ynode_put(map, e->value, no_settings(m, p, e->value));
	return map;
}

static struct ynode *as_build(struct merge *m, struct ynode *n)
{
	struct ynode *map;

	if (!ynode_is_scalar(n) || ynode_is_null(n))
		return n;
	map = ynode_new(m->owner, YNODE_MAP, n);
	ynode_put(map, ynode_new_text(m->owner, "context", n), n);
	return map;
}

/* "name=value"; a list of values (extra_hosts) has one item for each. */
static void merge_append_pair(struct merge *m, struct ynode *list,
			      const struct ynode *key, const struct ynode *value)
{
	char *printed, *text;

	if (ynode_is_list(value)) {
		yaml_foreach (one, value)
			merge_append_pair(m, list, key, one->value);
		return;
	}
	printed = value_print(value);
	text = ynode_is_null(value) ? xstrdup(key->text)
				    : xasprintf("%s=%s", key->text, printed);
	ynode_put(list, NULL, ynode_new_text(m->owner, text, key));
	free(text);
	free(printed);
}

/* env_file has mappings that are items, extra_hosts one that is the list. */
static struct ynode *as_texts(struct merge *m, const struct merge_path *p,
			      struct ynode *n)
{
	struct ynode *list;

	if (ynode_is_list(n))
		return n;
	list = ynode_new(m->owner, YNODE_LIST, n);
	if (ynode_is_scalar(n) || merge_path_is(p, "services.*.env_file"))
		ynode_put(list, NULL, n);
	else
		yaml_foreach (e, n)
			merge_append_pair(m, list, e->key, e->value);
	return list;
}

/* ---- merging ---- */

static bool is_too_large(struct merge *m, const struct ynode *base,
			 const struct ynode *over)
{
	if (base->len + over->len <= ENTRIES_MAX)
		return false;
	diags_report(m->diags, CODE_TOO_LARGE, over,
		     "%zu values are merged with %zu: %d together is the most", over->len,
		     base->len, ENTRIES_MAX);
	return true;
}

struct ynode *merge_resolve_tags(struct merge *m, struct ynode *n)
{
	struct ynode *copy;

	if (!m->has_tags || n->len == 0)
		return n;
	copy = ynode_new(m->owner, n->kind, n);
	for (size_t i = 0; i < n->len; i++)
		if (n->items[i].value->tag != YNODE_RESET)
			*GROW(copy->items, copy->len) = (struct yentry){
				n->items[i].key,
				merge_resolve_tags(m, n->items[i].value)};
	return copy;
}

static struct ynode *merge_maps(struct merge *m, struct merge_path p, struct ynode *base,
				struct ynode *over)
{
	struct ynode *out;

	if (is_too_large(m, base, over))
		return over;
	out = ynode_new(m->owner, YNODE_MAP, base);
	yaml_foreach (e, base)
		*GROW(out->items, out->len) = *e;
	yaml_foreach (e, over) {
		struct ynode *old = ynode_get(out, e->key->text);

		if (e->value->tag == YNODE_RESET)
			ynode_drop(out, e->key->text);
		else if (!old || e->value->tag == YNODE_OVERRIDE)
			ynode_put(out, e->key, merge_resolve_tags(m, e->value));
		else
			ynode_put(out,
				  ynode_is_scalar(e->value) && !ynode_is_null(e->value)
					  ? e->key
					  : ynode_key(out, e->key->text),
				  merge_by_rule(m, merge_path_to(p, e->key->text), old,
						e->value));
	}
	return out;
}

/* Where in the list is what the item stands for? */
static size_t find_item(const struct ynode *list, const struct ynode *item,
			identity_fn *identity)
{
	char *wanted = identity ? identity(item) : NULL;
	size_t i = 0;

	for (; i < list->len; i++) {
		char *id = identity ? identity(list->items[i].value) : NULL;
		bool is_it = identity ? strcmp(id, wanted) == 0
				      : ynode_equal(list->items[i].value, item);

		free(id);
		if (is_it)
			break;
	}
	free(wanted);
	return i;
}

static struct ynode *merge_lists(struct merge *m, struct ynode *base, struct ynode *over,
				 identity_fn *identity)
{
	struct ynode *out;

	if (is_too_large(m, base, over))
		return over;
	out = ynode_new(m->owner, YNODE_LIST, base);
	yaml_foreach (e, base)
		ynode_put(out, NULL, e->value);
	yaml_foreach (e, over) {
		size_t i = find_item(out, e->value, identity);

		if (e->value->tag == YNODE_RESET)
			continue;
		if (i == out->len)
			ynode_put(out, NULL, merge_resolve_tags(m, e->value));
		else
			out->items[i].value = merge_resolve_tags(m, e->value);
	}
	return out;
}

/* The pools of the upper file, each over the lower one's of the same subnet. */
static struct ynode *merge_pools(struct merge *m, struct merge_path p, struct ynode *base,
				 struct ynode *over)
{
	struct ynode *out = ynode_new(m->owner, YNODE_LIST, over);

	yaml_foreach (e, over) {
		struct ynode *pool = e->value;

		yaml_foreach (old, base)
			if (ynode_is_map(old->value) && ynode_is_map(e->value) &&
			    strcmp(merge_text_or(old->value, "subnet", ""),
				   merge_text_or(e->value, "subnet", "")) == 0)
				pool = merge_maps(m, p, old->value, e->value);
		ynode_put(out, NULL, pool);
	}
	return out;
}

static bool is_same_driver(const struct ynode *base, const struct ynode *over)
{
	const struct ynode *a = ynode_get(base, "driver"), *b = ynode_get(over, "driver");

	return !a || !b || strcmp(a->text, b->text) == 0;
}

static struct ynode *merge_by_kind(struct merge *m, struct merge_path p,
				   const struct merge_rule_row *rule, struct ynode *base,
				   struct ynode *over)
{
	if (!ynode_is_null(base) && base->kind != over->kind) {
		diags_report(m->diags, CODE_WRONG_SHAPE, over,
			     "'%s' is %s here and %s in %s:%zu, which it is merged with",
			     p.len ? p.segments[p.len - 1] : "the file",
			     ynode_kind_name(over), ynode_kind_name(base),
			     base->pos.source->path, base->pos.line);
		return base;
	}
	if (base->kind == YNODE_SCALAR)
		return merge_resolve_tags(m, over);
	return ynode_is_map(base) ? merge_maps(m, p, base, over)
				  : merge_lists(m, base, over, rule->identity);
}

static struct ynode *merge_by_rule(struct merge *m, struct merge_path p,
				   struct ynode *base, struct ynode *over)
{
	const struct merge_rule_row *rule = merge_rule_find(&p);

	if (over->tag == YNODE_OVERRIDE || rule->rule == MERGE_REPLACE)
		return merge_resolve_tags(m, over);
	if (ynode_is_null(over))
		return base;
	if (rule->rule == MERGE_VARIABLES)
		return merge_by_kind(m, p, rule, as_variables(m, base),
				     as_variables(m, over));
	if (rule->rule == MERGE_TEXTS && !ynode_is_null(base))
		return merge_lists(m, as_texts(m, &p, base), as_texts(m, &p, over),
				   rule->identity);
	if (rule->rule == MERGE_NAMES)
		return merge_by_kind(m, p, rule, as_names(m, &p, base),
				     as_names(m, &p, over));
	if (rule->rule == MERGE_BUILD)
		return merge_by_kind(m, p, rule, as_build(m, base), as_build(m, over));
	if (rule->rule == MERGE_LOGGING && !is_same_driver(base, over))
		return over;
	if (rule->rule == MERGE_POOLS && ynode_is_list(base) && ynode_is_list(over))
		return merge_pools(m, p, base, over);
	return merge_by_kind(m, p, rule, base, over);
}

struct ynode *merge_entries(struct merge *m, const char *section, struct ynode *base,
			    struct ynode *over)
{
	struct merge_path p = {.segments = {section, "*"}, .len = 2};

	return merge_by_rule(m, p, base, over);
}

struct ynode *merge_files(struct merge *m, struct ynode *base, struct ynode *over)
{
	return base ? merge_by_rule(m, (struct merge_path){.len = 0}, base, over)
		    : merge_resolve_tags(m, over);
}
