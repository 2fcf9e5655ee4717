#include "runner/cluster/storage.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/data_store.h"
#include "compose/service_files.h"
#include "runner/cluster/labels.h"
#include "runner/cluster/log_dirs.h"

void storage_release(struct storage *s)
{
	free(s->place);
	volume_release(&s->volume);
	*s = (struct storage){0};
}

bool storage_is_file(const struct storage *s)
{
	return s->place && *s->place == '/' && path_is_file(s->place);
}

/* ---- the rule ---- */

static bool volume_is_local(const struct volume *v)
{
	return !v->driver || !*v->driver || strcmp(v->driver, "local") == 0;
}

static const char *volume_device(const struct volume *v)
{
	const char *type = pair_list_get(&v->options, "type");
	const char *device = pair_list_get(&v->options, "device");

	if (type && strcmp(type, "tmpfs") == 0 &&
	    !str_mentions(pair_list_get(&v->options, "o"), "bind"))
		return NULL;
	return str_is(device, LAYER_DEVICE) ? NULL : device;
}

bool volume_is_removable(const struct volume *v)
{
	const char *project = pair_list_get(&v->labels, LABEL_PROJECT);
	const char *key = pair_list_get(&v->labels, LABEL_COMPOSE_VOLUME);
	char *usual = project && key ? xasprintf("%s_%s", project, key) : NULL;
	bool has_fixed_name = usual && strcmp(usual, v->name) != 0;

	free(usual);
	return project && volume_is_local(v) &&
	       (!has_fixed_name || volume_is_tmpfs(v->driver, &v->options));
}

static bool labels_name_project(const struct pair_list *labels, const char *key,
				const char *project)
{
	const char *value = pair_list_get(labels, key);

	return value && strcmp(value, project) == 0;
}

static bool volume_is_own(const struct volume *v, const char *project)
{
	return labels_name_project(&v->labels, LABEL_PROJECT, project) &&
	       volume_is_removable(v) && !volume_device(v);
}

/* Docker names them with 64 hexadecimal digits. */
static bool mount_is_anonymous(const struct mount_map *m, const struct volume *v)
{
	enum { ANONYMOUS_LEN = 64 };

	return !m->is_named && strspn(m->source, "0123456789abcdef") == ANONYMOUS_LEN &&
	       !m->source[ANONYMOUS_LEN] && volume_is_local(v) && !volume_device(v);
}

/* `volumes_from` brings in the anonymous volumes of other containers. */
static int volume_is_only_of(struct engine *en, const char *project, const char *name,
			     bool *out, struct err *e)
{
	struct container_list all = {0};
	int rc = container_list(en, NULL, &all, e);

	*out = rc == 0;
	for (size_t i = 0; i < all.len; i++) {
		const struct container_item *c = &all.items[i];

		if (labels_name_project(&c->labels, LABEL_PROJECT, project) ||
		    labels_name_project(&c->labels, LABEL_COMPOSE_PROJECT, project))
			continue;
		for (size_t k = 0; k < c->n_mounts; k++)
			*out &= strcmp(c->mounts[k].source, name) != 0;
	}
	container_list_release(&all);
	return rc;
}

/* Docker Desktop reports the folders of a Mac below /host_mnt. */
char *place_of_path(const char *path)
{
	const char *plain = str_starts(path, "/host_mnt/") ? path + strlen("/host_mnt")
							   : path;
	char *real = realpath(plain, NULL), *trimmed, *dir, *above;

	if (real)
		return real;
	trimmed = path_trimmed(plain);
	if (*trimmed != '/' || !trimmed[1])
		return trimmed;
	dir = path_dir(trimmed);
	above = place_of_path(dir);
	real = xasprintf("%s/%s", above[1] ? above : "", path_last(trimmed));
	FREE_TEXTS(trimmed, dir, above);
	return real;
}

