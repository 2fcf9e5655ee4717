#include "runner/cluster/own_data.h"

#include <sys/stat.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/service_files.h"
#include "runner/cluster/user_mounts.h"

void own_data_release(struct own_data *d)
{
	for (size_t i = 0; i < d->len; i++) {
		struct data_place *p = &d->places[i];

		FREE_TEXTS(p->place, p->shown, p->source.source, p->source.subpath,
			   p->user, p->volume, p->layered);
		text_list_release(&p->folders);
		text_list_release(&p->hidden);
	}
	free(d->places);
}

/* ---- what stays in place ---- */

static bool startup_keeps_all(const struct startup *u)
{
	enum data_mode mode = u->cluster->opts.data;

	return mode == DATA_IN_PLACE || mode == DATA_AS_COMPOSE;
}

static bool volume_has_name(const struct resource *r, const char *name)
{
	return strcmp(r->key, name) == 0 || strcmp(r->name, name) == 0 ||
	       str_is(r->fixed_name, name);
}

static bool startup_names_volume(const struct startup *u, const struct resource *r)
{
	const struct text_list *names = &u->cluster->opts.in_place;

	for (size_t i = 0; r && i < names->len; i++)
		if (volume_has_name(r, names->items[i]))
			return true;
	return false;
}

/* A run otherwise has a new volume for each `name` of the file. */
static void volume_use_fixed_name(struct compose *c, struct resource *r)
{
	for (size_t i = 0; i < c->n_services; i++)
		for (size_t k = 0; k < c->services[i].spec.n_mounts; k++) {
			struct mount_map *m = &c->services[i].spec.mounts[k];

			if (compose_mounted_volume(c, m) != r)
				continue;
			free(m->source);
			m->source = xstrdup(r->fixed_name);
		}
	free(r->name);
	r->name = xstrdup(r->fixed_name);
}

static void startup_use_fixed_volume_names(struct startup *u)
{
	struct compose *c = u->compose;

	for (struct resource *r = c->volumes; r < c->volumes + c->n_volumes; r++)
		if (r->fixed_name && (u->cluster->opts.data == DATA_IN_PLACE ||
				      startup_names_volume(u, r)))
			volume_use_fixed_name(c, r);
}

/* Also by a service that is left out. */
static bool compose_mounts_near(const struct compose *c, const char *place)
{
	bool does = false;

	for (const struct service *s = c->services; s < c->services + c->n_services; s++)
		for (size_t i = 0; !does && i < s->spec.n_mounts; i++) {
			const struct mount_map *m = &s->spec.mounts[i];
			char *mounted = m->kind == MOUNT_BIND ? place_of_path(m->source)
							      : NULL;

			does = mounted &&
			       (path_below(place, mounted) || path_below(mounted, place));
			free(mounted);
		}
	return does;
}

/* Adds the place of a name that is no volume. */
static int compose_find_named(const struct compose *c, const char *name,
			      struct text_list *places, struct err *e)
{
	char *path;

	for (size_t i = 0; i < c->n_volumes; i++)
		if (volume_has_name(&c->volumes[i], name))
			return 0;
	path = path_join(c->dir, name);
	text_list_take(places, place_of_path(path));
	free(path);
	if (compose_mounts_near(c, places->items[places->len - 1]))
		return 0;
	return err_set(
		e, CODE_OPTION_VALUE,
		"'%.200s' is to stay in place, but no service mounts it: name a volume of the Compose file, or a path from its folder",
		name);
}

static bool user_mount_is_named(const struct startup *u, const struct text_list *named,
				const struct user_mount *m)
{
	for (size_t i = 0; i < named->len; i++)
		if (path_below(m->storage.place, named->items[i]))
			return true;
	return startup_names_volume(u, compose_mounted_volume(u->compose, &m->mount));
}

/* Of a place on this machine; 0: it has none. */
static mode_t place_file_mode(const char *place)
{
	struct stat st;

	return *place == '/' && stat(place, &st) == 0 ? st.st_mode : 0;
}

/* A socket leads to a server of this machine, also if it is mounted read-only. */
static bool user_mount_defies_copy(const struct startup *u, const struct user_mount *m)
{
	const char *place = m->storage.place;
	mode_t mode = place_file_mode(place);

	if (m->mount.is_read_only)
		return S_ISSOCK(mode) && u->compose->is_fenced;
	return S_ISSOCK(mode) || S_ISFIFO(mode) || S_ISBLK(mode) ||
	       strcmp(place, "/dev") == 0 || path_below(place, "/proc") ||
	       path_below(place, "/sys");
}

