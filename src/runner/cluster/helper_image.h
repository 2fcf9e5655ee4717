/*
 * helper_image.h - the image of helper containers; private to cluster/.
 *
 * It is $KCHAOS_HELPER_IMAGE; else the one built from $KCHAOS_HELPER_BASE; else the newest with the label
 * io.kchaos.helper. Owner: the caller of the texts. Threads: any.
 */
#ifndef CLUSTER_HELPER_IMAGE_H
#define CLUSTER_HELPER_IMAGE_H

#include "runner/cluster/docker_cluster.h"

const char *helper_image_named(void); /* by the user, or NULL */
const char *helper_image_base(void);  /* what it is built from */
char *helper_image_name(void);        /* the named one, or the tag of this version */

/* A service in this image is a bootstrap address (nodes/replace.h): kchaos provides the image, and cannot do without it. */
bool service_runs_helper(const struct service *s);

/* 1 and its name or id in *out; 0: the engine has none. */
int helper_image_find(struct engine *en, char **out, struct err *e);

/* The same; with hosts, it is copied if another host or the engine of the environment has it. */
int helper_image_share(struct docker_cluster *d, struct engine *en, char **out,
		       struct err *e);

/* Also pulls a named one, or has the engine build it, and reports that to the cluster's progress function.
 * NULL: it cannot be had. */
char *helper_image_provide(struct docker_cluster *d, struct engine *en, struct err *e);
/* Only the one of helper_image_name(): a labelled one may be of an earlier version, without tcpdump. */
char *helper_image_provide_current(struct docker_cluster *d, struct engine *en,
				   struct err *e);

#endif