/* 1: it binds a path inside a volume of kchaos, as a part of a run's copy does. */
static int mount_is_part_of_own(struct engine *en, const char *project,
				const struct mount_map *m, struct err *e)
{
	const char *at = m->kind == MOUNT_BIND ? strstr(m->source, "/volumes/") : NULL;
	const char *rest = at ? at + strlen("/volumes/") : "";
	size_t len = strcspn(rest, "/");
	struct volume v = {0};
	enum engine_result result;
	char *name;
	bool is;

	if (!str_starts(rest + len, "/_data/"))
		return 0;
	name = xstrndup(rest, len);
	result = volume_inspect(en, name, &v, e);
	is = result == ENGINE_DONE && volume_is_own(&v, project) &&
	     path_below(m->source, v.mountpoint);
	volume_release(&v);
	free(name);
	return result == ENGINE_FAILED ? -1 : is;
}

static char *place_of_volume(const struct volume *v, const struct mount_map *m)
{
	const char *device = volume_is_local(v) ? volume_device(v) : NULL;
	char *whole, *part;

	if (device && str_mentions(pair_list_get(&v->options, "o"), "bind"))
		whole = place_of_path(device);
	else
		whole = device ? xasprintf("device:%s", device)
			       : xasprintf("volume:%s", m->source);
	if (!m->subpath)
		return whole;
	part = path_join(whole, m->subpath);
	free(whole);
	return part;
}

/* Fills all but `is_own`. */
static int storage_locate(struct engine *en, const struct mount_map *m,
			  struct storage *out, struct err *e)
{
	*out = (struct storage){0};
	if (m->kind == MOUNT_BIND)
		out->place = place_of_path(m->source);
	if (m->kind != MOUNT_VOLUME || !m->source || !*m->source)
		return 0;
	if (volume_inspect(en, m->source, &out->volume, e) == ENGINE_FAILED)
		return -1;
	out->place = place_of_volume(&out->volume, m);
	return 0;
}

int storage_of_mount(struct engine *en, const char *project, const struct mount_map *m,
		     struct storage *out, struct err *e)
{
	int is_part = mount_is_part_of_own(en, project, m, e);

	*out = (struct storage){0};
	if (is_part < 0 || storage_locate(en, m, out, e) < 0)
		return -1;
	out->is_own = is_part || !out->place ||
		      (out->volume.name && volume_is_own(&out->volume, project));
	if (out->volume.name && mount_is_anonymous(m, &out->volume))
		return volume_is_only_of(en, project, m->source, &out->is_own, e);
	return 0;
}

static struct volume volume_as_planned(const struct compose *c, const struct resource *r)
{
	struct volume v = {.name = xstrdup(r->name),
			   .driver = xstrdup_or_null(r->driver)};

	pair_list_copy(&v.options, &r->options);
	pair_list_set(&v.labels, LABEL_PROJECT, c->project);
	pair_list_set(&v.labels, LABEL_COMPOSE_VOLUME, r->key);
	return v;
}

bool planned_volume_is_removable(const struct compose *c, const struct resource *r)
{
	struct volume v = volume_as_planned(c, r);
	bool is = volume_is_removable(&v);

	volume_release(&v);
	return is;
}

int storage_of_planned_mount(struct engine *en, const struct compose *c,
			     const struct mount_map *m, struct storage *out,
			     struct err *e)
{
	const struct resource *r = compose_mounted_volume(c, m);
	struct volume planned;

	if (storage_of_mount(en, c->project, m, out, e) < 0)
		return -1;
	if (r && r->is_external)
		out->is_own = false;
	if (!r || r->is_external || out->volume.name)
		return 0;
	planned = volume_as_planned(c, r);
	out->is_own = volume_is_own(&planned, c->project);
	free(out->place);
	out->place = place_of_volume(&planned, m);
	volume_release(&planned);
	return 0;
}

/* ---- the data in it ---- */

void storage_data_folders(const struct service *s, const struct text_list *image_env,
			  const struct mount_map *m, struct text_list *out)
{
	struct text_list known = {0};

	if (s->is_kafka)
		log_dirs_expected(s, &known);
	for (size_t i = 0; i < image_env->len; i++) {
		const char *text = image_env->items[i];
		char *key = xstrndup(text, strcspn(text, "="));

		if (text[strlen(key)])
			data_store_variable(key, text + strlen(key) + 1, &known);
		free(key);
	}
	data_store_folders(s, &known, m, out);
	text_list_release(&known);
}

static bool container_keeps_data_in(const struct container_state *state,
				    const struct mount_map *m)
{
	const struct service s = {.spec = {.image = state->image, .cmd = state->cmd}};
	struct text_list folders = {0};
	bool does;

	storage_data_folders(&s, &state->env, m, &folders);
	does = folders.len > 0;
	text_list_release(&folders);
	return does;
}

