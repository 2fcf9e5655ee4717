/*
 * storage.h - whose storage a mount is; private to cluster/. Disk faults, the start and the removal all ask here.
 *
 * kchaos owns a tmpfs, an anonymous volume that only containers of the project mount, and a plain local volume that it
 * has created under the project's name. Everything else is the user's.
 * Owner: the caller; storage_release(). Threads: any. Fails: as engine.h.
 */
#ifndef CLUSTER_STORAGE_H
#define CLUSTER_STORAGE_H

#include "compose/service.h"

/* The `device` of a volume that is an overlay made by kchaos. */
#define LAYER_DEVICE "kchaos-layer"

struct storage {
	bool is_own;
	/* Equal for the same bytes: a path of the host, "volume:NAME" or "device:DEVICE". NULL: a tmpfs mount. */
	char *place;
	/* Zeroed if the mount is no volume, or the volume does not exist. */
	struct volume volume;
};
void storage_release(struct storage *s);

/* The `place` of an absolute path, which need not exist. Caller frees. */
char *place_of_path(const char *path);

/* Of a mount of a container of this project. */
int storage_of_mount(struct engine *en, const char *project, const struct mount_map *m,
		     struct storage *out, struct err *e);

/* The same before the start: a volume that does not exist yet is as the file describes it. */
int storage_of_planned_mount(struct engine *en, const struct compose *c,
			     const struct mount_map *m, struct storage *out,
			     struct err *e);

/* Is it a file or a socket of this machine? */
bool storage_is_file(const struct storage *s);

/* May the clean-up remove it? The data of a local volume with a `device` stays on that device. */
bool volume_is_removable(const struct volume *v);
bool planned_volume_is_removable(const struct compose *c, const struct resource *r);

/* As data_store_folders(), with Kafka's log directories and the variables of the image. */
void storage_data_folders(const struct service *s, const struct text_list *image_env,
			  const struct mount_map *m, struct text_list *out);

/* *out_name: a running container that can write to the data there, or NULL. Caller frees. */
int storage_find_user(struct engine *en, const char *place, char **out_name,
		      struct err *e);

#endif
