/*
 * user_mounts.h - the mounts of the user's storage that the services of a start have or inherit; private to cluster/.
 *
 * Owner: the caller; user_mounts_release(). Threads: that of the start. Fails: as engine.h.
 */
#ifndef CLUSTER_USER_MOUNTS_H
#define CLUSTER_USER_MOUNTS_H

#include "runner/cluster/docker_up.h"
#include "runner/cluster/storage.h"

struct user_mount {
	struct service *service;
	struct mount_map mount;
	struct storage storage;
	/* Its container does not run as root; known only for a writable mount. */
	bool has_user;
	/* The container gets the original. */
	bool stays;
};

struct user_mounts {
	struct startup *startup;
	struct user_mount *items;
	size_t len;
	/* of the service that is being read: a mount hides inherited ones */
	struct text_list targets;
};

/* `l` has only its `startup`. */
int user_mounts_read(struct user_mounts *l, struct err *e);
void user_mounts_release(struct user_mounts *l);

/* "./pg", "volume pg". Caller frees. */
char *user_mount_text(const struct compose *c, const struct user_mount *m);

#endif
