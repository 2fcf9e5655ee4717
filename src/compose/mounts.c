/* mounts.c - the keys `volumes` and `tmpfs` of a service. */
#include "base/file.h"
#include "base/mem.h"
#include "compose/readers.h"

static bool is_path(const char *source)
{
	return *source == '.' || *source == '/' || *source == '~';
}

static struct mount_map *service_add_mount(struct service *s, enum mount_kind kind,
					   const char *target)
{
	struct mount_map *m = GROW(s->spec.mounts, s->spec.n_mounts);

	m->kind = kind;
	m->target = xstrdup(target);
	return m;
}

static void use_volume(struct compose_reader *r, struct mount_map *m,
		       const struct ynode *at, const char *key)
{
	struct resource *volume = compose_volume(r->compose, key);

	if (volume) {
		volume->is_used = true;
		m->source = xstrdup(volume->name);
	} else {
		diags_report(
			r->diags, CODE_COMPOSE_DANGLING, at,
			"volume '%s' is not among the file's 'volumes' (a path starts with "
			"'./' or '/')",
			key);
	}
}

static void set_propagation(struct mount_map *m, const char *word)
{
	free(m->propagation);
	m->propagation = xstrdup(word);
}

/* Compose ignores an unknown option and starts the service, and so does kchaos. */
static void read_option(struct compose_reader *r, struct mount_map *m,
			const struct ynode *at, const char *word)
{
	static const char *const harmless[] = {"",          "rw",         "cached",
					       "delegated", "consistent", NULL};
	static const char *const propagations[] = {
		"private", "rprivate", "shared", "rshared", "slave", "rslave", NULL};

	if (word_is_one_of(word, harmless))
		return;
	if (strcmp(word, "ro") == 0)
		m->is_read_only = true;
	else if (strcmp(word, "z") == 0 || strcmp(word, "Z") == 0)
		m->selinux = *word;
	else if (strcmp(word, "nocopy") == 0)
		m->no_copy = true;
	else if (word_is_one_of(word, propagations))
		set_propagation(m, word);
	else
		diags_report(r->diags, CODE_COMPOSE_IGNORED, at,
			     "volume option '%s' is ignored: Compose knows ro, rw, z, Z, "
			     "nocopy and the kinds of propagation",
			     word);
}

/* What is behind the second colon, word by word. */
static void read_mode(struct compose_reader *r, struct mount_map *m,
		      const struct ynode *at, const char *mode)
{
	while (*mode) {
		size_t n = strcspn(mode, ",");
		char *word = xstrndup(mode, n);

		read_option(r, m, at, word);
		free(word);
		mode += n + (mode[n] == ',');
	}
}

/* [source:]target[:mode] */
static void mount_read_short(struct compose_reader *r, struct service *s,
			     const struct ynode *v)
{
	const char *first = strchr(v->text, ':');
	const char *second = first ? strchr(first + 1, ':') : NULL;
	char *source, *target;
	struct mount_map *m;

	if (!first) {
		(void)service_add_mount(s, MOUNT_VOLUME,
					v->text); /* without a name: anonymous */
		return;
	}
	source = xstrndup(v->text, (size_t)(first - v->text));
	target = second ? xstrndup(first + 1, (size_t)(second - first - 1))
			: xstrdup(first + 1);
	if (*target != '/')
		diags_report(r->diags, CODE_WRONG_VALUE, v,
			     "'%s' is no absolute path in the container", target);
	m = service_add_mount(s, is_path(source) ? MOUNT_BIND : MOUNT_VOLUME, target);
	if (second)
		read_mode(r, m, v, second + 1);
	if (m->kind == MOUNT_BIND) {
		m->source = compose_absolute_path(r->compose, source);
		m->makes_source = true;
	} else {
		use_volume(r, m, v, source);
	}
	free(source);
	free(target);
}

