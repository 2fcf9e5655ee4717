#include "runner/cluster/user_mounts.h"

#include "base/mem.h"
#include "base/str.h"
#include "compose/service_files.h"

void user_mounts_release(struct user_mounts *l)
{
	for (size_t i = 0; i < l->len; i++) {
		struct user_mount *m = &l->items[i];

		FREE_TEXTS(m->mount.source, m->mount.target, m->mount.subpath);
		storage_release(&m->storage);
	}
	free(l->items);
}

static int user_mounts_add(struct user_mounts *l, struct service *s,
			   const struct mount_map *m, bool is_read_only, struct err *e)
{
	struct storage storage;
	int rc;

	if (text_list_has(&l->targets, m->target))
		return 0;
	text_list_add(&l->targets, m->target);
	rc = storage_of_planned_mount(startup_engine(l->startup, s), l->startup->compose,
				      m, &storage, e);
	if (rc < 0 || storage.is_own) {
		storage_release(&storage);
		return rc;
	}
	*GROW(l->items, l->len) = (struct user_mount){
		.service = s,
		.mount = {.kind = m->kind,
			  .source = xstrdup(m->source),
			  .target = xstrdup(m->target),
			  .subpath = xstrdup_or_null(m->subpath),
			  .makes_source = m->makes_source,
			  .is_read_only = is_read_only || m->is_read_only},
		.storage = storage};
	return 0;
}

/* If there is no such container, Docker says so when the service is created. */
static int user_mounts_of_container(struct user_mounts *l, struct service *s,
				    const char *name, bool is_read_only, struct err *e)
{
	struct container_state state = {0};
	int rc = container_inspect(startup_engine(l->startup, s), name, &state, e) ==
				 ENGINE_FAILED
			 ? -1
			 : 0;

	for (size_t i = 0; rc == 0 && i < state.n_mounts; i++)
		rc = user_mounts_add(l, s, &state.mounts[i], is_read_only, e);
	container_state_release(&state);
	return rc;
}

static const struct service *service_with_container(const struct compose *c,
						    const char *name)
{
	for (size_t i = 0; i < c->n_services; i++)
		if (strcmp(c->services[i].container, name) == 0)
			return &c->services[i];
	return NULL;
}

/* Those that `s` gets from `from`. `volumes_from` is a dependency, so it has no circles. */
static int user_mounts_of_service(struct user_mounts *l, struct service *s,
				  const struct service *from, bool is_read_only,
				  struct err *e)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < from->spec.n_mounts; i++)
		rc = user_mounts_add(l, s, &from->spec.mounts[i], is_read_only, e);
	for (size_t i = from->spec.volumes_from.len; rc == 0 && i-- > 0;) {
		const char *text = from->spec.volumes_from.items[i];
		char *name = xstrndup(text, strcspn(text, ":"));
		const struct service *next = service_with_container(l->startup->compose,
								    name);
		bool only_reads = is_read_only || str_ends(text, ":ro");

		rc = next && next->wave < from->wave
			     ? user_mounts_of_service(l, s, next, only_reads, e)
			     : user_mounts_of_container(l, s, name, only_reads, e);
		free(name);
	}
	return rc;
}

char *user_mount_text(const struct compose *c, const struct user_mount *m)
{
	char *dir = realpath(c->dir, NULL);
	const char *below = dir ? path_below(m->storage.place, dir) : NULL;

	free(dir);
	if (*m->storage.place != '/')
		return xasprintf("volume %.40s", m->mount.source);
	return below ? xasprintf(".%s", below) : xstrdup(m->storage.place);
}

int user_mounts_read(struct user_mounts *l, struct err *e)
{
	struct compose *c = l->startup->compose;
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < c->n_services; i++) {
		if (!c->services[i].left_out)
			rc = user_mounts_of_service(l, &c->services[i], &c->services[i],
						    false, e);
		text_list_release(&l->targets);
	}
	return rc;
}
