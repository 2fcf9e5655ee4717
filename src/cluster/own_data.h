/*
 * own_data.h - a run's own volumes for brokers and data stores whose data is in the user's storage; private to cluster/.
 *
 * The user's storage is only ever mounted read-only, by a container that copies it. Every service that mounts the same
 * place gets the same volume. Owner: the start; own_data_release(). Threads: that of the start.
 */
#ifndef CLUSTER_OWN_DATA_H
#define CLUSTER_OWN_DATA_H

#include "cluster/docker_up.h"

/* Of each folder or volume, as `du` counts. */
enum { DATA_COPY_MAX_GIB = 4 };

/* A place of the user with data. */
struct data_place {
	char *place; /* as in struct storage */
	char *shown; /* "./pg", "volume pg" */
	/* The server whose data it is. */
	const struct service *service;
	/* How to mount it for reading; without a source if it does not exist. */
	struct mount_map source;
	/* The data in it, as data_store_folders() gives it. The rest is always copied. */
	struct text_list folders;
	char *user;   /* a running container that has it mounted, or NULL */
	char *volume; /* of the run */
	bool starts_empty;
	/* It does, because its data works only on a disk that ignores letter case. */
	bool needs_its_disk;
};

struct own_data {
	struct data_place *places;
	size_t len;
	/* The user's other folders that services can write to: "./out (api)". */
	struct text_list writable;
};
void own_data_release(struct own_data *d);

/* Changes the mounts and volumes of the Compose model. Creates nothing. Fails if data that stays in place is in use. */
int own_data_plan(struct startup *u, struct own_data *out, struct err *e);

/* own_data_copy.c: fills the volumes, which exist by now, and reports all of it in one line. */
int own_data_fill(struct startup *u, struct own_data *d, struct err *e);

#endif