/* A device such as /dev/null stores nothing. */
static int user_mount_decide(const struct startup *u, const struct text_list *named,
			     struct user_mount *m, struct err *e)
{
	m->stays = startup_keeps_all(u) || user_mount_is_named(u, named, m) ||
		   S_ISCHR(place_file_mode(m->storage.place));
	if (m->stays || !user_mount_defies_copy(u, m))
		return 0;
	return err_set(
		e, CODE_DATA_NOT_COPIED,
		"service '%s' mounts %s, which leads out of the project and cannot be copied; '--in-place %s' allows that",
		m->service->name, m->mount.source, m->mount.source);
}

/* ---- the places ---- */

static bool data_place_holds(const struct data_place *p, const struct user_mount *m)
{
	return p->service->host == m->service->host &&
	       path_below(m->storage.place, p->place);
}

/* The innermost one that holds the mount, or NULL. */
static struct data_place *own_data_find(const struct own_data *d,
					const struct user_mount *m)
{
	struct data_place *found = NULL;

	for (struct data_place *p = d->places; p < d->places + d->len; p++)
		if (data_place_holds(p, m) &&
		    (!found || strlen(p->place) > strlen(found->place)))
			found = p;
	return found;
}

/* The same, if it is the whole of that place. */
static struct data_place *own_data_find_whole(const struct own_data *d,
					      const struct user_mount *m)
{
	struct data_place *p = own_data_find(d, m);

	return p && strcmp(p->place, m->storage.place) == 0 ? p : NULL;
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

/* The name is new at each start, so that a kept volume of an earlier one is not filled again. */
static struct data_place *own_data_new_place(const struct startup *u, struct own_data *d,
					     const struct user_mount *m)
{
	struct data_place *p = GROW(d->places, d->len);

	*p = (struct data_place){.place = xstrdup(m->storage.place),
				 .shown = user_mount_text(u->compose, m),
				 .service = m->service,
				 .source = user_mount_source(m)};
	if (!m->stays)
		p->volume = xasprintf("%s_data-%.8s-%zu", u->compose->project, u->up,
				      d->len);
	return p;
}

/* "NAME" or "NAME:GROUP"; takes NULL. */
static bool user_is_not_root(const char *user)
{
	size_t len = user ? strcspn(user, ":") : 0;

	return len && strncmp(user, "0", len) != 0 && strncmp(user, "root", len) != 0;
}

/* A server's data gets a volume of its own wherever it lies, so that it can start empty, and disk faults work. */
static int own_data_add_server(struct startup *u, struct own_data *d,
			       struct user_mount *m, struct err *e)
{
	struct engine *en = startup_engine(u, m->service);
	struct data_place *p = own_data_find_whole(d, m);
	const char *user = m->service->spec.user;
	struct text_list folders = {0};
	struct image image = {0};

	if (m->mount.is_read_only)
		return 0;
	if (image_inspect(en, startup_image(u, m->service)->use, &image, e) ==
	    ENGINE_FAILED)
		return -1;
	m->has_user = user_is_not_root(user ? user : image.user);
	if (!storage_is_file(&m->storage))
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
	p = own_data_new_place(u, d, m);
	p->folders = folders;
	return storage_find_user(en, p->place, &p->user, e);
}

/* Docker would create the missing folder of a read-only mount. Only the project's are known to be on this machine. */
static bool user_mount_changes_storage(const struct startup *u,
				       const struct user_mount *m)
{
	const struct compose *c = u->compose;

	return !m->mount.is_read_only ||
	       (m->mount.makes_source && !m->stays && !c->has_hosts &&
		path_below(m->mount.source, c->dir) && !file_exists(m->mount.source));
}

static bool user_mount_is_inside_copy(const struct user_mounts *all,
				      const struct user_mount *m)
{
	for (const struct user_mount *o = all->items; o < all->items + all->len; o++) {
		const char *below = path_below(m->storage.place, o->storage.place);

		if (below && *below && !o->stays && !o->mount.is_read_only &&
		    o->service->host == m->service->host)
			return true;
	}
	return false;
}

static void own_data_add_other(const struct user_mounts *all, struct own_data *d,
			       const struct user_mount *m)
{
	struct data_place *p = own_data_find_whole(d, m);

	if (!user_mount_changes_storage(all->startup, m) ||
	    S_ISCHR(place_file_mode(m->storage.place)))
		return;
	if (!p && (m->stays || !user_mount_is_inside_copy(all, m)))
		(void)own_data_new_place(all->startup, d, m);
	/* The copy goes to the user of its service, and root needs none. */
	else if (p && !p->folders.len && m->has_user)
		p->service = m->service;
}

static int own_data_check_unused(const struct own_data *d, struct err *e)
{
	for (const struct data_place *p = d->places; p < d->places + d->len; p++)
		if (p->user && !p->volume)
			return err_set(
				e, CODE_DATA_IN_USE,
				"service '%s' keeps its data in %s, which the running container '%s' has mounted: stop that container, or start without the data: '--data empty'",
				p->service->name, p->shown, p->user);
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

static void own_data_add_volumes(struct startup *u, struct own_data *d)
{
	struct compose *c = u->compose;

	for (struct data_place *p = d->places; p < d->places + d->len; p++) {
		if (!p->volume)
			continue;
		*GROW(c->volumes, c->n_volumes) = (struct resource){
			.key = xstrdup(p->volume + strlen(c->project) + 1),
			.name = xstrdup(p->volume)};
		p->starts_empty = p->folders.len &&
				  (u->cluster->opts.data == DATA_EMPTY ||
				   !data_place_is_at_rest(d, p));
	}
}

/* ---- the mounts ---- */

/* A mount of the service itself hides one of `volumes_from`. */
static void user_mount_replace(struct compose *c, const struct user_mount *old,
			       const struct data_place *p)
{
	const char *inside = path_below(old->storage.place, p->place);
	struct container_spec *spec = &old->service->spec;
	struct resource *r = compose_mounted_volume(c, &old->mount);
	bool was_bound = old->mount.kind == MOUNT_BIND;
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
				.source = xstrdup(p->volume),
				.subpath = *inside ? xstrdup(inside + 1) : NULL,
				.target = xstrdup(old->mount.target),
				.original = was_bound ? xstrdup(old->mount.source) : NULL,
				.is_read_only = old->mount.is_read_only,
				.no_copy = was_bound};
}

/* Mounts `cover` where the container would see `place` through `m`. False: it does not see it there. */
static bool user_mount_cover(const struct user_mount *m, const char *place,
			     struct mount_map cover)
{
	const char *below = path_below(place, m->storage.place);
	struct container_spec *spec = &m->service->spec;
	const struct mount_map *there;

	/* In a read-only mount, Docker cannot create the mount point. */
	if (!below || !*below || (m->mount.is_read_only && !file_exists(place)))
		return false;
	cover.target = path_join(m->mount.target, below + 1);
	there = mounts_find(spec->mounts, spec->n_mounts, cover.target);
	if (there && !path_below(m->mount.target, there->target)) {
		free(cover.target);
		return true;
	}
	cover.source = xstrdup(cover.source);
	cover.is_read_only = m->mount.is_read_only;
	*GROW(spec->mounts, spec->n_mounts) = cover;
	return true;
}

static void data_place_hide(struct data_place *p, const char *place)
{
	if (p)
		text_list_add_once(&p->hidden, path_below(place, p->place));
}

/* Through a folder such as the whole project, a service sees the same in a place as all others. */
static void user_mount_redirect(struct compose *c, const struct own_data *d,
				const struct text_list *named, const struct user_mount *m)
{
	struct data_place *own = own_data_find(d, m);

	if (own && own->volume)
		user_mount_replace(c, m, own);
	for (const struct data_place *p = d->places; p < d->places + d->len; p++) {
		struct mount_map copy = {
			.kind = MOUNT_VOLUME, .source = p->volume, .no_copy = true};

		if (p->volume && p->service->host == m->service->host &&
		    user_mount_cover(m, p->place, copy))
			data_place_hide(own, p->place);
	}
	for (size_t i = 0; own && i < named->len; i++) {
		struct mount_map original = {.kind = MOUNT_BIND,
					     .source = named->items[i],
					     .makes_source = true};

		if (user_mount_cover(m, named->items[i], original))
			data_place_hide(own, named->items[i]);
	}
}

/* ---- all of it ---- */

static int own_data_find_places(struct user_mounts *all, struct text_list *named,
				struct own_data *out, struct err *e)
{
	struct startup *u = all->startup;
	const struct text_list *names = &u->cluster->opts.in_place;
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < names->len; i++)
		rc = compose_find_named(u->compose, names->items[i], named, e);
	if (rc == 0)
		rc = user_mounts_read(all, e);
	for (size_t i = 0; rc == 0 && i < all->len; i++)
		rc = user_mount_decide(u, named, &all->items[i], e);
	for (size_t i = 0; rc == 0 && i < all->len; i++)
		rc = own_data_add_server(u, out, &all->items[i], e);
	for (size_t i = 0; rc == 0 && i < all->len; i++)
		own_data_add_other(all, out, &all->items[i]);
	return rc < 0 ? -1 : own_data_check_unused(out, e);
}

int own_data_plan(struct startup *u, struct own_data *out, struct err *e)
{
	struct user_mounts all = {.startup = u};
	struct text_list named = {0};
	int rc;

	startup_use_fixed_volume_names(u);
	rc = own_data_find_places(&all, &named, out, e);
	if (rc == 0)
		own_data_add_volumes(u, out);
	for (size_t i = 0; rc == 0 && i < all.len; i++)
		if (!all.items[i].stays)
			user_mount_redirect(u->compose, out, &named, &all.items[i]);
	text_list_release(&named);
	user_mounts_release(&all);
	return rc < 0 ? -1 : own_data_check_readers(out, u->cluster->opts.judges, e);
}
