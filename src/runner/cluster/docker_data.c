#include "runner/cluster/docker_data.h"

#include "base/log.h"
#include "base/mem.h"
#include "compose/service_files.h"
#include "docker/directories.h"
#include "runner/cluster/labels.h"
#include "runner/cluster/storage.h"

static const struct mount_map *mount_at(const struct container_state *s, const char *dir)
{
	return s ? mounts_find(s->mounts, s->n_mounts, dir) : NULL;
}

/* ---- what the directories lie on ---- */

static int node_disk_inspect_volume(struct engine *en, const char *project,
				    const struct mount_map *m, struct node_disk *out,
				    struct err *e)
{
	struct storage s;
	int rc = storage_of_mount(en, project, m, &s, e);

	if (rc == 0 && !s.volume.name)
		rc = err_set(e, CODE_NODE_FOLDER,
			     "its volume '%s' does not exist any more", out->volume);
	out->is_ours = s.is_own;
	out->size_bytes = volume_size(&s.volume.options);
	/* Ours stay mounted, see cluster_up(). */
	out->is_volatile = !s.is_own &&
			   volume_is_tmpfs(s.volume.driver, &s.volume.options);
	storage_release(&s);
	return rc;
}

/* A fault on the directory would also hit what is mounted into it. */
static int node_disk_check_inner(struct engine *en, const char *project,
				 const struct container_state *state,
				 struct node_disk *out, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && out->is_ours && i < state->n_mounts; i++) {
		const struct mount_map *m = &state->mounts[i];
		const char *below = path_below(m->target, out->dir);
		struct storage s;

		if (!below || !*below || m->is_read_only)
			continue;
		rc = storage_of_mount(en, project, m, &s, e);
		out->is_ours = s.is_own;
		storage_release(&s);
	}
	return rc;
}

static int node_disk_find(struct engine *en, const char *project,
			  const struct container_state *s, const char *dir,
			  struct node_disk *out, struct err *e)
{
	static char shm_path[] = "/dev/shm";
	static const struct mount_map shm = {.kind = MOUNT_TMPFS, .target = shm_path};
	const struct mount_map *m = mount_at(s, dir);

	if (!m)
		m = mounts_find(&shm, 1, dir);
	out->dir = xstrdup(dir);
	out->is_volatile = m && m->kind == MOUNT_TMPFS;
	out->is_bound = m && m->kind == MOUNT_BIND;
	if (!m || m->kind != MOUNT_VOLUME)
		return 0;
	out->volume = xstrdup(m->source);
	if (node_disk_inspect_volume(en, project, m, out, e) < 0)
		return -1;
	return node_disk_check_inner(en, project, s, out, e);
}

static int node_disks_find(struct cluster *c, struct engine *en, const struct node *n,
			   const struct container_state *s, struct node_disk *out,
			   struct err *e)
{
	struct text_list all = {0};
	struct log_dirs dirs;
	int rc = log_dirs_find(docker_cluster_of(c), en, n, s, &dirs, e);

	if (!(n->roles & ROLE_BROKER))
		text_list_add_once(&all, dirs.metadata);
	log_dirs_all(&dirs, &all);
	for (size_t i = 0; rc == 0 && i < all.len; i++) {
		if (i > 0) {
			out->next = xcalloc(1, sizeof(*out));
			out = out->next;
		}
		rc = node_disk_find(en, c->topology.project, s, all.items[i], out, e);
	}
	text_list_release(&all);
	log_dirs_release(&dirs);
	return rc;
}

int docker_disk(struct cluster *c, const struct node *n, struct node_disk *out,
		struct err *e)
{
	struct engine *en = docker_take(c, n, e);
	struct container_state s = {0};
	int rc = -1;

	*out = (struct node_disk){0};
	if (en && docker_inspect_container(en, n, &s, e) == 0)
		rc = node_disks_find(c, en, n, &s, out, e);
	container_state_release(&s);
	if (rc < 0)
		node_disk_release(out);
	return docker_put(c, n, en, "find the log directory of", rc, e);
}

