/*
 * labels.h - the labels of all containers, networks and volumes that kchaos creates, and how they are found
 * again. Private to cluster/.
 *
 * Compose's own labels make `docker compose ps/logs/down` work with the project. The labels of kchaos mark what it
 * may change.
 */
#ifndef CLUSTER_LABELS_H
#define CLUSTER_LABELS_H

#include "base/label_names.h"
#include "compose/service.h"

#define LABEL_VERSION "io.kchaos.version"
#define LABEL_RUN_ID  "io.kchaos.run-id"
#define LABEL_OWNER \
	"io.kchaos.owner" /* user and machine that started it: "alice@build-7" */
#define LABEL_STARTED "io.kchaos.started" /* when: "2026-12-18T04:00:32Z" */
/* On a node: how many nodes were started with it. */
#define LABEL_NODES "io.kchaos.nodes"
/* On a project's lock: of the process that has it (docker_lock.c). */
#define LABEL_PROCESS "io.kchaos.process"
#define LABEL_RUN_DIR "io.kchaos.run-dir"
#define LABEL_UP      "io.kchaos.up" /* one call of up: what it removes when it fails */
/* On an image: the image it is equivalent to, built without a registry. */
#define LABEL_STANDS_FOR "io.kchaos.stands-for"
/* On an image: it has what helpers need (cluster.h), whatever the value. */
#define LABEL_HELPER "io.kchaos.helper"

/* The role of the container that keeps the others from the outside. */
#define FENCE_ROLE "fence"

#define LABEL_COMPOSE_SERVICE "com.docker.compose.service"
#define LABEL_COMPOSE_VOLUME  "com.docker.compose.volume"
#define LABEL_COMPOSE_ONEOFF  "com.docker.compose.oneoff"
#define LABEL_COMPOSE_FILES   "com.docker.compose.project.config_files"

/* What the labels of one call of up have in common. */
struct label_set {
	const struct compose *compose;
	const char *run_id; /* or NULL */
	const char *up;
};

void labels_service(const struct label_set *l, const struct service *s,
		    const char *image_id, bool is_node, struct pair_list *out);
void labels_network(const struct label_set *l, const struct resource *r,
		    struct pair_list *out);
/* Without `is_removed` it is the user's, and gets only Compose's labels. */
void labels_volume(const struct label_set *l, const struct resource *r, bool is_removed,
		   struct pair_list *out);

/* A container beside the services. None of Compose's own: it would call it an orphan, or a node. */
void labels_beside(const char *project, const char *role,
		   const char *run_id /* or NULL */, const char *up /* or NULL */,
		   struct pair_list *out);

/* The user that starts it, and the time: on all parts of a cluster, and on its lock. */
void labels_origin(struct pair_list *out);

/* "key=value"; caller frees. */
char *label_filter(const char *key, const char *value);

/* The containers with this label (`value` NULL: any value) and this role (NULL: any). */
int containers_labelled(struct engine *en, const char *key, const char *value,
			const char *role, struct container_list *out, struct err *e);

#endif
