/*
 * own_data.h - a run's own volumes instead of the user's folders, files and volumes; private to cluster/.
 *
 * Each writable mount of the user's storage is replaced by a copy, unless the user has named it. The original is only
 * mounted read-only, by a container that copies it. All services that mount a place, or something in it, see the same copy.
 * Owner: the start; own_data_release(). Threads: that of the start.
 */
#ifndef CLUSTER_OWN_DATA_H
#define CLUSTER_OWN_DATA_H

#include "runner/cluster/docker_up.h"

/* Of each folder or volume, as `du` counts. */
enum { DATA_COPY_MAX_GIB = 4 };

/* A folder, file or volume of the user that a service can write to. */
struct data_place {
	char *place; /* as in struct storage */
	char *shown; /* "./pg", "volume pg" */
	/* The server whose data it has; else a service that writes to it. */
	const struct service *service;
	/* How to mount it for reading; without a source if it does not exist. */
	struct mount_map source;
	/* A server's data in it, as data_store_folders() gives it. The rest is always copied. */
	struct text_list folders;
	/* Likewise the folders that other mounts hide. They are not copied. */
	struct text_list hidden;
	char *user;   /* a running container that has a server's data mounted, or NULL */
	char *volume; /* of the run; NULL: it stays in place */
	char *layered; /* the volume that services mount instead (own_data_layer.c), or NULL */
	bool starts_empty;
	/* It does, because its data works only on a disk that ignores letter case. */
	bool needs_its_disk;
	/* The copy has shown it. */
	bool is_file;
};

struct own_data {
	struct data_place *places;
	size_t len;
};
void own_data_release(struct own_data *d);

/* Changes the mounts and volumes of the Compose model. Creates nothing. Fails if data that stays in place is in use. */
int own_data_plan(struct startup *u, struct own_data *out, struct err *e);

/* own_data_readers.c: fails if these commands, which may be NULL, name a file whose copy the services write to. */
int own_data_check_readers(const struct own_data *d, const char *commands, struct err *e);

/* own_data_fill.c: fills the volumes, which exist by now, and reports all of it in one line. */
int own_data_fill(struct startup *u, struct own_data *d, struct err *e);

#endif
