#include "cluster/own_data.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "cluster/storage.h"
#include "compose/service_files.h"
#include "nodes/data_store.h"

void own_data_release(struct own_data *d)
{
	for (size_t i = 0; i < d->len; i++) {
		struct data_place *p = &d->places[i];

		FREE_TEXTS(p->place, p->shown, p->source.source, p->source.subpath,
			   p->user, p->volume);
		text_list_release(&p->folders);
	}
	free(d->places);
	text_list_release(&d->writable);
}

/* ---- the mounts of the user's storage ---- */

struct user_mount {
	struct service *service;
	struct mount_map mount;
	struct storage storage;
};

struct user_mounts {
	struct startup *startup;
	struct user_mount *items;
	size_t len;
	/* of the service that is being read: a mount hides inherited ones */
	struct text_list targets;
};

static void user_mounts_release(struct user_mounts *l)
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

static char *user_mount_text(const struct compose *c, const struct user_mount *m)
{
	char *dir = realpath(c->dir, NULL);
	const char *below = dir ? path_below(m->storage.place, dir) : NULL;

	free(dir);
	if (*m->storage.place != '/')
		return xasprintf("volume %.40s", m->mount.source);
	return below ? xasprintf(".%s", below) : xstrdup(m->storage.place);
}

/* ---- the places with data ---- */

static struct data_place *own_data_find(const struct own_data *d,
					const struct user_mount *m)
{
	for (size_t i = 0; i < d->len; i++)
		if (d->places[i].service->host == m->service->host &&
		    strcmp(d->places[i].place, m->storage.place) == 0)
			return &d->places[i];
	return NULL;
}

static struct mount_map user_mount_source(const struct user_mount *m)
{
	if (*m->storage.place == '/')
		return (struct mount_map){.kind = MOUNT_BIND,
					  .source = xstrdup(m->mount.kind == MOUNT_BIND
								    ? m->mount.source
								    : m->storage.place)};
	if (!m->storage.volume.name && !str_starts(m->storage.place, "device:"))
		return (struct mount_map){0};
	return (struct mount_map){.kind = MOUNT_VOLUME,
				  .source = xstrdup(m->mount.source),
				  .subpath = xstrdup_or_null(m->mount.subpath),
				  .no_copy = true};
}

static struct data_place *own_data_new_place(const struct compose *c, struct own_data *d,
					     const struct user_mount *m)
{
	struct data_place *p = GROW(d->places, d->len);

	*p = (struct data_place){.place = xstrdup(m->storage.place),
				 .shown = user_mount_text(c, m),
				 .service = m->service,
				 .source = user_mount_source(m)};
	return p;
}

static int own_data_add(struct startup *u, struct own_data *d, const struct user_mount *m,
			struct err *e)
{
	struct engine *en = startup_engine(u, m->service);
	struct data_place *p = own_data_find(d, m);
	struct text_list folders = {0};
	struct image image = {0};

	if (m->mount.is_read_only || storage_is_file(&m->storage))
		return 0;
	if (image_inspect(en, startup_image(u, m->service)->use, &image, e) ==
	    ENGINE_FAILED)
		return -1;
	storage_data_folders(m->service, &image.env, &m->mount, &folders);
	image_release(&image);
	if (p && folders.len) {
		/* A service that prepares the folder starts before its server. */
		if (!p->service->is_kafka &&
		    (m->service->is_kafka || m->service->wave > p->service->wave))
			p->service = m->service;
		text_list_copy(&p->folders, &folders);
		text_list_release(&folders);
	}
	if (!folders.len)
		return 0;
	p = own_data_new_place(u->compose, d, m);
	p->folders = folders;
	return storage_find_user(en, p->place, &p->user, e);
}

static bool data_place_has_in_data(const struct data_place *p, const char *place)
{
	const char *inside = path_below(place, p->place);

	for (size_t i = 0; inside && i < p->folders.len; i++)
		if (path_below(inside, p->folders.items[i]))
			return true;
	return false;
}