/* A container with a folder above the place, such as the whole project, counts only if its own data is in there. */
static int container_uses_place(struct engine *en, const struct container_item *c,
				const struct mount_map *m, const char *place,
				struct err *e)
{
	struct container_state state = {0};
	struct storage s;
	int rc = storage_locate(en, m, &s, e);

	if (rc == 0 && s.place && path_below(s.place, place)) {
		rc = 1;
	} else if (rc == 0 && s.place && path_below(place, s.place)) {
		enum engine_result result = container_inspect(en, c->id, &state, e);

		rc = result == ENGINE_FAILED ? -1
					     : result == ENGINE_DONE &&
						       container_keeps_data_in(&state, m);
	}
	container_state_release(&state);
	storage_release(&s);
	return rc;
}

/* Docker Desktop may report a path of its virtual machine, and has the host's in a label. */
static bool labels_bind_place(const struct pair_list *labels, const char *place)
{
	for (size_t i = 0; i < labels->len; i++)
		if (str_starts(labels->items[i].key, "desktop.docker.io/") &&
		    str_ends(labels->items[i].key, "/Source") &&
		    path_below(labels->items[i].value, place))
			return true;
	return false;
}

int storage_find_user(struct engine *en, const char *place, char **out_name,
		      struct err *e)
{
	struct container_list all = {0};
	int rc = container_list(en, NULL, &all, e);

	*out_name = NULL;
	for (size_t i = 0; rc == 0 && i < all.len; i++) {
		const struct container_item *c = &all.items[i];

		if (c->status == CONTAINER_EXITED || c->status == CONTAINER_CREATED ||
		    c->status == CONTAINER_DEAD)
			continue;
		rc = labels_bind_place(&c->labels, place);
		for (size_t k = 0; rc == 0 && k < c->n_mounts; k++)
			if (!c->mounts[k].is_read_only)
				rc = container_uses_place(en, c, &c->mounts[k], place, e);
		if (rc > 0)
			*out_name = xstrdup(c->name);
	}
	container_list_release(&all);
	return rc < 0 ? -1 : 0;
}

/* ---- of a node or service that exists ---- */

static enum data_owner mounts_data_owner(struct engine *en, const char *project,
					 const struct container_state *state)
{
	enum data_owner owner = DATA_OF_KCHAOS;

	for (size_t i = 0; owner != DATA_OF_USER && i < state->n_mounts; i++) {
		const struct mount_map *m = &state->mounts[i];
		struct err unknown = {0};
		struct storage s;

		if (m->is_read_only)
			continue;
		if (storage_of_mount(en, project, m, &s, &unknown) < 0)
			owner = DATA_IN_DOUBT;
		else if (!s.is_own && !storage_is_file(&s))
			owner = container_keeps_data_in(state, m) ? DATA_OF_USER
								  : DATA_IN_DOUBT;
		storage_release(&s);
	}
	return owner;
}

static enum data_owner logs_data_owner(struct cluster *c, const struct node *n)
{
	enum data_owner owner = DATA_OF_KCHAOS;
	struct err unknown = {0};
	struct node_disk disks;

	if (docker_disk(c, n, &disks, &unknown) < 0)
		return DATA_IN_DOUBT;
	for (const struct node_disk *d = &disks; d; d = d->next)
		if (d->is_bound || (d->volume && !d->is_ours))
			owner = DATA_OF_USER;
	node_disk_release(&disks);
	return owner;
}

enum data_owner docker_data_owner(struct cluster *c, const struct node *n)
{
	struct err unknown = {0};
	struct engine *en = docker_take(c, n, &unknown);
	enum data_owner owner = DATA_IN_DOUBT;
	struct container_state state = {0};

	if (en && container_inspect(en, n->container, &state, &unknown) == ENGINE_DONE)
		owner = mounts_data_owner(en, c->topology.project, &state);
	container_state_release(&state);
	(void)docker_put(c, n, en, "inspect", 0, &unknown);
	return owner == DATA_OF_KCHAOS || is_aux_service(n->id) ? owner
								: logs_data_owner(c, n);
}