int data_check_durable(struct cluster *c, const struct node *n, struct err *e)
{
	struct node_disk disks;
	int rc = docker_disk(c, n, &disks, e);

	for (const struct node_disk *d = &disks; rc == 0 && d; d = d->next)
		if (d->is_volatile)
			rc = err_set(
				e, CODE_DISK_UNFIT,
				"%s keeps its log in %s, a tmpfs that Docker empties when the node stops: give the service a volume there",
				node_title(n).text, d->dir);
	node_disk_release(&disks);
	return rc;
}

/* A stop does not need the directories, so it is possible where they are unknown. */
int data_check_stop(struct cluster *c, const struct node *n, struct err *e)
{
	struct err why = {0};

	if (data_check_durable(c, n, &why) == 0 || why.code != CODE_DISK_UNFIT)
		return 0;
	if (c->is_adopted)
		return err_set(e, CODE_NOT_ADOPTED, "project '%s' is adopted, and %.400s",
			       c->topology.project, why.msg);
	log_warning(CODE_WARNING, "cluster", "%s", why.msg);
	return 0;
}

/* ---- a new container ---- */

/* An anonymous volume of the file would be made anew, and hide that of the old container. */
static void borrow_mounts(struct container_spec *to, const struct container_spec *from,
			  bool has_old)
{
	to->mounts = NULL;
	to->n_mounts = 0;
	for (size_t i = 0; i < from->n_mounts; i++) {
		const struct mount_map *m = &from->mounts[i];

		if (!has_old || m->kind != MOUNT_VOLUME || (m->source && *m->source))
			*GROW(to->mounts, to->n_mounts) = *m;
	}
}

int data_create_container(struct engine *en, const struct container_spec *spec,
			  const struct text_list *dirs, const struct container_state *old,
			  char **out_id, struct err *e)
{
	struct container_spec s = *spec;
	size_t first_added;
	int rc;

	borrow_mounts(&s, spec, old != NULL);
	first_added = s.n_mounts;
	for (size_t i = 0; i < dirs->len && !s.read_only && !spec->volumes_from.len; i++)
		if (!mounts_find(s.mounts, s.n_mounts, dirs->items[i]) &&
		    !mount_at(old, dirs->items[i]))
			*GROW(s.mounts, s.n_mounts) = (struct mount_map){
				.kind = MOUNT_VOLUME, .target = dirs->items[i]};
	s.volumes_from = (struct text_list){0};
	text_list_copy(&s.volumes_from, &spec->volumes_from);
	if (old)
		text_list_add(&s.volumes_from, old->id);
	rc = container_create(en, &s, out_id, e);
	/* A new volume belongs to root, and Kafka is another user. */
	for (size_t i = first_added; rc == 0 && i < s.n_mounts; i++)
		if (container_share_dir(en, *out_id, s.mounts[i].target, e) < 0)
			rc = err_wrap(e, "cannot prepare a volume at %s",
				      s.mounts[i].target);
	text_list_release(&s.volumes_from);
	free(s.mounts);
	return rc;
}

static bool is_same_mount(const struct mount_map *a, const struct mount_map *b)
{
	return a && b && a->source && b->source && strcmp(a->source, b->source) == 0 &&
	       strcmp(a->target, b->target) == 0;
}

static int run_chown(struct engine *en, const struct container_spec *s, struct err *e)
{
	struct err ignored = {0}; /* then it is removed with the project */
	int exit_code = -1, rc = 0;
	char *id = NULL;

	if (container_create(en, s, &id, e) < 0)
		return -1;
	if (container_start(en, id, e) == ENGINE_FAILED ||
	    container_wait(en, id, HELP_TIMEOUT_S * INT64_C(1000), &exit_code, e) ==
		    ENGINE_FAILED)
		rc = -1;
	else if (exit_code != 0)
		rc = err_set(
			e, CODE_NODE_FOLDER,
			"chown failed: set the service's 'user' to one for both images");
	(void)container_remove(en, id, true, true, &ignored);
	free(id);
	return rc;
}