/* Adds its folders of data that are in a place inside it, as paths from there. */
static void data_place_folders_in(const struct data_place *p, const char *place,
				  struct text_list *out)
{
	const char *inside = path_below(place, p->place);

	for (size_t i = 0; inside && i < p->folders.len; i++)
		text_list_add_once(out, path_below(p->folders.items[i], inside));
}

/* The server will see the volume of a mount that has a whole folder of its data, so that is its data, too. */
static void own_data_add_part(const struct compose *c, struct own_data *d,
			      const struct user_mount *m)
{
	for (size_t i = 0; !m->mount.is_read_only && i < d->len && !own_data_find(d, m);
	     i++) {
		const struct service *server = d->places[i].service;
		struct text_list folders = {0};
		struct data_place *part;

		if (server->host == m->service->host)
			data_place_folders_in(&d->places[i], m->storage.place, &folders);
		if (!folders.len)
			continue;
		part = own_data_new_place(c, d, m);
		part->service = server;
		part->folders = folders;
	}
}

/* Through a folder inside the data, or one that a copied store links to, the run would still reach the original. */
static void own_data_add_linked(const struct compose *c, struct own_data *d,
				const struct user_mount *m)
{
	bool is_linked = false;

	if (m->mount.is_read_only || storage_is_file(&m->storage))
		return;
	for (size_t i = 0; i < d->len; i++) {
		const struct data_place *p = &d->places[i];

		if (p->service->host != m->service->host)
			continue;
		if (path_below(p->place, m->storage.place))
			return;
		is_linked |= data_place_has_in_data(p, m->storage.place) ||
			     (p->folders.len && p->service == m->service &&
			      !m->service->is_kafka && data_store_may_link(&m->mount));
	}
	if (is_linked)
		(void)own_data_new_place(c, d, m);
}

static int own_data_check_unused(const struct own_data *d, struct err *e)
{
	for (size_t i = 0; i < d->len; i++)
		if (d->places[i].user)
			return err_set(
				e, CODE_DATA_IN_USE,
				"service '%s' keeps its data in %s, which the running container '%s' has mounted: stop that container, or start without the data: '--data empty'",
				d->places[i].service->name, d->places[i].shown,
				d->places[i].user);
	return 0;
}

/* The folders of one service fit only each other, and so do those of a Kafka cluster. */
static bool data_place_is_at_rest(const struct own_data *d, const struct data_place *p)
{
	for (size_t i = 0; i < d->len; i++) {
		const struct service *other = d->places[i].service;

		if (d->places[i].user &&
		    (other == p->service || (other->is_kafka && p->service->is_kafka)))
			return false;
	}
	return true;
}

/* The name is new at each start, so that a kept volume of an earlier one is not filled again. */
static void own_data_add_volumes(struct startup *u, struct own_data *d,
				 const struct user_mounts *all)
{
	struct compose *c = u->compose;

	for (size_t i = 0; i < all->len; i++)
		own_data_add_part(c, d, &all->items[i]);
	for (size_t i = 0; i < all->len; i++)
		own_data_add_linked(c, d, &all->items[i]);

	for (size_t i = 0; i < d->len; i++) {
		struct data_place *p = &d->places[i];
		struct resource *r = GROW(c->volumes, c->n_volumes);

		r->key = xasprintf("data-%.8s-%zu", u->up, i + 1);
		r->name = xasprintf("%s_%s", c->project, r->key);
		p->volume = xstrdup(r->name);
		p->starts_empty = p->folders.len &&
				  (u->cluster->opts.data == DATA_EMPTY ||
				   !data_place_is_at_rest(d, p));
	}
}