static void read_bind(struct compose_reader *r, struct mount_map *m,
		      const struct ynode *map)
{
	const struct ynode *source = ynode_get(map, "source"),
			   *bind = ynode_get(map, "bind");
	const struct ynode *propagation = ynode_get(bind, "propagation"),
			   *selinux = ynode_get(bind, "selinux");

	if (!source) {
		diags_report(r->diags, CODE_KEY_MISSING, map,
			     "a bind mount needs a 'source'");
		return;
	}
	m->source = compose_absolute_path(r->compose, source->text);
	m->makes_source = true;
	compose_read_flag(r, bind, "create_host_path", &m->makes_source);
	if (propagation && !ynode_is_null(propagation))
		set_propagation(m, propagation->text);
	if (selinux)
		m->selinux = *selinux->text;
}

static void read_volume_options(struct compose_reader *r, struct mount_map *m,
				const struct ynode *map)
{
	const struct ynode *subpath = ynode_get(map, "subpath");

	compose_read_flag(r, map, "nocopy", &m->no_copy);
	if (subpath && compose_check_scalar(subpath, "subpath", r->diags) &&
	    *subpath->text)
		m->subpath = xstrdup(subpath->text);
}

static void tmpfs_options(struct compose_reader *r, struct mount_map *m,
			  const struct ynode *map)
{
	const struct ynode *size = ynode_get(map, "size"), *mode = ynode_get(map, "mode");
	unsigned bits = 0;
	int64_t bytes = 0;

	if (mode && !read_file_mode(mode, &bits, r->diags))
		return;
	if (size && !value_bytes(size->text, &bytes))
		(void)compose_report_value(size, "size", "a size such as 64m", r->diags);
	if (bytes > 0 && mode)
		m->options = xasprintf("size=%lld,mode=%o", (long long)bytes, bits);
	else if (bytes > 0)
		m->options = xasprintf("size=%lld", (long long)bytes);
	else if (mode)
		m->options = xasprintf("mode=%o", bits);
}

static void mount_read_long(struct compose_reader *r, struct service *s,
			    const struct ynode *map)
{
	const struct ynode *type = ynode_get(map, "type"),
			   *target = ynode_get(map, "target");
	const struct ynode *source = ynode_get(map, "source");
	const char *kind = type ? type->text : "volume";
	struct mount_map *m;

	if (!target || !compose_check_scalar(target, "target", r->diags)) {
		if (!target)
			diags_report(r->diags, CODE_KEY_MISSING, map,
				     "a volume needs a 'target'");
		return;
	}
	m = service_add_mount(s, MOUNT_VOLUME, target->text);
	compose_read_flag(r, map, "read_only", &m->is_read_only);
	if (strcmp(kind, "bind") == 0) {
		m->kind = MOUNT_BIND;
		read_bind(r, m, map);
	} else if (strcmp(kind, "tmpfs") == 0) {
		m->kind = MOUNT_TMPFS;
		tmpfs_options(r, m, ynode_get(map, "tmpfs"));
	} else if (strcmp(kind, "volume") != 0) {
		diags_report(r->diags, CODE_WRONG_VALUE, type,
			     "a volume's type is volume, bind or tmpfs, not '%s'", kind);
	} else if (source) {
		use_volume(r, m, source, source->text);
	}
	if (m->kind == MOUNT_VOLUME)
		read_volume_options(r, m, ynode_get(map, "volume"));
}

void read_volumes(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (ynode_is_null(v) ||
	    !compose_check_list(v, "'volumes' of a service", r->diags))
		return;
	yaml_foreach (e, v) {
		if (ynode_is_map(e->value))
			mount_read_long(r, s, e->value);
		else if (compose_check_scalar(e->value, "volumes", r->diags))
			mount_read_short(r, s, e->value);
	}
}

/* "/path" or "/path:size=64m,mode=1777" */
void read_tmpfs(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	struct text_list paths = {0};

	if (compose_read_texts(v, "tmpfs", &paths, r->diags)) {
		for (size_t i = 0; i < paths.len; i++) {
			char *path = paths.items[i], *colon = strchr(path, ':');
			struct mount_map *m;

			if (colon)
				*colon = '\0';
			m = service_add_mount(s, MOUNT_TMPFS, path);
			m->options = colon ? xstrdup(colon + 1) : NULL;
		}
	}
	text_list_release(&paths);
}