/* With the node's own image, which knows the user's name. */
static int change_owner(struct docker_cluster *d, struct engine *en,
			const struct container_state *to, const char *dir, struct err *e)
{
	const char *const words[] = {"chown", "-hR", to->user, dir};
	struct container_spec s = {.image = xstrdup(to->image_id),
				   .user = xstrdup("0"),
				   .network_mode = xstrdup("none")};
	int rc;

	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		text_list_add(&s.entrypoint, words[i]);
	text_list_add(&s.volumes_from, to->id);
	text_list_add(&s.health.test, "NONE");
	labels_beside(d->base.topology.project, "helper", d->opts.run_id, NULL,
		      &s.labels);
	rc = run_chown(en, &s, e);
	container_spec_release(&s);
	return rc < 0 ? err_wrap(e, "cannot give %s to user '%s'", dir, to->user) : 0;
}

/* Files of the host and of other projects keep their owners. */
static int hand_over_dir(struct docker_cluster *d, struct engine *en,
			 const struct container_state *old,
			 const struct container_state *to, const char *dir, struct err *e)
{
	struct node_disk disk = {0};
	int rc;

	/* It does not exist if it is new in the settings, or if a controller does not use it. */
	if (!is_same_mount(mount_at(old, dir), mount_at(to, dir)) &&
	    container_copy_dir(en, old->id, to->id, dir, e) == ENGINE_FAILED)
		return err_wrap(e, "cannot copy %s to its new container", dir);
	if (!*to->user || strcmp(old->user, to->user) == 0)
		return 0;
	rc = node_disk_find(en, d->base.topology.project, to, dir, &disk, e);
	if (rc == 0 && disk.is_ours) {
		log_warning(
			CODE_WARNING, "cluster",
			"the new image runs as user '%s', so kchaos gives %s to that user; Docker Compose does not, so do that yourself when you upgrade",
			to->user, dir);
		rc = change_owner(d, en, to, dir, e);
	}
	node_disk_release(&disk);
	return rc;
}

/* apache/kafka writes the controller's log lines to files, which are read at the end of the run. Another user could not
 * continue them. */
static void hand_over_log_files(struct engine *en, const struct container_state *old,
				const struct container_state *to)
{
	static const char dir[] = "/opt/kafka/logs";
	struct err ignored = {0}; /* an image of another maker has no place for them */

	if (strcmp(old->user, to->user) == 0 && !mount_at(to, dir))
		(void)container_copy_dir(en, old->id, to->id, dir, &ignored);
}

int data_hand_over(struct docker_cluster *d, struct engine *en,
		   const struct container_state *old, const char *id,
		   const struct text_list *dirs, struct err *e)
{
	struct container_state to = {0};
	enum engine_result result = container_inspect(en, id, &to, e);
	int rc = result == ENGINE_DONE ? 0 : -1;

	if (result == ENGINE_GONE)
		(void)err_set(e, CODE_CONTAINER_GONE,
			      "container '%.12s' vanished while it was made", id);
	for (size_t i = 0; rc == 0 && i < dirs->len; i++)
		rc = hand_over_dir(d, en, old, &to, dirs->items[i], e);
	if (rc == 0 && dirs->len)
		hand_over_log_files(en, old, &to);
	container_state_release(&to);
	return rc;
}

int data_copy_files(struct engine *en, const char *id, const struct service *s,
		    struct err *e)
{
	for (size_t i = 0; i < s->n_copies; i++) {
		enum engine_result result = container_copy_file(en, id, &s->copies[i], e);

		if (result == ENGINE_GONE)
			(void)err_set(e, CODE_CONTAINER_GONE,
				      "container '%.12s' vanished while it was made", id);
		if (result != ENGINE_DONE)
			return err_wrap(e, "cannot copy '%s' into the container",
					s->copies[i].path);
	}
	return 0;
}