/* A mount of the service itself hides one of `volumes_from`. */
static void user_mount_replace(struct compose *c, const struct user_mount *old,
			       const char *volume)
{
	struct container_spec *spec = &old->service->spec;
	struct resource *r = compose_mounted_volume(c, &old->mount);
	struct mount_map *m = NULL;

	if (r) {
		r->is_used = false;
		r->is_copied = str_starts(old->storage.place, "device:");
	}
	for (size_t i = 0; i < spec->n_mounts; i++)
		if (strcmp(spec->mounts[i].target, old->mount.target) == 0)
			m = &spec->mounts[i];
	if (!m)
		m = GROW(spec->mounts, spec->n_mounts);
	FREE_TEXTS(m->source, m->target, m->options, m->propagation, m->subpath);
	*m = (struct mount_map){.kind = MOUNT_VOLUME,
				.source = xstrdup(volume),
				.target = xstrdup(old->mount.target),
				.is_read_only = old->mount.is_read_only,
				.no_copy = old->mount.kind == MOUNT_BIND};
}

/* In a folder above the data, such as the whole project, the run's volume hides the original. */
static void user_mount_cover_data(const struct own_data *d, const struct user_mount *m)
{
	struct container_spec *spec = &m->service->spec;

	for (size_t i = 0; !m->mount.is_read_only && i < d->len; i++) {
		const struct data_place *p = &d->places[i];
		const char *below = path_below(p->place, m->storage.place);
		const struct mount_map *there;
		char *target;

		if (!p->volume || !below || !*below ||
		    p->service->host != m->service->host)
			continue;
		target = path_join(m->mount.target, below + 1);
		there = mounts_find(spec->mounts, spec->n_mounts, target);
		if (there && !path_below(m->mount.target, there->target))
			free(target);
		else
			*GROW(spec->mounts, spec->n_mounts) = (struct mount_map){
				.kind = MOUNT_VOLUME,
				.source = xstrdup(p->volume),
				.target = target,
				.no_copy = true};
	}
}

/* Single files are settings, unless they are named like a database. */
static void own_data_note_writable(const struct compose *c, struct own_data *d,
				   const struct user_mount *m)
{
	const char *name = path_last(m->storage.place);
	char *shown, *text;

	if (m->mount.is_read_only || (storage_is_file(&m->storage) &&
				      !str_ends(name, "db") && !strstr(name, ".sqlite")))
		return;
	shown = user_mount_text(c, m);
	text = xasprintf("%s (%s)", shown, m->service->name);
	text_list_add_once(&d->writable, text);
	FREE_TEXTS(shown, text);
}

/* A run otherwise has a new volume for each `name` of the file. */
static void compose_use_fixed_volume_names(struct compose *c)
{
	for (size_t i = 0; i < c->n_services; i++)
		for (size_t k = 0; k < c->services[i].spec.n_mounts; k++) {
			struct mount_map *m = &c->services[i].spec.mounts[k];
			const struct resource *r = compose_mounted_volume(c, m);

			if (!r || !r->fixed_name)
				continue;
			free(m->source);
			m->source = xstrdup(r->fixed_name);
		}
	for (size_t i = 0; i < c->n_volumes; i++)
		if (c->volumes[i].fixed_name) {
			free(c->volumes[i].name);
			c->volumes[i].name = xstrdup(c->volumes[i].fixed_name);
		}
}

static int user_mounts_read(struct user_mounts *l, struct err *e)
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

int own_data_plan(struct startup *u, struct own_data *out, struct err *e)
{
	enum data_mode mode = u->cluster->opts.data;
	struct user_mounts all = {.startup = u};
	int rc;

	if (mode == DATA_IN_PLACE)
		compose_use_fixed_volume_names(u->compose);
	rc = user_mounts_read(&all, e);
	for (size_t i = 0; rc == 0 && i < all.len; i++)
		rc = own_data_add(u, out, &all.items[i], e);
	if (rc == 0 && (mode == DATA_IN_PLACE || mode == DATA_AS_COMPOSE))
		rc = own_data_check_unused(out, e);
	else if (rc == 0)
		own_data_add_volumes(u, out, &all);
	for (size_t i = 0; rc == 0 && i < all.len; i++) {
		const struct data_place *p = own_data_find(out, &all.items[i]);

		if (!p)
			own_data_note_writable(u->compose, out, &all.items[i]);
		else if (p->volume)
			user_mount_replace(u->compose, &all.items[i], p->volume);
		user_mount_cover_data(out, &all.items[i]);
	}
	user_mounts_release(&all);
	return rc;
}
